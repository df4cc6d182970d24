package dev.rekindle.etcd;

import dev.rekindle.etcd.EtcdException.Kind;
import dev.rekindle.objectstore.net.ForbiddenAddressException;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Translates gRPC statuses into actionable messages. It matches the texts of etcd's {@code api/v3rpc/rpctypes/error.go}
 * and of the JDK's TLS provider.
 */
final class EtcdErrors {
    private static final int MAX_CAUSES = 20;

    private EtcdErrors() {}

    /** The kind of a failure, and a message with cause and next step. */
    private record Explanation(Kind kind, String message) {}

    static EtcdException explain(Endpoint endpoint, String action, Throwable failure) {
        return explain(endpoint, action, failure, TlsFiles.SYSTEM);
    }

    /** Explains a failure of a connection that uses these TLS files. */
    static EtcdException explain(Endpoint endpoint, String action, Throwable failure, TlsFiles files) {
        Status status = status(failure);
        Explanation explanation = byEtcdText(status)
                .or(() -> byTls(failure, files))
                .or(() -> bySocket(endpoint, failure))
                .or(() -> byTransport(endpoint, failure, status, files))
                .orElseGet(() -> byCode(status));
        return new EtcdException(explanation.kind(), endpoint, action + " failed: " + explanation.message(), failure);
    }

    /** Returns whether a wrong CA on either side may have caused the failure. */
    static boolean mayBeWrongCa(EtcdException explained) {
        String message = String.valueOf(explained.getMessage());
        return message.contains("client certificate") || message.contains("trusted CA");
    }

    static boolean isExpiredToken(Throwable failure) {
        Status status = status(failure);
        String text = text(status);
        return status.getCode() == Status.Code.UNAUTHENTICATED
                || text.contains("invalid auth token")
                || text.contains("revision of auth store is old");
    }

    static boolean isAuthenticationOff(Throwable failure) {
        return text(status(failure)).contains("authentication is not enabled");
    }

