package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.net.CertificateFile;
import dev.rekindle.objectstore.net.GuardedDnsResolver;
import dev.rekindle.objectstore.net.NameResolution;
import dev.rekindle.objectstore.s3.S3Connection.Addressing;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.StandardRetryStrategy;
import software.amazon.awssdk.retries.api.AcquireInitialTokenRequest;
import software.amazon.awssdk.retries.api.AcquireInitialTokenResponse;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RecordSuccessRequest;
import software.amazon.awssdk.retries.api.RecordSuccessResponse;
import software.amazon.awssdk.retries.api.RefreshRetryTokenRequest;
import software.amazon.awssdk.retries.api.RefreshRetryTokenResponse;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** Builds SDK clients from {@link S3Options}, without implicit SDK defaults. */
final class S3Clients {
    private static final int CONNECTIONS = 64;
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);
    private static final Duration INITIAL_THROTTLED_BACKOFF = Duration.ofMillis(500);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(20);

    private S3Clients() {}

    /** Builds a client. Closing it also closes its HTTP client. */
    static S3Client client(S3Options options, RotatingCredentials keys, NameResolution resolution, Clock clock)
            throws ObjectStoreException {
        RequestLoggers.silence();
        S3Connection connection = options.connection();
        S3Deadlines deadlines = options.deadlines();
        Duration attempt = deadlines.idle().multipliedBy(2).plus(deadlines.connect());
        var builder = S3Client.builder()
                .region(Region.of(connection.region()))
                .credentialsProvider(keys)
                // The SDK closes only HTTP clients that it built.
                .httpClientBuilder(http(options, resolution))
                .forcePathStyle(connection.addressing() == Addressing.PATH)
                // S3Requests sets checksums. The SDK would send aws-chunked trailers, which some stores do not
                // support.
                .serviceConfiguration(
                        S3Configuration.builder().chunkedEncodingEnabled(false).build())
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .overrideConfiguration(overrides -> overrides
                        .retryStrategy(retries(deadlines, clock))
                        .apiCallTimeout(deadlines.call())
                        .apiCallAttemptTimeout(attempt));
        connection.endpoint().ifPresent(builder::endpointOverride);
        return builder.build();
    }

    /** Builds a URL signer, which opens no connections. */
    static S3Presigner presigner(S3Options options, RotatingCredentials keys) {
        S3Connection connection = options.connection();
        var builder = S3Presigner.builder()
                .region(Region.of(connection.region()))
                .credentialsProvider(keys)
                .serviceConfiguration(S3Configuration.builder()
                        .pathStyleAccessEnabled(connection.addressing() == Addressing.PATH)
                        .build());
        connection.endpoint().ifPresent(builder::endpointOverride);
        return builder.build();
    }

    private static RetryStrategy retries(S3Deadlines deadlines, Clock clock) {
        RetryStrategy standard = StandardRetryStrategy.builder()
                .maxAttempts(deadlines.attempts())
                .useClientDefaults(false)
                .retryOnException(RetryableErrors::isRetryable)
                .treatAsThrottling(RetryableErrors::isThrottling)
                .backoffStrategy(BackoffStrategy.exponentialDelay(INITIAL_BACKOFF, MAX_BACKOFF))
                .throttlingBackoffStrategy(BackoffStrategy.exponentialDelay(INITIAL_THROTTLED_BACKOFF, MAX_BACKOFF))
                // Concurrency and timeouts already limit retries. A breaker would fail a backup that only had to wait.
                .circuitBreakerEnabled(false)
                .build();
        return new RetryAfter(standard, clock);
    }

    private static Apache5HttpClient.Builder http(S3Options options, NameResolution resolution)
            throws ObjectStoreException {
        S3Connection connection = options.connection();
        var builder = Apache5HttpClient.builder()
                .connectionTimeout(options.deadlines().connect())
                .socketTimeout(options.deadlines().idle())
                .connectionAcquisitionTimeout(options.deadlines().call())
                .maxConnections(CONNECTIONS)
                .tcpKeepAlive(true)
                .proxyConfiguration(proxy(connection))
                .dnsResolver(
                        new GuardedDnsResolver(resolution, connection.rules().addresses()));
        if (connection.authority().isPresent()) {
            TrustManager[] trust = trust(connection.authority().get());
            builder.tlsTrustManagersProvider(() -> trust);
        }
        return builder;
    }

    /** Ignores proxies from the environment, which would bypass the address policy. */
    private static ProxyConfiguration proxy(S3Connection connection) {
        var builder =
                ProxyConfiguration.builder().useSystemPropertyValues(false).useEnvironmentVariableValues(false);
        connection.proxy().ifPresent(url -> {
            builder.endpoint(URI.create("http://" + url.getHost() + ":" + url.getPort()));
            String user = url.getUserInfo();
            if (user != null) {
                int colon = user.indexOf(':');
                builder.username(colon < 0 ? user : user.substring(0, colon));
                builder.password(colon < 0 ? "" : user.substring(colon + 1));
            }
        });
        return builder.build();
    }

    /** Trusts the certificates of a PEM file and no others. */
    private static TrustManager[] trust(Path pem) throws ObjectStoreException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            int count = 0;
            for (Certificate certificate : CertificateFile.read(pem)) {
                store.setCertificateEntry("authority-" + count++, certificate);
            }
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory.getTrustManagers();
        } catch (ObjectStoreException e) {
            throw e;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot create a trust store", e);
        }
    }

    /** Makes a retry strategy honour {@code Retry-After}, which the SDK ignores. */
    static final class RetryAfter implements RetryStrategy {
        /** Caps a single delay. */
        private static final Duration MAX_DELAY = Duration.ofMinutes(1);

        private final RetryStrategy strategy;
        private final Clock clock;

        RetryAfter(RetryStrategy strategy, Clock clock) {
            this.strategy = strategy;
            this.clock = clock;
        }

        @Override
        public RefreshRetryTokenResponse refreshRetryToken(RefreshRetryTokenRequest request) {
            Duration asked = asked(request.failure()).orElse(Duration.ZERO);
            Duration suggested = request.suggestedDelay().orElse(Duration.ZERO);
            return strategy.refreshRetryToken(request.toBuilder()
                    .suggestedDelay(asked.compareTo(suggested) > 0 ? asked : suggested)
                    .build());
        }

        private Optional<Duration> asked(Throwable failure) {
            if (!(failure instanceof AwsServiceException service) || service.awsErrorDetails() == null) {
                return Optional.empty();
            }
            return Optional.ofNullable(service.awsErrorDetails().sdkHttpResponse())
                    .flatMap(response -> response.firstMatchingHeader("Retry-After"))
                    .flatMap(this::parse)
                    .map(delay -> delay.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : delay)
                    .filter(Duration::isPositive);
        }

        /** Parses seconds or a date (RFC 9110 §10.2.3). */
        private Optional<Duration> parse(String value) {
            try {
                return Optional.of(
                        value.matches("[0-9]{1,9}")
                                ? Duration.ofSeconds(Long.parseLong(value))
                                : Duration.between(
                                        clock.instant(),
                                        ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME)));
            } catch (DateTimeException e) {
                return Optional.empty();
            }
        }

        @Override
        public AcquireInitialTokenResponse acquireInitialToken(AcquireInitialTokenRequest request) {
            return strategy.acquireInitialToken(request);
        }

        @Override
        public RecordSuccessResponse recordSuccess(RecordSuccessRequest request) {
            return strategy.recordSuccess(request);
        }

        @Override
        public int maxAttempts() {
            return strategy.maxAttempts();
        }

        @Override
        public boolean useClientDefaults() {
            return strategy.useClientDefaults();
        }

        @Override
        public Builder<?, ?> toBuilder() {
            return strategy.toBuilder();
        }

        @Override
        public void close() {
            strategy.close();
        }
    }
}
