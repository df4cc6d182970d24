package dev.rekindle.testing.store;

import dev.rekindle.testing.Command;
import dev.rekindle.testing.ServerHome;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.TestCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Starts a single-drive MinIO, which has every S3 feature that backups use. It is licensed under the AGPL; only tests
 * run it, and it is not shipped.
 */
public final class Minio {
    /** The one key id that SSE-KMS can name here. */
    public static final String KMS_KEY_ID = "rekindle-test";

    /** A server with TLS serves a bucket also as {@code BUCKET.DOMAIN}. No resolver knows this name. */
    public static final String DOMAIN = "s3.invalid";

    private static final int KMS_KEY_BYTES = 32;
    private static final Set<S3Feature> FEATURES = EnumSet.allOf(S3Feature.class);

    private Minio() {}

    /** Starts a server and waits until it is ready. */
    public static RunningS3Server start() {
        ServerHome home = ServerHome.reserve("minio");
        S3Access access = access(home.http());
        return RunningS3Server.start(home, command(access, home), S3Requests.to(access), FEATURES);
    }

    /** Starts a server on another address of this machine, for clients in other network namespaces. */
    public static RunningS3Server startOn(String address) {
        ServerHome home = ServerHome.reserve("minio");
        S3Access access = access(URI.create("http://" + address + ":" + home.port(0)));
        return RunningS3Server.start(home, command(access, home), S3Requests.to(access), FEATURES);
    }

    /** Starts a server with TLS that requires no client certificate. */
    public static RunningS3Server startWithTls(TestCertificates certificates) {
        ServerHome home = ServerHome.reserve("minio");
        S3Access access = access(home.https());
        Path keys = Path.of(home.folder("certificates"));
        copy(certificates.server().certificate(), keys.resolve("public.crt"));
        copy(certificates.server().key(), keys.resolve("private.key"));
        return RunningS3Server.start(
                home,
                command(access, home).environment("MINIO_DOMAIN", DOMAIN),
                S3Requests.to(access, certificates.clientContext()),
                FEATURES);
    }

    /** Starts a server without TLS that rejects requests signed for another region. */
    public static RunningS3Server startIn(String region) {
        ServerHome home = ServerHome.reserve("minio");
        S3Access access = access(home.http()).in(region);
        Command command = command(access, home).environment("MINIO_SITE_REGION", region);
        return RunningS3Server.start(home, command, S3Requests.to(access), FEATURES);
    }

    /** Returns one-hour credentials without any permissions. */
    public static SessionKeys keysWithoutPermissions(S3Server minio) {
        String policy = """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Action": ["s3:*"], "Resource": ["arn:aws:s3:::*"]}]}""";
        return assumeRole(minio, "DurationSeconds=3600&Policy=" + URLEncoder.encode(policy, StandardCharsets.UTF_8));
    }

    /** Returns the owner's permissions for 15 minutes, the minimum session length. */
    public static SessionKeys shortLivedKeys(S3Server minio) {
        return shortLivedKeys(minio, Duration.ofMinutes(15));
    }

    /** The same with another lifetime. */
    public static SessionKeys shortLivedKeys(S3Server minio, Duration life) {
        return assumeRole(minio, "DurationSeconds=" + life.toSeconds());
    }

    private static SessionKeys assumeRole(S3Server minio, String parameters) {
        S3Request request = S3Request.of("POST", "/")
                .header("content-type", "application/x-www-form-urlencoded")
                .body("Action=AssumeRole&Version=2011-06-15&" + parameters);
        try (S3Requests tokens = minio.requests().toTokenService()) {
            return SessionKeys.parse(new String(tokens.sendOrFail(request).body(), StandardCharsets.UTF_8));
        }
    }

    /** Returns the server without TLS that all tests in this JVM share. */
    public static S3Server shared() {
        return Shared.SERVER;
    }

    private static S3Access access(URI endpoint) {
        return new S3Access(endpoint, "us-east-1", "minio-owner", "minio-owner-secret");
    }

    private static Command command(S3Access access, ServerHome home) {
        return Command.of(TestCache.binary("minio", "minio"), "server")
                .with(List.of("--address", access.endpoint().getAuthority()))
                .with(List.of("--certs-dir", home.folder("certificates")))
                .with(List.of(home.folder("drive")))
                .environment("MINIO_ROOT_USER", access.accessKey())
                .environment("MINIO_ROOT_PASSWORD", access.secretKey())
                .environment("MINIO_BROWSER", "off")
                .environment("MINIO_UPDATE", "off")
                // Its drive may be on the root disk, as on CI's machines.
                .environment("MINIO_CI_CD", "1")
                .environment(
                        "MINIO_KMS_SECRET_KEY",
                        KMS_KEY_ID + ":" + Base64.getEncoder().encodeToString(new byte[KMS_KEY_BYTES]));
    }

    private static void copy(Path from, Path to) {
        try {
            Files.copy(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Shared {
        static final S3Server SERVER = new SharedS3Server(start());
    }
}