    private static Optional<Explanation> byEtcdText(Status status) {
        String text = text(status);
        // etcd 3.4 and 3.5 send internal snapshot errors without the API's prefix.
        if (!text.startsWith("etcdserver:") && !text.startsWith("auth:")) {
            return Optional.empty();
        }
        return Stream.of(
                        when(
                                text,
                                "invalid user id or password",
                                Kind.UNAUTHENTICATED,
                                "wrong user or password; check the login"),
                        when(
                                text,
                                "user name is empty",
                                Kind.UNAUTHENTICATED,
                                "authentication is enabled and no login was given; specify a user with the role root and its password"),
                        when(
                                text,
                                "invalid auth token",
                                Kind.UNAUTHENTICATED,
                                "the auth token is no longer valid; log in again"),
                        when(
                                text,
                                "permission denied",
                                Kind.DENIED,
                                "permission denied; maintenance calls need a user with the role root"),
                        when(
                                text,
                                "not supported for learner",
                                Kind.LEARNER,
                                "this member is a learner; specify a voting member"),
                        when(
                                text,
                                "no leader",
                                Kind.NO_LEADER,
                                "the member has no leader; the cluster has no quorum or the member is partitioned from it"),
                        when(text, "leader changed", Kind.NO_LEADER, "the leader changed during the call; try again"),
                        when(
                                text,
                                "request timed out",
                                Kind.TIMEOUT,
                                "etcd reported that the request timed out; the cluster may have no quorum"),
                        when(text, "has been compacted", Kind.COMPACTED, "the revision is compacted"),
                        when(text, "future revision", Kind.FUTURE_REVISION, "the member has not reached this revision"),
                        when(
                                text,
                                "database space exceeded",
                                Kind.NO_SPACE,
                                "the database quota is used up (alarm NOSPACE); compact, defragment and disarm"),
                        when(text, "too many requests", Kind.BUSY, "the server is overloaded; try again later"),
                        when(
                                text,
                                "corrupt cluster",
                                Kind.CORRUPT,
                                "the alarm CORRUPT is raised; find the damaged member first"),
                        when(text, "lease not found", Kind.NOT_FOUND, "the lease does not exist"))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Explanation> when(String text, String part, Kind kind, String message) {
        return text.contains(part) ? Optional.of(new Explanation(kind, message)) : Optional.empty();
    }

    private static Optional<Explanation> byTls(Throwable failure, TlsFiles files) {
        if (find(failure, CertificateExpiredException.class).isPresent()) {
            return tls("the server's certificate has expired; renew it (or correct this machine's clock)");
        }
        if (find(failure, CertificateNotYetValidException.class).isPresent()) {
            return tls("the server's certificate is not valid yet; check this machine's clock");
        }
        Optional<CertPathValidatorException> chain = find(failure, CertPathValidatorException.class);
        if (find(failure, CertPathBuilderException.class).isPresent()
                || chain.filter(EtcdErrors::isUntrusted).isPresent()) {
            return tls("the server's certificate is not signed by a trusted CA; specify the cluster's CA (--cacert)");
        }
        Optional<ServerTrust.RefusedException> refused = find(failure, ServerTrust.RefusedException.class);
        if (refused.isPresent()) {
            return tls(String.valueOf(refused.get().getMessage()));
        }
        Optional<String> invalid = chain.map(Throwable::getMessage)
                .or(() -> find(failure, CertificateException.class).map(Throwable::getMessage));
        if (invalid.isPresent()) {
            return tls("the server's certificate cannot be accepted: " + invalid.get() + "; issue a new one for etcd");
        }
        if (text(status(failure)).contains("closed while performing tls negotiation")) {
            return tls(
                    "the server closed the connection in the TLS handshake; try again if it is overloaded, or use http:// if it does not use TLS");
        }
        Optional<SSLException> ssl = find(failure, SSLException.class);
        if (ssl.isEmpty()) {
            return Optional.empty();
        }
        String text = String.valueOf(ssl.get().getMessage()).toLowerCase(Locale.ROOT);
        // A client without a certificate gets handshake_failure in TLS 1.2 (RFC 5246, 7.4.6) and certificate_required
        // in 1.3.
        if (Stream.of(
                        "handshake_failure",
                        "certificate_required",
                        "bad_certificate",
                        "unknown_ca",
                        "certificate_unknown",
                        "unknown_certificate",
                        "unsupported_certificate",
                        "certificate_expired",
                        "certificate_revoked",
                        "decrypt_error")
                .anyMatch(text::contains)) {
            return files.clientCertificate().isEmpty()
                    ? tls("the server requires a client certificate signed by its CA; specify one (--cert and --key)")
                    : refusedClient(files, Tls.clientDefect(files).orElseGet(() -> byAlert(text)));
        }
        if (text.contains("not an ssl/tls record")) {
            return tls("the server does not use TLS; use http:// or another port");
        }
        if (text.contains("handshake timed out")) {
            return tls("TLS failed: handshake timed out; an etcd that has restarted without a quorum answers no client."
                    + " In that case stop it, and run rekindle diagnose on its data directory");
        }
        return tls("TLS failed: " + ssl.get().getMessage());
    }

    private static boolean isUntrusted(CertPathValidatorException e) {
        return Set.<CertPathValidatorException.Reason>of(
                        PKIXReason.NO_TRUST_ANCHOR,
                        PKIXReason.NAME_CHAINING,
                        CertPathValidatorException.BasicReason.INVALID_SIGNATURE)
                .contains(e.getReason());
    }

    /** Explains the refusal of a client certificate in which nothing wrong was found. */
    private static String byAlert(String alert) {
        if (alert.contains("certificate_expired")) {
            return "it has expired or is not valid yet by the server's clock; check the clocks";
        }
        if (alert.contains("unknown_ca")) {
            return "it is signed by a CA that the server does not trust; specify one from the CA in etcd's --trusted-ca-file";
        }
        if (alert.contains("handshake_failure")) {
            return "its key type, or every cipher suite, is refused; check etcd's --cipher-suites and its log";
        }
        return "its CA or its name is not allowed, or it is revoked; etcd's log says which";
    }

    private static Optional<Explanation> refusedClient(TlsFiles files, String why) {
        return tls("the server refuses the client certificate "
                + files.clientCertificate().orElseThrow() + ": " + why);
    }

    private static Optional<Explanation> bySocket(Endpoint endpoint, Throwable failure) {
        Optional<SocketException> error = find(failure, SocketException.class);
        if (endpoint.socket().isEmpty() || error.isEmpty()) {
            return Optional.empty();
        }
        String text = String.valueOf(error.get().getMessage()).toLowerCase(Locale.ROOT);
        Path socket = endpoint.socket().get().toAbsolutePath();
        return Stream.of(
                        when(
                                text,
                                "no such file",
                                Kind.UNREACHABLE,
                                "there is no socket " + socket + "; check the path and that etcd is running"),
                        when(
                                text,
                                "permission denied",
                                Kind.UNREACHABLE,
                                "permission denied for the socket " + socket + "; run as a user who can write to it"),
                        when(text, "too long", Kind.UNREACHABLE, "the socket's path is too long; use a relative path"),
                        when(
                                text,
                                "refused",
                                Kind.UNREACHABLE,
                                "nothing listens on " + socket + "; check that etcd is running"))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Explanation> tls(String message) {
        return Optional.of(new Explanation(Kind.TLS, message));
    }

    private static Optional<Explanation> byTransport(
            Endpoint endpoint, Throwable failure, Status status, TlsFiles files) {
        Optional<ForbiddenAddressException> forbidden = find(failure, ForbiddenAddressException.class);
        if (forbidden.isPresent()) {
            return Optional.of(new Explanation(
                    Kind.UNREACHABLE,
                    "its address is refused: " + forbidden.get().getMessage()));
        }
        if (find(failure, UnknownHostException.class).isPresent()) {
            return Optional.of(new Explanation(
                    Kind.UNREACHABLE, "the name " + endpoint.host() + " does not resolve; check the name and DNS"));
        }
        Optional<ConnectException> refused = find(failure, ConnectException.class);
        if (refused.isPresent()) {
            String text = String.valueOf(refused.get().getMessage()).toLowerCase(Locale.ROOT);
            String what = text.contains("timed out") ? "connection timed out" : "connection refused";
            return Optional.of(new Explanation(
                    Kind.UNREACHABLE, what + "; check that etcd is running and that this is a reachable client port"));
        }
        if (status.getCode() == Status.Code.UNAVAILABLE) {
            // In TLS 1.3, the server may close the connection before its alert is read.
            String hint = switch (endpoint.scheme()) {
                case HTTP ->
                    endpoint.socket().isPresent()
                            ? "; if this socket uses TLS, use unixs://"
                            : "; if this port uses TLS, use https://";
                case HTTPS ->
                    Tls.clientDefect(files)
                            .map(why -> ", probably because of the client certificate "
                                    + files.clientCertificate().orElseThrow() + ": " + why)
                            .orElse(
                                    "; the server may reject the client certificate (--cert, --key), or be shutting down");
            };
            return Optional.of(
                    new Explanation(Kind.UNREACHABLE, "the connection was lost (" + described(status) + ")" + hint));
        }
        return Optional.empty();
    }

    private static Explanation byCode(Status status) {
        if (text(status).contains("http2 exception")) {
            return new Explanation(
                    Kind.UNEXPECTED, "the server does not use etcd's protocol; check that this is etcd's client port");
        }
        return switch (status.getCode()) {
            case DEADLINE_EXCEEDED ->
                new Explanation(
                        Kind.TIMEOUT, "the request timed out; the member may be stuck, overloaded or without quorum");
            case CANCELLED -> new Explanation(Kind.CANCELLED, "cancelled");
            case PERMISSION_DENIED -> new Explanation(Kind.DENIED, described(status));
            case UNAUTHENTICATED -> new Explanation(Kind.UNAUTHENTICATED, described(status));
            case RESOURCE_EXHAUSTED -> new Explanation(Kind.BUSY, described(status));
            case UNIMPLEMENTED ->
                new Explanation(
                        Kind.UNEXPECTED, "the server does not implement this call; check that it is etcd 3.4 or later");
            case NOT_FOUND -> new Explanation(Kind.NOT_FOUND, described(status));
            case DATA_LOSS -> new Explanation(Kind.CORRUPT, described(status));
            case OK,
                    UNKNOWN,
                    INVALID_ARGUMENT,
                    ALREADY_EXISTS,
                    FAILED_PRECONDITION,
                    ABORTED,
                    OUT_OF_RANGE,
                    INTERNAL,
                    UNAVAILABLE -> new Explanation(Kind.UNEXPECTED, described(status));
        };
    }

    private static Status status(Throwable failure) {
        return switch (failure) {
            case StatusRuntimeException e -> e.getStatus();
            case StatusException e -> e.getStatus();
            default -> Status.fromThrowable(failure);
        };
    }

    private static String text(Status status) {
        return String.valueOf(status.getDescription()).toLowerCase(Locale.ROOT);
    }

    private static String described(Status status) {
        String description = status.getDescription();
        return description == null
                ? status.getCode().toString()
                : description.lines().findFirst().orElse("");
    }

    private static <T extends Throwable> Optional<T> find(Throwable failure, Class<T> type) {
        Throwable cause = failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            if (type.isInstance(cause)) {
                return Optional.of(type.cast(cause));
            }
            cause = cause.getCause();
        }
        return Optional.empty();
    }
}
