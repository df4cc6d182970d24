package dev.rekindle.etcd;

import dev.rekindle.etcd.EtcdException.Kind;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Sends gRPC calls with a deadline and an auth token, renews an expired token once, and translates errors. */
final class GrpcCalls {
    /** etcd's {@code rpctypes.TokenFieldNameGRPC}. */
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final Endpoint endpoint;
    private final Channel channel;
    private final ConnectionOptions options;

    /** Empty before the first login, or if authentication is disabled. */
    private final AtomicReference<Optional<String>> token = new AtomicReference<>(Optional.empty());

    private @Nullable JetcdCalls jetcd;

    GrpcCalls(Endpoint endpoint, Channel channel, ConnectionOptions options) {
        this.endpoint = endpoint;
        this.channel = channel;
        this.options = options;
    }

    /** Creates jetcd's client on first use, so that a plain backup does not load it. */
    synchronized JetcdCalls jetcd() {
        if (jetcd == null) {
            jetcd = new JetcdCalls(this, options.callTimeout());
        }
        return jetcd;
    }

    synchronized void close() {
        if (jetcd != null) {
            jetcd.close();
        }
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** Sends a unary call with the default timeout. {@code action} starts the error message. */
    <Q, A> A unary(String action, MethodDescriptor<Q, A> method, Q request) throws EtcdException {
        return unary(action, method, request, options.callTimeout());
    }

    <Q, A> A unary(String action, MethodDescriptor<Q, A> method, Q request, Duration deadline) throws EtcdException {
        return send(action, () -> once(method, request, deadline));
    }

    /** A call that fails with gRPC's status. */
    interface Attempt<A> {
        A run() throws EtcdException;
    }

    <A> A send(String action, Attempt<A> attempt) throws EtcdException {
        try {
            return attempt.run();
        } catch (StatusRuntimeException e) {
            if (!canLogInAgain(e)) {
                throw explain(action, e);
            }
        }
        forgetToken();
        try {
            return attempt.run();
        } catch (StatusRuntimeException e) {
            throw explain(action, e);
        }
    }

    /** Creates an authenticated call without starting it. */
    <Q, A> ClientCall<Q, A> start(MethodDescriptor<Q, A> method, Duration deadline) throws EtcdException {
        return authenticated().newCall(method, callOptions(deadline));
    }

    EtcdException explain(String action, Throwable failure) {
        if (Thread.currentThread().isInterrupted()) {
            return new EtcdException(Kind.CANCELLED, endpoint, action + " was interrupted", failure);
        }
        EtcdException explained = EtcdErrors.explain(endpoint, action, failure, options.tls());
        return endpoint.scheme() == Endpoint.Scheme.HTTPS && EtcdErrors.mayBeWrongCa(explained)
                ? Tls.caHint(options.tls()).map(explained::with).orElse(explained)
                : explained;
    }

    /** Returns whether the token has expired and can be renewed. */
    boolean canLogInAgain(Throwable failure) {
        return token.get().isPresent() && EtcdErrors.isExpiredToken(failure);
    }

    void forgetToken() {
        token.set(Optional.empty());
    }

    private <Q, A> A once(MethodDescriptor<Q, A> method, Q request, Duration deadline) throws EtcdException {
        return ClientCalls.blockingUnaryCall(authenticated(), method, callOptions(deadline), request);
    }

    /** Logs in if necessary. */
    Channel authenticated() throws EtcdException {
        if (options.login().isPresent() && token.get().isEmpty()) {
            token.set(logIn(options.login().get()));
        }
        return withToken();
    }

    Channel withToken() {
        Optional<String> known = token.get();
        if (known.isEmpty()) {
            return channel;
        }
        var headers = new Metadata();
        headers.put(TOKEN, known.get());
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Returns a token, or empty if authentication is disabled. Like etcd's client, calls then continue without one. */
    private Optional<String> logIn(Login login) throws EtcdException {
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(login.user())
                .setPassword(login.password())
                .build();
        try {
            AuthenticateResponse answer = ClientCalls.blockingUnaryCall(
                    channel, AuthGrpc.getAuthenticateMethod(), callOptions(options.callTimeout()), request);
            return Optional.of(answer.getToken());
        } catch (StatusRuntimeException e) {
            if (EtcdErrors.isAuthenticationOff(e)) {
                return Optional.empty();
            }
            throw explain("log in as " + login.user(), e);
        }
    }

    private static CallOptions callOptions(Duration deadline) {
        return CallOptions.DEFAULT.withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS);
    }
}
