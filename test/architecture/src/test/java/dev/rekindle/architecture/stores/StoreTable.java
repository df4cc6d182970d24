package dev.rekindle.architecture.stores;

import static dev.rekindle.architecture.stores.StoreRow.named;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.rekindle.testing.TestCa;
import dev.rekindle.testing.TestCa.PemPair;
import dev.rekindle.testing.TestCertificates;
import dev.rekindle.testing.fault.LoopbackProxy;
import dev.rekindle.testing.gcs.FakeGcs;
import dev.rekindle.testing.store.BucketOption;
import dev.rekindle.testing.store.FakeGcsServer;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.RunningS3Server;
import dev.rekindle.testing.store.SessionKeys;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rows of {@link StoreOptionsIT} and their servers. Only the proxies resolve names that end in {@code .invalid}. */
final class StoreTable {
    static final String PROXY_PASSWORD = "canary@proxy";
    static final String VOLUME = "volume";

    private static final String BUCKET = "backups";
    private static final String REGION = "eu-central-1";
    private static final String ROLE = "arn:aws:iam::123456789012:role/backup";
    private static final String GOOGLE_KEY = "projects/acme/locations/eu/keyRings/backup/cryptoKeys/etcd";
    private static final String CUSTOMER_KEY = Base64.getEncoder().encodeToString(new byte[32]);
    private static final URI S3_BY_NAME = URI.create("http://store.invalid:9000");
    private static final URI S3_TLS_BY_NAME = URI.create("https://store.invalid:9443");
    private static final URI S3_DOMAIN = URI.create("https://" + Minio.DOMAIN + ":9443");
    private static final URI S3_BUCKET_HOST = URI.create("https://" + BUCKET + "." + Minio.DOMAIN + ":9443");
    private static final URI GCS_BY_NAME = URI.create("http://store.invalid:4080");
    private static final URI GCS_TLS_BY_NAME = URI.create("https://store.invalid:4443");

    private final List<AutoCloseable> servers = new ArrayList<>();
    private final LoopbackProxy proxy = keep(LoopbackProxy.start());
    private final LoopbackProxy loginProxy = keep(LoopbackProxy.requiring("ops:" + PROXY_PASSWORD));
    /** These two are used as endpoints, to record requests. */
    private final LoopbackProxy s3Recorder = keep(LoopbackProxy.start());

    private final LoopbackProxy gcsRecorder = keep(LoopbackProxy.start());
    private final Path work;
    private final Operator operator;
    private final TestCa authority = TestCa.create("store-ca");
    private final Path ca;
    private final Path unrelatedCa;
    private final PemPair certificate;
    private int prefixes;

    StoreTable(Path work, Operator operator) throws IOException {
        this.work = work;
        this.operator = operator;
        ca = authority.write(work);
        unrelatedCa = TestCa.create("unrelated-ca").write(work);
        certificate = authority.issue(
                work,
                TestCa.Subject.of("store").at(List.of(S3_BY_NAME.getHost(), S3_BUCKET_HOST.getHost())),
                TestCa.Validity.now());
        operator.secret("customer", Map.of("key", CUSTOMER_KEY));
        operator.secret("ca", Map.of("ca.crt", Files.readString(ca)));
        // As large as a bundle that includes the public CAs.
        operator.configMap(
                "bundle", Map.of("ca.crt", Files.readString(unrelatedCa).repeat(300) + Files.readString(ca)));
    }

    /** Starts the servers, and returns the rows. */
    List<StoreRow> start() throws IOException, GeneralSecurityException {
        var rows = new ArrayList<StoreRow>();
        rows.addAll(s3());
        rows.addAll(s3WithTls());
        rows.addAll(gcs());
        rows.addAll(gcsWithTls());
        rows.add(named("directory")
                .url(Files.createDirectory(work.resolve("directory")).toUri().toString()));
        rows.add(volume());
        return rows;
    }

    /** Returns the requests that the recorders have seen since the last call. */
    String takeRequests() {
        return s3Recorder.takeTraffic() + gcsRecorder.takeTraffic();
    }

