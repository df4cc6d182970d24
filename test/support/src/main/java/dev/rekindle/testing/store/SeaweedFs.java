package dev.rekindle.testing.store;

import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.ServerHome;
import dev.rekindle.testing.TestCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Starts SeaweedFS (master, volume server, filer and S3 gateway) in one process. Its design differs widely from
 * MinIO's.
 */
public final class SeaweedFs {

    /** Each takes two of the reserved ports, HTTP and gRPC, in this order. */
    private static final List<String> SERVICES = List.of("s3", "filer", "volume", "master");

    private static final int HTTP_OK = 200;

    private SeaweedFs() {}

    /** Starts a server and waits until it is ready. */
    public static RunningS3Server start() {
        ServerHome home = ServerHome.reserve("seaweedfs", 2 * SERVICES.size());
        S3Access access = new S3Access(home.http(), "us-east-1", "seaweed-owner", "seaweed-owner-secret");
        ServerHome known = home.withExternalFiles(sockets(home));
        S3Requests requests = S3Requests.to(access);
        return RunningS3Server.start(
                known, command(access, known), requests, features(), () -> requests.serves() && stores(requests));
    }

    /**
     * Returns whether this is conda-forge's 4.18, which the docs describe. Without micromamba, {@code hack/tools}
     * builds 4.53.
     */
    public static boolean isDocumentedVersion() {
        return Command.of(TestCache.binary("seaweedfs", "weed"), "version")
                .run()
                .out()
                .contains(" 4.18 ");
    }

    /** SSE-KMS would need a key service. 4.18 accepts a checksum without validating it. */
    private static Set<S3Feature> features() {
        return EnumSet.complementOf(
                isDocumentedVersion()
                        ? EnumSet.of(S3Feature.SERVER_SIDE_KEYS, S3Feature.FULL_OBJECT_CHECKSUM)
                        : EnumSet.of(S3Feature.SERVER_SIDE_KEYS));
    }

    /** Tries a write, because the gateway responds before the master has a volume. */
    private static boolean stores(S3Requests requests) {
        S3Request bucket = S3Request.of("PUT", "/ready");
        S3Request object = S3Request.of("PUT", "/ready/object").body("x");
        try {
            requests.send(bucket); // may exist from the previous check
            if (requests.send(object).statusCode() != HTTP_OK) {
                return false;
            }
            requests.send(S3Request.of("DELETE", object.path()));
            requests.send(S3Request.of("DELETE", bucket.path()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the server that all tests in this JVM share. */
    public static S3Server shared() {
        return Shared.SERVER;
    }

    private static Command command(S3Access access, ServerHome home) {
        return Command.of(TestCache.binary("seaweedfs", "weed"), "-logtostderr=true", "server", "-s3=true")
                .with(List.of("-ip=127.0.0.1", "-ip.bind=127.0.0.1"))
                .with(SERVICES.stream()
                        .map(service -> "-" + service + ".port=" + home.port(http(service)))
                        .toList())
                .with(SERVICES.stream()
                        .map(service -> "-" + service + ".port.grpc=" + home.port(grpc(service)))
                        .toList())
                .with(withoutCatalogs())
                .with(List.of("-filer.localSocket=" + home.directory().path().resolve("filer.sock")))
                .with(List.of("-s3.localSocket=" + home.directory().path().resolve("s3.sock")))
                .with(List.of("-master.telemetry=false", "-master.peers=none"))
                .with(List.of("-dir=" + home.folder("data"), "-s3.config=" + identities(access, home)))
                // Every bucket takes volumes of its own, and each test has a bucket: many small ones.
                .with(List.of("-volume.max=10000", "-master.volumeSizeLimitMB=64"))
                .environment("WEED_MASTER_VOLUME_GROWTH_COPY_1", "1");
    }

    /** Catalogs of tables would listen on fixed ports. 4.18 has fewer of them than 4.53, and refuses a flag that it does not know. */
    private static List<String> withoutCatalogs() {
        CommandResult help = Command.of(TestCache.binary("seaweedfs", "weed"), "server", "-h")
                .run();
        return Stream.of("-s3.port.iceberg", "-s3.port.lance")
                .filter((help.out() + help.err())::contains)
                .map(flag -> flag + "=0")
                .toList();
    }

    /**
     * Returns its internal sockets, whose paths are fixed (weed/command/server.go). A killed server leaves them behind.
     */
    private static List<Path> sockets(ServerHome home) {
        return SERVICES.stream()
                .map(service -> Path.of("/tmp/seaweedfs-" + service + "-grpc-" + home.port(grpc(service)) + ".sock"))
                .toList();
    }

    private static int http(String service) {
        return 2 * SERVICES.indexOf(service);
    }

    private static int grpc(String service) {
        return http(service) + 1;
    }

    /** With identities it checks signatures; without any it would let everybody in. */
    private static Path identities(S3Access access, ServerHome home) {
        Path file = home.directory().path().resolve("identities.json");
        try {
            return Files.writeString(file, """
                    {"identities": [{
                      "name": "owner",
                      "credentials": [{"accessKey": "%s", "secretKey": "%s"}],
                      "actions": ["Admin", "Read", "List", "Tagging", "Write"]
                    }]}
                    """.formatted(access.accessKey(), access.secretKey()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Shared {
        static final S3Server SERVER = new SharedS3Server(start());
    }
}
