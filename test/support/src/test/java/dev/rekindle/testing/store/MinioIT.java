package dev.rekindle.testing.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.testing.TestCertificates;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MinioIT extends S3ServerContract {
    private static final S3Request LIST = S3Request.of("GET", "/");

    @TempDir
    Path directory;

    static Stream<S3Server> servers() {
        return Stream.of(Minio.shared());
    }

    @Test
    void presentsCertificateSignedByCa() {
        TestCertificates certificates = TestCertificates.create(directory);

        try (RunningS3Server minio = Minio.startWithTls(certificates);
                S3Requests distrustful = S3Requests.to(minio.access())) {
            minio.createBucket("bucket");
            minio.requests().put("bucket", "a", "one".getBytes(UTF_8));

            assertThat(minio.endpoint()).hasScheme("https");
            assertThat(minio.requests().get("bucket", "a")).asString().isEqualTo("one");
            assertThatThrownBy(() -> distrustful.send(LIST)).isInstanceOf(SSLHandshakeException.class);
        }
    }

    @Test
    void rejectsSignatureForOtherRegion() throws Exception {
        try (RunningS3Server minio = Minio.startIn("eu-west-1");
                S3Requests elsewhere = S3Requests.to(minio.access().in("eu-west-9"))) {
            minio.createBucket("bucket");

            assertThat(elsewhere.send(S3Request.of("GET", "/bucket")).body())
                    .asString()
                    .contains("AuthorizationHeaderMalformed");
        }
    }

    @Test
    void issuesKeysWithoutPermissions() throws Exception {
        S3Server minio = Minio.shared();
        minio.createBucket("nothing");
        SessionKeys keys = Minio.keysWithoutPermissions(minio);

        try (S3Requests nobody = S3Requests.to(minio.access().as(keys.accessKey(), keys.secretKey()))) {
            S3Request list = S3Request.of("GET", "/nothing").header("x-amz-security-token", keys.token());
            assertThat(nobody.send(list).body()).asString().contains("<Code>AccessDenied</Code>");
        }
    }

    @Test
    void stopsOnClose() {
        RunningS3Server minio = Minio.start();
        S3Access access = minio.access();
        minio.close();

        try (S3Requests late = S3Requests.to(access)) {
            assertThatThrownBy(() -> late.send(LIST)).isInstanceOf(ConnectException.class);
        }
    }
}