    private List<StoreRow> s3() throws IOException {
        RunningS3Server minio = keep(Minio.startIn(REGION));
        minio.createBucket(BUCKET);
        minio.createBucket("locked", BucketOption.OBJECT_LOCK);
        route(S3_BY_NAME, minio.endpoint());
        s3Recorder.route(s3Recorder.url(), minio.endpoint());
        operator.secret("keys", Map.of("accessKeyID", minio.accessKey(), "secretAccessKey", minio.secretKey()));
        String query =
                "region=" + REGION + "&" + keyFiles("owner", minio.accessKey(), minio.secretKey()) + "&endpoint=";
        String fields = "region: " + REGION + ", plainHttp: Allowed, privateNetworks: Allowed,"
                + " credentials: {from: Secret, secret: {name: keys}}, endpoint: ";
        String recorded = query + s3Recorder.url();
        String recordedFields = fields + quoted(s3Recorder.url());
        return List.of(
                named("s3 with compatible writes")
                        .url(s3(recorded + "&sse=s3&storage-class=REDUCED_REDUNDANCY&checksums=compatible"
                                + "&create-only=head-guard"))
                        .destination(s3Spec(recordedFields + ", encryption: {mode: StoreKey},"
                                + " storageClass: REDUCED_REDUNDANCY, checksums: Compatible, createOnly: HeadGuard"))
                        .sends("x-amz-server-side-encryption: AES256", "x-amz-storage-class: REDUCED_REDUNDANCY")
                        .omits("x-amz-checksum-crc32c:", "If-None-Match:"),
                named("s3 with KMS and a lock")
                        .url(s3(recorded + "&sse=kms&kms-key=" + Minio.KMS_KEY_ID
                                        + "&bucket-key=true&lock=governance&lock-for=1d")
                                .replace("//" + BUCKET, "//locked"))
                        .destination(s3Spec(recordedFields + ", objectLock: {mode: Governance, days: 1},"
                                        + " encryption: {mode: KmsKey, kmsKeyId: " + Minio.KMS_KEY_ID
                                        + ", bucketKey: Enabled}")
                                .replace("bucket: " + BUCKET, "bucket: locked"))
                        .sends(
                                "aws-kms-key-id: " + Minio.KMS_KEY_ID,
                                "bucket-key-enabled: true",
                                "x-amz-object-lock-mode: GOVERNANCE",
                                "x-amz-object-lock-retain-until-date:",
                                "x-amz-checksum-crc32c:",
                                "If-None-Match:"),
                named("s3 behind a proxy")
                        .url(s3(query + S3_BY_NAME + "&proxy=" + proxy.url()))
                        .destination(s3Spec(fields + quoted(S3_BY_NAME) + ", proxy: " + quoted(proxy.url()))),
                named("s3 behind a proxy with a login").url(s3(query + S3_BY_NAME + "&proxy=" + proxyWithLogin())));
    }

    private List<StoreRow> s3WithTls() throws IOException, GeneralSecurityException {
        RunningS3Server minio = keep(Minio.startWithTls(new TestCertificates(
                ca, certificate, certificate, certificate, certificate, unrelatedCa, certificate)));
        minio.createBucket(BUCKET);
        route(S3_TLS_BY_NAME, minio.endpoint());
        route(S3_BUCKET_HOST, minio.endpoint());
        SessionKeys session = Minio.shortLivedKeys(minio);
        String keys = keyFiles("owner", minio.accessKey(), minio.secretKey());
        String secret = "credentials: {from: Secret, secret: {name: keys}}";
        String direct = "endpoint=" + minio.endpoint();
        String directFields = "endpoint: " + quoted(minio.endpoint());
        Path der = Files.write(work.resolve("ca.der"), authority.certificate().getEncoded());
        Path config = file("config", """
                [profile ops]
                region = %s
                endpoint_url = %s
                ca_bundle = %s
                aws_access_key_id = %s
                aws_secret_access_key = %s
                s3 =
                  addressing_style = virtual
                """.formatted(REGION, S3_DOMAIN, ca, minio.accessKey(), minio.secretKey()));
        return List.of(
                named("s3 with a customer key, and a CA in DER or in a bundle")
                        .url(s3(direct + "&ca=" + der + "&customer-key-file=" + file("customer", CUSTOMER_KEY) + "&"
                                + keyFiles("session", session.accessKey(), session.secretKey())
                                + "&session-token-file=" + file("session-token", session.token())))
                        .destination(s3Spec(directFields + ", " + secret + ", " + caInBundle()
                                + ", encryption: {mode: CustomerKey, customerKeySecret: {name: customer}}")),
                named("s3 with a role")
                        .url(s3(direct + "&ca=" + ca + "&machine-credentials=sent&role=" + ROLE + "&token-file="
                                + operator.webIdentityToken()))
                        .destination(s3Spec(directFields + ", " + caInSecret() + ", machineCredentials: Sent,"
                                + " credentials: {from: WebIdentity, roleArn: " + quoted(ROLE) + "}"))
                        .properties(Map.of("aws.endpointUrlSts", tokenService(session))),
                named("s3 with TLS and virtual hosts behind a proxy")
                        .url(s3(keys + "&endpoint=" + S3_DOMAIN + "&addressing=virtual-host&ca=" + ca + "&proxy="
                                + proxy.url()))
                        .destination(s3Spec(secret + ", endpoint: " + quoted(S3_DOMAIN) + ", addressing: VirtualHost, "
                                + caInline(ca) + ", proxy: " + quoted(proxy.url()))),
                named("s3 with TLS behind a proxy with a login")
                        .url(s3(keys + "&endpoint=" + S3_TLS_BY_NAME + "&ca=" + ca + "&proxy=" + proxyWithLogin())),
                named("s3 with a profile's keys, endpoint, CA and addressing")
                        .url(s3("profile=ops&proxy=" + proxy.url()))
                        .properties(Map.of("aws.configFile", config.toString())));
    }

