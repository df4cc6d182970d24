package dev.rekindle.objectstore.url;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ReadTicket.PublicCas;
import dev.rekindle.objectstore.net.EndpointUrl;
import dev.rekindle.objectstore.net.ProxyVariable;
import dev.rekindle.objectstore.s3.Encryption;
import dev.rekindle.objectstore.s3.S3Connection;
import dev.rekindle.objectstore.s3.S3Connection.Addressing;
import dev.rekindle.objectstore.s3.S3Connection.EndpointRules;
import dev.rekindle.objectstore.s3.S3Connection.MachineCredentials;
import dev.rekindle.objectstore.s3.S3Credentials;
import dev.rekindle.objectstore.s3.S3Options;
import dev.rekindle.objectstore.s3.S3Store;
import dev.rekindle.objectstore.s3.S3Writing;
import dev.rekindle.objectstore.s3.S3Writing.Checksums;
import dev.rekindle.objectstore.s3.S3Writing.CreateOnly;
import dev.rekindle.objectstore.s3.S3Writing.Retention;
import dev.rekindle.objectstore.s3.Secret;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parameters of {@code s3://}. Missing values come from the SDK's environment variables, then from the AWS profile.
 *
 * <ul>
 *   <li>Connection: {@code endpoint}, {@code region}, {@code addressing}, {@code ca}, {@code proxy}.
 *   <li>Credentials: {@code profile}; {@code role} with {@code token-file}; {@code access-key-file} with {@code
 *       secret-key-file} and {@code session-token-file}; {@code machine-credentials}.
 *   <li>Writing: {@code checksums}, {@code create-only}, {@code sse}, {@code kms-key}, {@code bucket-key}, {@code
 *       customer-key-file}, {@code storage-class}, {@code lock} with {@code lock-for}.
 * </ul>
 */
final class S3Parameters {
    private static final String DEFAULT_REGION = "us-east-1";

    private S3Parameters() {}

    private enum Sse {
        S3,
        KMS
    }

    /**
     * Opens the store. A profile's region may be meant for other services or buckets, so the default region is used if
     * the store refuses it.
     */
    static S3Store open(String bucket, ObjectPrefix prefix, Parameters parameters, Map<String, String> environment)
            throws ObjectStoreException {
        S3Options options = options(bucket, prefix, parameters, environment);
        parameters.rejectUnknown("s3://");
        S3Store store = S3Store.open(options);
        if (givenRegion(parameters, new StoreEnvironment(environment)).isPresent()
                || options.connection().region().equals(DEFAULT_REGION)) {
            return store;
        }
        boolean accepted = false;
        try {
            accepted = !store.refusesRegion();
        } finally {
            if (!accepted) {
                store.close();
            }
        }
        return accepted
                ? store
                : S3Store.open(options.withConnection(options.connection().withRegion(DEFAULT_REGION)));
    }

    static S3Options options(
            String bucket, ObjectPrefix prefix, Parameters parameters, Map<String, String> environment) {
        return S3Options.of(bucket, connection(parameters, new StoreEnvironment(environment)))
                .withPrefix(prefix)
                .withCredentials(credentials(parameters))
                .withWriting(writing(parameters));
    }

    private static Optional<String> givenRegion(Parameters parameters, StoreEnvironment variables) {
        return parameters
                .text("region")
                .or(() -> variables.first(S3Connection::requireRegion, "AWS_REGION", "AWS_DEFAULT_REGION"));
    }

    private static S3Connection connection(Parameters parameters, StoreEnvironment variables) {
        AwsProfile profile = AwsProfile.read(parameters.text("profile"), variables);
        String region = givenRegion(parameters, variables).or(profile::region).orElse(DEFAULT_REGION);
        Optional<URI> given = parameters
                .endpoint()
                .or(() -> variables.first(EndpointUrl::parse, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL"));
        Optional<URI> endpoint = given.or(profile::endpoint);
        S3Connection connection =
                endpoint.map(url -> S3Connection.endpoint(url, region)).orElseGet(() -> S3Connection.aws(region));
        // A profile's style is that of its own endpoint.
        Addressing addressing = parameters
                .choice("addressing", Addressing.class)
                .or(() -> given.isEmpty() ? profile.addressing() : Optional.empty())
                .orElse(connection.addressing());
        Optional<Path> caFile = parameters.path("ca").or(() -> variables.first(Path::of, "AWS_CA_BUNDLE"));
        EndpointRules fallback = EndpointRules.PERSONAL;
        // Whoever writes an endpoint into a profile lets every AWS tool sign requests to it.
        MachineCredentials machine = parameters
                .choice("machine-credentials", MachineCredentials.class)
                .orElse(given.isEmpty() && endpoint.isPresent() ? MachineCredentials.SENT : fallback.machine());
        URI target = endpoint.orElseGet(() -> URI.create("https://s3." + region + ".amazonaws.com"));
        return connection
                .withAddressing(addressing)
                .withAuthority(caFile.or(profile::caBundle))
                // A profile's bundle may be meant for another endpoint, so it only adds CAs.
                .withPublicCas(caFile.isPresent() ? PublicCas.REPLACED : PublicCas.TRUSTED)
                .withProxy(parameters.uri("proxy"))
                .withUnusedProxy(ProxyVariable.find(variables.values(), target))
                .withRules(new EndpointRules(fallback.addresses(), fallback.plain(), machine));
    }

    private static S3Credentials credentials(Parameters parameters) {
        Optional<String> profile = parameters.text("profile");
        Optional<String> role = parameters.text("role");
        Optional<Path> token = parameters.path("token-file");
        Optional<Path> access = parameters.path("access-key-file");
        Optional<Path> secret = parameters.path("secret-key-file");
        Optional<Path> session = parameters.path("session-token-file");
        if (role.isPresent() != token.isPresent()) {
            throw new IllegalArgumentException("role and token-file must be set together");
        }
        if (access.isPresent() != secret.isPresent() || (session.isPresent() && access.isEmpty())) {
            throw new IllegalArgumentException("access-key-file and secret-key-file must be set together");
        }
        long ways = Stream.of(profile, role, access).filter(Optional::isPresent).count();
        if (ways > 1) {
            throw new IllegalArgumentException("specify only one of profile, role and access-key-file");
        }
        if (profile.isPresent()) {
            return new S3Credentials.Profile(profile.get());
        }
        if (role.isPresent() && token.isPresent()) {
            return new S3Credentials.WebIdentity(role.get(), token.get(), "rekindle");
        }
        return access.isPresent() && secret.isPresent()
                ? new S3Credentials.Files(access.get(), secret.get(), session)
                : new S3Credentials.Ambient();
    }

    private static S3Writing writing(Parameters parameters) {
        S3Writing defaults = S3Writing.DEFAULTS;
        return defaults.withEncryption(encryption(parameters))
                .withStorageClass(parameters.text("storage-class"))
                .withRetention(retention(parameters))
                .withChecksums(parameters.choice("checksums", Checksums.class).orElse(defaults.checksums()))
                .withCreateOnly(
                        parameters.choice("create-only", CreateOnly.class).orElse(defaults.createOnly()));
    }

    private static Encryption encryption(Parameters parameters) {
        Optional<Sse> sse = parameters.choice("sse", Sse.class);
        Optional<String> kmsKey = parameters.text("kms-key");
        Optional<Boolean> bucketKey = parameters.flag("bucket-key");
        Optional<String> customerKey = parameters.secretIn("customer-key-file");
        if (customerKey.isPresent()) {
            if (sse.isPresent() || kmsKey.isPresent()) {
                throw new IllegalArgumentException("specify either customer-key-file or sse");
            }
            return new Encryption.CustomerKey(new Secret(customerKey.get()));
        }
        if (kmsKey.isPresent() || sse.equals(Optional.of(Sse.KMS))) {
            Encryption.BucketKey use = bucketKey
                    .map(on -> on ? Encryption.BucketKey.ON : Encryption.BucketKey.OFF)
                    .orElse(Encryption.BucketKey.BUCKET_DEFAULT);
            return new Encryption.KmsKey(kmsKey, use);
        }
        return sse.isPresent() ? new Encryption.StoreKey() : new Encryption.BucketDefault();
    }

    private static Optional<Retention> retention(Parameters parameters) {
        Optional<Retention.Mode> mode = parameters.choice("lock", Retention.Mode.class);
        Optional<Duration> life = parameters.days("lock-for");
        if (mode.isPresent() != life.isPresent()) {
            throw new IllegalArgumentException("lock and lock-for must be set together: lock=governance&lock-for=30d");
        }
        return mode.flatMap(who -> life.map(time -> new Retention(who, time)));
    }
}
