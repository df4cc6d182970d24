package dev.rekindle.objectstore.url;

import dev.rekindle.common.text.UserInput;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.gcs.GcsConnection;
import dev.rekindle.objectstore.gcs.GcsCredentials;
import dev.rekindle.objectstore.gcs.GcsEncryption;
import dev.rekindle.objectstore.gcs.GcsOptions;
import dev.rekindle.objectstore.net.EndpointUrl;
import dev.rekindle.objectstore.net.ProxyVariable;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The parameters of {@code gs://}: {@code endpoint}, {@code ca}, {@code proxy}, {@code project}, {@code credentials} (a
 * service account key file; default credentials otherwise), {@code anonymous=true}, {@code kms-key}, {@code
 * customer-key-file}, {@code storage-class}. Like the SDK, it honours {@code STORAGE_EMULATOR_HOST} and sends no
 * default credentials there.
 */
final class GcsParameters {
    private static final String EMULATOR = "STORAGE_EMULATOR_HOST";
    private static final String KEY_FILE = "GOOGLE_APPLICATION_CREDENTIALS";

    private GcsParameters() {}

    static GcsOptions options(
            String bucket, ObjectPrefix prefix, Parameters parameters, Map<String, String> environment) {
        Optional<URI> emulator = new StoreEnvironment(environment)
                .first(value -> EndpointUrl.parse(value.contains("://") ? value : "http://" + value), EMULATOR);
        Optional<URI> endpoint = parameters.endpoint();
        Optional<Path> file = parameters.path("credentials");
        boolean anonymous = parameters.flag("anonymous").orElse(false);
        if (anonymous && file.isPresent()) {
            throw new IllegalArgumentException("specify either credentials or anonymous=true");
        }
        GcsConnection connection = endpoint.or(() -> emulator)
                .map(GcsConnection.GOOGLE::withEndpoint)
                .orElse(GcsConnection.GOOGLE)
                .withAuthorities(parameters.path("ca"))
                .withProxy(parameters.uri("proxy"));
        connection = connection.withUnusedProxy(ProxyVariable.find(environment, connection.endpoint()));
        boolean toEmulator = endpoint.isEmpty() && emulator.isPresent();
        GcsCredentials credentials = file.<GcsCredentials>map(GcsCredentials.ServiceAccountFile::new)
                .orElseGet(() -> anonymous || toEmulator ? new GcsCredentials.None() : ambient(environment));
        return GcsOptions.of(bucket)
                .withPrefix(prefix)
                .withAccess(credentials, connection)
                .withEncryption(encryption(parameters))
                .withProject(parameters.text("project"))
                .withStorageClass(parameters.text("storage-class"));
    }

    /**
     * Returns the default credentials. The SDK does not trim the key file's path, so a path that needs trimming is read
     * here.
     */
    private static GcsCredentials ambient(Map<String, String> environment) {
        String typed = environment.getOrDefault(KEY_FILE, "");
        String file = UserInput.value(typed);
        return file.equals(typed) ? new GcsCredentials.Ambient() : new GcsCredentials.ServiceAccountFile(Path.of(file));
    }

    private static GcsEncryption encryption(Parameters parameters) {
        Optional<String> managed = parameters.text("kms-key");
        Optional<String> customer = parameters.secretIn("customer-key-file");
        if (managed.isPresent() && customer.isPresent()) {
            throw new IllegalArgumentException("specify either kms-key or customer-key-file");
        }
        return managed.<GcsEncryption>map(GcsEncryption.ManagedKey::new)
                .or(() -> customer.map(GcsEncryption.CustomerKey::new))
                .orElseGet(GcsEncryption.BucketDefault::new);
    }
}
