package dev.rekindle.etcd;

import io.etcd.jetcd.Client;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Sends the calls of jetcd's client over the connection's channel, which handles TLS, tokens and the address guard. */
final class JetcdCalls {
    private static final ExecutorService THREADS = Executors.newVirtualThreadPerTaskExecutor();

    private final GrpcCalls calls;
    private final Duration timeout;
    private final Client client;

    JetcdCalls(GrpcCalls calls, Duration timeout) {
        this.calls = calls;
        this.timeout = timeout;
        this.client = client(new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(
                    MethodDescriptor<Q, A> method, CallOptions options, Channel unused) {
                return calls.withToken().newCall(method, options.withDeadlineAfter(timeout));
            }
        });
    }

    /** Creates a client whose own channel gets no call, and so never resolves its target or connects. */
    private static Client client(ClientInterceptor route) {
        return Client.builder()
                .target("dns:///unused.invalid")
                .interceptor(route)
                .executorService(THREADS)
                .waitForReady(false)
                .retryMaxAttempts(0)
                .build();
    }

    <A> A send(String action, Function<Client, CompletableFuture<A>> call) throws EtcdException {
        return send(action, timeout, call);
    }

    <A> A send(String action, Duration deadline, Function<Client, CompletableFuture<A>> call) throws EtcdException {
        return calls.send(action, () -> {
            calls.authenticated();
            try {
                return call.apply(client).get(deadline.toNanos(), TimeUnit.NANOSECONDS);
            } catch (ExecutionException e) {
                throw Status.fromThrowable(e).asRuntimeException();
            } catch (TimeoutException _) {
                throw Status.DEADLINE_EXCEEDED.asRuntimeException();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw calls.explain(action, e);
            }
        });
    }

    void close() {
        client.close();
    }
}
