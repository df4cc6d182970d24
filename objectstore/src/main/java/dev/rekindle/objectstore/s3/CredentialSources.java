package dev.rekindle.objectstore.s3;

import dev.rekindle.common.text.UserInput;
import dev.rekindle.objectstore.s3.S3Connection.MachineCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** Converts {@link S3Credentials} into an SDK credentials provider. */
final class CredentialSources {
    /** Read for every request. The SDK's own reloading misses a file that is moved in with an earlier time. */
    private static final Supplier<ProfileFile> PROFILES = ProfileFile::defaultProfileFile;

    private CredentialSources() {}

    static RotatingCredentials keys(S3Options options) {
        Duration rotation = options.credentials() instanceof S3Credentials.Files
                ? options.deadlines().rotation()
                : Duration.ZERO;
        return new RotatingCredentials(source(options.credentials(), options.connection()), rotation);
    }

    private static AwsCredentialsProvider source(S3Credentials credentials, S3Connection connection) {
        return switch (credentials) {
            case S3Credentials.Ambient _ -> ambient(connection);
            case S3Credentials.Static keys -> StaticCredentialsProvider.create(fixed(keys));
            case S3Credentials.Profile profile ->
                ProfileCredentialsProvider.builder()
                        .profileName(profile.name())
                        .profileFile(PROFILES)
                        .build();
            case S3Credentials.WebIdentity identity -> webIdentity(identity, connection);
            case S3Credentials.Files files -> new KeyFiles(files);
        };
    }

    private static AwsCredentials fixed(S3Credentials.Static keys) {
        String secret = keys.secretAccessKey().reveal();
        return keys.sessionToken()
                .<AwsCredentials>map(token -> AwsSessionCredentials.create(keys.accessKeyId(), secret, token.reveal()))
                .orElseGet(() -> AwsBasicCredentials.create(keys.accessKeyId(), secret));
    }

    private static AwsCredentialsProvider ambient(S3Connection connection) {
        if (machineMaySign(connection)) {
            return DefaultCredentialsProvider.builder().profileFile(PROFILES).build();
        }
        return AwsCredentialsProviderChain.of(
                SystemPropertyCredentialsProvider.create(),
                EnvironmentVariableCredentialsProvider.create(),
                ProfileCredentialsProvider.builder().profileFile(PROFILES).build());
    }

    private static AwsCredentialsProvider webIdentity(S3Credentials.WebIdentity identity, S3Connection connection) {
        if (!machineMaySign(connection)) {
            throw new IllegalArgumentException("a web identity is not allowed for the endpoint "
                    + connection.endpoint().map(Object::toString).orElse("")
                    + "; allow machine credentials for it over TLS, or use separate keys");
        }
        StsClient sts = StsClient.builder()
                .region(Region.of(connection.region()))
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .build();
        var provider = StsWebIdentityTokenFileCredentialsProvider.builder()
                .stsClient(sts)
                .roleArn(identity.roleArn())
                .webIdentityTokenFile(identity.tokenFile())
                .roleSessionName(identity.sessionName())
                .build();
        return new AssumedRole(provider, sts);
    }

    /** A provider does not close the client that it was given. */
    private record AssumedRole(StsWebIdentityTokenFileCredentialsProvider provider, StsClient sts)
            implements AwsCredentialsProvider, SdkAutoCloseable {
        @Override
        public AwsCredentials resolveCredentials() {
            return provider.resolveCredentials();
        }

        @Override
        public void close() {
            provider.close();
            sts.close();
        }
    }

    private static boolean machineMaySign(S3Connection connection) {
        boolean tls = connection.endpoint().stream().allMatch(url -> "https".equals(url.getScheme()));
        boolean sent = connection.rules().machine() == MachineCredentials.SENT;
        return connection.endpoint().isEmpty() || (sent && tls);
    }

    /**
     * Rereads {@link S3Credentials.Files} for every request. Three small files cost little compared with a network call.
     */
    static final class KeyFiles implements AwsCredentialsProvider {
        private static final int TRIES = 10;
        private static final long PAUSE_NANOS = 20_000_000;

        private final S3Credentials.Files files;

        KeyFiles(S3Credentials.Files files) {
            this.files = files;
        }

        /**
         * Reads until two results match, so that a new ID is never paired with an old secret. A file may be briefly missing
         * during rotation.
         */
        @Override
        public AwsCredentials resolveCredentials() {
            Optional<AwsCredentials> before = Optional.empty();
            for (int i = 0; i < TRIES; i++) {
                try {
                    Optional<AwsCredentials> now = Optional.of(read());
                    if (now.equals(before)) {
                        return now.get();
                    }
                    before = now;
                } catch (SdkClientException e) {
                    before = Optional.empty();
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
            return read();
        }

        private AwsCredentials read() {
            String id = text(files.accessKeyId());
            String secret = text(files.secretAccessKey());
            return files.sessionToken()
                    .<AwsCredentials>map(token -> AwsSessionCredentials.create(id, secret, text(token)))
                    .orElseGet(() -> AwsBasicCredentials.create(id, secret));
        }

        private static String text(Path file) {
            try {
                String text = UserInput.value(UserInput.decode(Files.readAllBytes(file)));
                if (text.isEmpty()) {
                    throw SdkClientException.create("the key file " + file + " is empty");
                }
                return text;
            } catch (IOException e) {
                // Omit the cause: a decoder's message could quote the file.
                throw SdkClientException.create("the key file " + file + " cannot be read: "
                        + (e instanceof NoSuchFileException ? "there is no such file" : "check its permissions"));
            }
        }
    }
}