    private List<StoreRow> gcs() {
        gcsRecorder.route(gcsRecorder.url(), fakeGcsServer(Optional.of(gcsRecorder.url()), Optional.empty()));
        route(GCS_BY_NAME, fakeGcsServer(Optional.of(GCS_BY_NAME), Optional.empty()));
        return List.of(
                named("gs with KMS, a project and a class")
                        .url(anonymous(
                                gcsRecorder.url(), "project=acme-billed&storage-class=NEARLINE&kms-key=" + GOOGLE_KEY))
                        .destination(anonymousSpec(
                                gcsRecorder.url(),
                                "privateNetworks: Allowed, project: acme-billed, storageClass: NEARLINE, kmsKey: "
                                        + GOOGLE_KEY))
                        .sends("acme-billed", "NEARLINE", "cryptoKeys"),
                named("gs behind a proxy")
                        .url(anonymous(GCS_BY_NAME, "proxy=" + proxy.url()))
                        .destination(anonymousSpec(GCS_BY_NAME, "proxy: " + quoted(proxy.url()))),
                named("gs behind a proxy with a login").url(anonymous(GCS_BY_NAME, "proxy=" + proxyWithLogin())));
    }

    private List<StoreRow> gcsWithTls() throws IOException, GeneralSecurityException {
        URI direct = fakeGcsServer(Optional.empty(), Optional.of(certificate));
        route(GCS_TLS_BY_NAME, fakeGcsServer(Optional.of(GCS_TLS_BY_NAME), Optional.of(certificate)));
        // Unlike fake-gcs-server, this one checks tokens and signatures.
        FakeGcs signedIn =
                keep(FakeGcs.startTls(certificate, FakeGcs.Access.SIGNED_IN)).withBucket(BUCKET);
        Path account = work.resolve("account.json");
        signedIn.writeKey(account, "backup@acme.iam.gserviceaccount.com");
        operator.secret("account", Map.of("serviceAccountJSON", Files.readString(account)));
        return List.of(
                named("gs with a public certificate and an unrelated CA")
                        .url(anonymous(direct, "ca=" + unrelatedCa))
                        .destination(anonymousSpec(direct, caInline(unrelatedCa)))
                        .properties(storeCaAsPublic()),
                named("gs with TLS behind a proxy, with a login in the URL")
                        .url(anonymous(GCS_TLS_BY_NAME, "ca=" + ca + "&proxy=" + proxyWithLogin()))
                        .destination(anonymousSpec(GCS_TLS_BY_NAME, caInBundle() + ", proxy: " + quoted(proxy.url()))),
                named("gs with a service account and a customer key")
                        .url(url(
                                "gs",
                                "endpoint=" + signedIn.endpoint() + "&ca=" + ca + "&credentials=" + account
                                        + "&customer-key-file=" + file("customer", CUSTOMER_KEY)))
                        .destination(spec(
                                "gcs",
                                "endpoint: " + quoted(signedIn.endpoint()) + ", " + caInSecret()
                                        + ", credentials: {from: Secret, secret: {name: account}},"
                                        + " customerKeySecret: {name: customer}")));
    }

