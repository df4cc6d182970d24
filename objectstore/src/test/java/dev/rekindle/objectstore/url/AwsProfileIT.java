package dev.rekindle.objectstore.url;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ReadTicket.PublicCas;
import dev.rekindle.objectstore.s3.S3Connection;
import dev.rekindle.objectstore.s3.S3Connection.Addressing;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.fault.LoopbackProxy;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.RunningS3Server;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("sets the SDK's configuration file")
class AwsProfileIT {
    private static final String PROFILES = """
            [default]
            region = us-west-2
            [profile ops]
            region = eu-central-1
            endpoint_url = https://all.invalid
            s3 =
              addressing_style = virtual
            [profile split]
            endpoint_url = https://all.invalid
            services = own
            [services own]
            s3 =
              endpoint_url = https://s3.invalid
            [profile ignoring]
            endpoint_url = https://all.invalid
            ignore_configured_endpoint_urls = true
            [profile broken]
            endpoint_url = minio:9000
            [profile fips]
            aws_access_key_id = nobody
            aws_secret_access_key = nothing
            use_fips_endpoint = true
            use_dualstack_endpoint = true
            """;

    @TempDir
    private Path directory;

    /** The second store is one for which the profile's region was never meant. */
    @ParameterizedTest
    @ValueSource(strings = {"eu-central-1", "us-east-1"})
    void signsForTheProfilesRegionUnlessTheStoreRefusesIt(String region) throws IOException {
        try (RunningS3Server minio = Minio.startIn(region)) {
            minio.createBucket("backups");
            StoreUrl url = StoreUrl.parse("s3://backups/?endpoint=" + minio.endpoint() + "&access-key-file="
                    + file("id", minio.accessKey()) + "&secret-key-file=" + file("secret", minio.secretKey()));

            try (ObjectStore store = url.openDirectory(environment(PROFILES, Map.of("AWS_PROFILE", "ops")))) {
                assertThat(store.list(ObjectPrefix.ROOT).objects()).isEmpty();
            }
        }
    }

    @Test
    void prefersTheUrlThenVariablesThenTheProfile() throws IOException {
        assertThat(connection("", Map.of()).region()).isEqualTo("us-west-2");
        assertThat(connection("profile=ops", Map.of("AWS_PROFILE", "split")).region())
                .isEqualTo("eu-central-1");
        assertThat(connection("profile=ops", Map.of("AWS_REGION", "a")).region())
                .isEqualTo("a");
        assertThat(connection("profile=ops&region=b", Map.of("AWS_REGION", "a")).region())
                .isEqualTo("b");
    }

    @Test
    void takesTheEndpointWithItsAddressing() throws IOException {
        S3Connection own = connection("profile=ops", Map.of());
        S3Connection other = connection("profile=ops", Map.of("AWS_ENDPOINT_URL", "https://other.invalid"));

        assertThat(own.endpoint()).contains(URI.create("https://all.invalid"));
        assertThat(own.addressing()).isEqualTo(Addressing.VIRTUAL_HOST);
        assertThat(other.endpoint()).contains(URI.create("https://other.invalid"));
        assertThat(other.addressing()).isEqualTo(Addressing.PATH);
        assertThat(connection("profile=split", Map.of()).endpoint()).contains(URI.create("https://s3.invalid"));
        assertThat(connection("profile=ignoring", Map.of()).endpoint()).isEmpty();
    }

    @Test
    void addsTheProfilesBundleToThePublicCas() throws IOException {
        Path bundle = file("bundle.pem", "");

        S3Connection connection = S3Parameters.options(
                        "backups",
                        ObjectPrefix.ROOT,
                        Parameters.parse(""),
                        environment("[default]\nca_bundle = " + bundle, Map.of()))
                .connection();

        assertThat(connection.authority()).contains(bundle);
        assertThat(connection.publicCas()).isEqualTo(PublicCas.TRUSTED);
    }

    @Test
    void namesTheProfileOfAnInvalidSetting() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> connection("profile=broken", Map.of()))
                .withMessageStartingWith("endpoint_url of the AWS profile broken is invalid");
    }

    /** The proxy refuses every name, so nothing leaves this machine. */
    @Core
    @Test
    void choosesAmazonsEndpointByTheNamedProfile() throws IOException {
        Map<String, String> environment = environment(PROFILES, Map.of());
        System.setProperty("aws.configFile", directory.resolve("config").toString());
        try (LoopbackProxy proxy = LoopbackProxy.start();
                ObjectStore store = StoreUrl.parse("s3://backups/?profile=fips&proxy=" + proxy.url())
                        .openDirectory(environment)) {
            assertThatThrownBy(() -> store.list(ObjectPrefix.ROOT)).isInstanceOf(ObjectStoreException.class);

            assertThat(proxy.takeTraffic()).startsWith("CONNECT backups.s3-fips.dualstack.us-east-1.");
        } finally {
            System.clearProperty("aws.configFile");
        }
    }

    private S3Connection connection(String query, Map<String, String> variables) throws IOException {
        return S3Parameters.options(
                        "backups", ObjectPrefix.ROOT, Parameters.parse(query), environment(PROFILES, variables))
                .connection();
    }

    private Map<String, String> environment(String profiles, Map<String, String> variables) throws IOException {
        var environment = new HashMap<>(variables);
        environment.put("AWS_CONFIG_FILE", file("config", profiles).toString());
        environment.put("AWS_SHARED_CREDENTIALS_FILE", file("credentials", "").toString());
        return environment;
    }

    private Path file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content);
    }
}
