package dev.rekindle.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.TestCa;
import dev.rekindle.testing.TestCa.PemPair;
import dev.rekindle.testing.TestCa.Validity;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.TestCertificates;
import dev.rekindle.testing.fault.LoopbackProxy;
import dev.rekindle.testing.gcs.FakeGcs;
import dev.rekindle.testing.gcs.GcsCall;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.RunningS3Server;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests keyless identities. The real SDKs get 15-minute credentials from {@link IdentityServices}, store an object and
 * issue a ticket. Each case runs in a loopback-only network namespace, so a wrong default reaches nothing.
 */
@Slow
class IdentityIT {
    private static final String SERVICES = "http://" + IdentityServices.ADDRESS;
    private static final String S3 = "s3://backups/?machine-credentials=sent";
    private static final String GCS = "gs://backups/";
    private static final String ROLE = "arn:aws:iam::123456789012:role/etcd-backup";

    @TempDir
    private Path home;

    private Path token;

    @BeforeEach
    void mountToken() throws IOException {
        token = Files.writeString(home.resolve("token"), IdentityServices.TOKEN);
    }

    @Test
    void usesIrsa() throws IOException {
        assertSignsIn(
                "POST /",
                run(S3, "AWS_ROLE_ARN=" + ROLE, "AWS_WEB_IDENTITY_TOKEN_FILE=" + token, "AWS_REGION=us-east-1"));
    }

    @Test
    void assumesConfiguredRole() throws IOException {
        assertSignsIn("POST /", run(S3 + "&role=" + ROLE + "&token-file=" + token));
    }

    @Test
    void usesPodIdentity() throws IOException {
        assertSignsIn(
                "GET /v1/credentials",
                run(
                        S3,
                        "AWS_CONTAINER_CREDENTIALS_FULL_URI=" + SERVICES + "/v1/credentials",
                        "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE=" + token));
    }

    @Test
    void usesInstanceRole() throws IOException {
        assertSignsIn("GET /latest/meta-data/iam/security-credentials/node", run(S3));
    }

    @Test
    void usesSsoProfile() throws IOException {
        logInWithSso(Instant.now().plus(Duration.ofHours(8)));

        assertSignsIn("GET /federation/credentials", run(S3 + "&profile=ops"));
    }

    @Test
    void reportsExpiredSsoSession() throws IOException {
        logInWithSso(Instant.now().minus(Duration.ofHours(1)));

        assertThat(run("s3://backups/?region=us-east-1", "AWS_PROFILE=ops").err())
                .contains("run aws sso login");
    }

    /** GKE workload identity uses the same protocol. */
    @Test
    void usesGoogleMetadataServer() throws IOException {
        assertSignsIn("GET /computeMetadata/v1/instance/service-accounts/default/token", run(GCS));
    }

    @Test
    void getsATicketsTokenThroughTheStoresProxy() throws IOException {
        assertSignsIn("CONNECT sts.googleapis.com:443 HTTP/1.1", run(GCS, "WITH_PROXY=true"));
    }

    @Test
    void usesGoogleWorkloadIdentityFederation() throws IOException {
        Path account =
                Files.writeString(home.resolve("account.json"), """
                {"type": "external_account", "subject_token_type": "urn:ietf:params:oauth:token-type:jwt",
                 "audience": "//iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/pool/providers/cluster",
                 "token_url": "https://%s/federate", "credential_source": {"file": "%s"}}
                """.formatted(IdentityServices.TLS_ADDRESS, token));

        assertSignsIn("POST /federate", run(GCS, "GOOGLE_APPLICATION_CREDENTIALS=" + account));
    }

    @Test
    void usesAReplacedGoogleKey() throws IOException {
        run(GCS, "ROTATE=true", "GOOGLE_APPLICATION_CREDENTIALS=" + home.resolve("key.json"))
                .orFail();
    }

    @Test
    void usesAReplacedProfileAndCa() throws IOException {
        run(S3, "ROTATE=true", "AWS_EC2_METADATA_DISABLED=true").orFail();
    }

    private static void assertSignsIn(String request, CommandResult result) {
        assertThat(result.orFail().out().lines()).contains(request);
    }

    /** Writes the files of {@code aws sso login}. The cache file is named by the SHA-1 of the session name. */
    private void logInWithSso(Instant until) throws IOException {
        Path cache = Files.createDirectories(home.resolve(".aws/sso/cache"));
        Files.writeString(home.resolve(".aws/config"), """
                [profile ops]
                sso_session = acme
                sso_account_id = 123456789012
                sso_role_name = etcd-backup
                [sso-session acme]
                sso_region = us-east-1
                sso_start_url = https://acme.example/start
                """);
        Files.writeString(cache.resolve("293abb6b76d7791c0732cc517d38c4b5c734b87f.json"), """
                {"accessToken": "%s", "expiresAt": "%s"}""".formatted(
                        IdentityServices.TOKEN, until));
    }