    /** The claim, prefix and tolerations only shape the volume server's pod, which a server in this process replaces. */
    private StoreRow volume() throws IOException {
        keep(operator.serveVolume(Files.createDirectory(work.resolve(VOLUME)), certificate, VOLUME));
        return named(VOLUME).destination("pvc: {claimName: backups, prefix: etcd/, tolerations: [{operator: Exists}]}");
    }

    private Map<String, String> storeCaAsPublic() throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("public", authority.certificate());
        Path file = work.resolve("cacerts");
        try (OutputStream out = Files.newOutputStream(file)) {
            trusted.store(out, "changeit".toCharArray());
        }
        return Map.of("javax.net.ssl.trustStore", file.toString(), "javax.net.ssl.trustStorePassword", "changeit");
    }

    /** Starts an STS that grants these keys, and returns its URL. */
    private String tokenService(SessionKeys keys) throws IOException {
        byte[] answer = """
                <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                <Expiration>%s</Expiration><SessionToken>%s</SessionToken>
                <AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey>
                </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                """.formatted(
                        Instant.now().plus(Duration.ofMinutes(15)), keys.token(), keys.accessKey(), keys.secretKey())
                .getBytes(UTF_8);
        HttpServer sts =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, answer.length);
                        exchange.getResponseBody().write(answer);
                    }
                });
        sts.start();
        servers.add(() -> sts.stop(0));
        return "http://127.0.0.1:" + sts.getAddress().getPort();
    }

    private URI fakeGcsServer(Optional<URI> publicUrl, Optional<PemPair> tls) {
        FakeGcsServer server = keep(FakeGcsServer.start(publicUrl, tls));
        server.createBucket(BUCKET);
        return server.endpoint();
    }

    private void route(URI name, URI backend) {
        proxy.route(name, backend);
        loginProxy.route(name, backend);
    }

    /** The password is encoded twice: in the proxy's URL, and in the store's. */
    private String proxyWithLogin() {
        return "http://ops:" + PROXY_PASSWORD.replace("@", "%2540") + "@"
                + loginProxy.url().getAuthority();
    }

    private String keyFiles(String name, String id, String secret) throws IOException {
        return "access-key-file=" + file(name + "-id", id) + "&secret-key-file=" + file(name + "-secret", secret);
    }

    private String s3(String query) {
        return url("s3", query);
    }

    private String anonymous(URI endpoint, String query) {
        return url("gs", "anonymous=true&endpoint=" + endpoint + "&" + query);
    }

    private String url(String scheme, String query) {
        return scheme + "://" + BUCKET + "/" + nextPrefix() + "?" + query;
    }

    private String s3Spec(String fields) {
        return spec("s3", fields);
    }

    private String anonymousSpec(URI endpoint, String fields) {
        return spec("gcs", "credentials: {from: None}, endpoint: " + quoted(endpoint) + ", " + fields);
    }

    private String spec(String kind, String fields) {
        return kind + ": {bucket: " + BUCKET + ", prefix: " + nextPrefix() + ", " + fields + "}";
    }

    private String nextPrefix() {
        prefixes++;
        return "row-" + prefixes + "/";
    }

    private static String caInline(Path file) throws IOException {
        return "certificateAuthority: {pem: " + quoted(Files.readString(file)) + "}";
    }

    private static String caInSecret() {
        return "certificateAuthority: {secret: {name: ca, key: ca.crt}}";
    }

    private static String caInBundle() {
        return "certificateAuthority: {configMap: {name: bundle, key: ca.crt}}";
    }

    private static String quoted(Object value) {
        return Serialization.asJson(value.toString());
    }

    private Path file(String name, String content) throws IOException {
        return Files.writeString(work.resolve(name), content);
    }

    private <T extends AutoCloseable> T keep(T server) {
        servers.add(server);
        return server;
    }

    void stop() throws Exception {
        for (AutoCloseable server : servers) {
            server.close();
        }
    }
}