    private CommandResult run(String url, String... variables) throws IOException {
        Path hosts = Files.writeString(
                home.resolve("hosts"), "127.0.0.1 localhost storage.googleapis.com sts.googleapis.com\n");
        var wrapper = new ArrayList<>(List.of("unshare", "--net"));
        if (!System.getProperty("user.name").equals("root")) {
            wrapper.add("--map-root-user");
        }
        wrapper.addAll(List.of(
                "sh",
                "-c",
                "ip link set lo up && exec env -i PATH=\"$PATH\" \"$@\"",
                "sh",
                "HOME=" + home,
                "REKINDLE_CACHE=" + TestCache.directory(),
                "AWS_ENDPOINT_URL_STS=" + SERVICES,
                "AWS_ENDPOINT_URL_SSO=" + SERVICES,
                "AWS_ENDPOINT_URL_SSO_OIDC=" + SERVICES,
                "AWS_EC2_METADATA_SERVICE_ENDPOINT=" + SERVICES,
                "GCE_METADATA_HOST=" + IdentityServices.ADDRESS));
        wrapper.addAll(List.of(variables));
        return Command.java()
                .with(List.of(
                        "-XX:+UseSerialGC",
                        "-Duser.home=" + home,
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Machine.class.getName(),
                        url))
                .under(wrapper)
                .run();
    }

    /** Starts a store and the identity services, and uses the store at the given URL. */
    static final class Machine {
        private Machine() {}

        public static void main(String[] arguments) throws Exception {
            Path home = Path.of(System.getProperty("user.home"));
            if (arguments[0].equals(GCS)) {
                TestCa authority = TestCa.create("ca");
                Path trusted = authority.write(home);
                PemPair google = authority.issue(
                        home,
                        TestCa.Subject.of("google").at(List.of("storage.googleapis.com", "sts.googleapis.com")),
                        Validity.now());
                SSLContext.setDefault(google.trusting(trusted));
                try (FakeGcs gcs = FakeGcs.startAsGoogle(google).withBucket("backups");
                        var _ = IdentityServices.ofGoogle(gcs.newToken());
                        LoopbackProxy proxy = LoopbackProxy.start()) {
                    for (String host : List.of("storage", "sts")) {
                        URI name = URI.create("https://" + host + ".googleapis.com:443");
                        proxy.route(name, name);
                    }
                    if (System.getenv("ROTATE") != null) {
                        rotateKey(gcs, home.resolve("key.json"), GCS + "?ca=" + trusted);
                        return;
                    }
                    roundTrip(GCS + "?ca=" + trusted
                            + (System.getenv("WITH_PROXY") == null ? "" : "&proxy=" + proxy.url()));
                    System.out.println(proxy.takeTraffic());
                }
            } else {
                TestCertificates certificates = TestCertificates.create(home);
                SSLContext.setDefault(certificates.clientContext());
                try (RunningS3Server minio = Minio.startWithTls(certificates);
                        var _ = IdentityServices.ofAws(Minio.shortLivedKeys(minio))) {
                    minio.createBucket("backups");
                    if (System.getenv("ROTATE") != null) {
                        rotateProfileAndCa(minio, home, certificates.ca());
                        return;
                    }
                    roundTrip(arguments[0] + "&endpoint=" + minio.endpoint() + "&ca=" + certificates.ca());
                }
            }
        }

        private static void rotateKey(FakeGcs gcs, Path key, String url) throws IOException {
            gcs.writeKey(key, "backup@rekindle-test.iam.gserviceaccount.com");
            try (ObjectStore store = StoreUrl.parse(url).openDirectory(System.getenv())) {
                gcs.writeKey(key, "backup@rekindle-test.iam.gserviceaccount.com");

                assertThat(store.head(new ObjectKey("one.db"))).isEmpty();
                assertThat(gcs.requestCount(GcsCall.TOKEN)).isOne();
            }
        }

        private static void rotateProfileAndCa(RunningS3Server minio, Path home, Path ca) throws IOException {
            String text = "[default]\naws_access_key_id = %s\naws_secret_access_key = %s\n";
            Path next = Files.writeString(home.resolve("next"), text.formatted(minio.accessKey(), minio.secretKey()));
            Path profile = Files.createDirectories(home.resolve(".aws")).resolve("credentials");
            Files.writeString(profile, text.formatted("revoked", "revoked"));
            Path trusted = TestCa.create("retired").write(home);
            String url = S3 + "&region=us-east-1&endpoint=" + minio.endpoint() + "&ca=" + trusted;
            try (ObjectStore store = StoreUrl.parse(url).openDirectory(System.getenv())) {
                assertThatThrownBy(() -> store.list(ObjectPrefix.ROOT)).hasMessageContaining("certificate");

                Files.copy(ca, trusted, StandardCopyOption.REPLACE_EXISTING);
                assertThatThrownBy(() -> store.list(ObjectPrefix.ROOT)).hasMessageContaining("access key");

                Files.move(next, profile, StandardCopyOption.ATOMIC_MOVE);
                assertThat(store.head(new ObjectKey("one.db"))).isEmpty();
            }
        }

        private static void roundTrip(String url) throws Exception {
            byte[] content = {1, 2, 3};
            try (ObjectStore store = StoreUrl.parse(url).openDirectory(System.getenv());
                    Upload upload = store.create(new ObjectKey("one.db"), Metadata.NONE, content.length)) {
                upload.write(ByteBuffer.wrap(content));
                StoredObject stored = upload.complete();
                ReadTicket ticket = store.ticket(stored.key(), stored.version(), Duration.ofHours(1));

                assertThat(TicketDownloader.get(ticket, Optional.empty())).isEqualTo(content);
                assertThat(ticket.expires().orElseThrow())
                        .isBetween(Instant.now().plusSeconds(60), Instant.now().plus(IdentityServices.LIFE));
            }
        }
    }
}
