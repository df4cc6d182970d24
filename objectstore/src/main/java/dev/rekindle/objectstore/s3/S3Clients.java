package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.net.GuardedDnsResolver;
import dev.rekindle.objectstore.net.NameResolution;
import dev.rekindle.objectstore.net.TrustedCas;
import dev.rekindle.objectstore.s3.S3Connection.Addressing;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.TrustManager;
import org.apache.hc.client5.http.ConnectTimeoutException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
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
import software.amazon.awssdk.retries.api.TokenAcquisitionFailedException;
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
        profileFlag(options, "use_fips_endpoint").ifPresent(builder::fipsEnabled);
        profileFlag(options, "use_dualstack_endpoint").ifPresent(builder::dualstackEnabled);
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
        profileFlag(options, "use_fips_endpoint").ifPresent(builder::fipsEnabled);
        profileFlag(options, "use_dualstack_endpoint").ifPresent(builder::dualstackEnabled);
        return builder.build();
    }

    /** Reads a choice among Amazon's endpoints from a named profile. The SDK reads only that of {@code AWS_PROFILE}. */
    private static Optional<Boolean> profileFlag(S3Options options, String key) {
        return options.credentials() instanceof S3Credentials.Profile(String name)
                        && options.connection().endpoint().isEmpty()
                ? ProfileFile.defaultProfileFile()
                        .profile(name)
                        .flatMap(profile -> profile.property(key))
                        .map(Boolean::parseBoolean)
                : Optional.empty();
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
        Optional<TrustedCas> cas = connection.trustedCas();
        if (cas.isPresent()) {
            TrustManager[] trust = cas.get().managers();
            builder.tlsTrustManagersProvider(() -> trust);
        }
        return builder;
    }

    /** Ignores proxies from the environment, which would bypass the address policy. */
    private static ProxyConfiguration proxy(S3Connection connection) {
        var builder =
                ProxyConfiguration.builder().useSystemPropertyValues(false).useEnvironmentVariableValues(false);
        connection.proxyUrl().ifPresent(proxy -> {
            builder.endpoint(proxy.address());
            proxy.user().ifPresent(builder::username);
            proxy.password().ifPresent(builder::password);
        });
        return builder.build();
    }

    /**
     * Makes a retry strategy honour {@code Retry-After}, which the SDK ignores, and give up early on a store that has
     * never accepted a connection.
     */
    static final class RetryAfter implements RetryStrategy {
        /** Caps a single delay. */
        private static final Duration MAX_DELAY = Duration.ofMinutes(1);

        private static final int MAX_FIRST_CONNECT_TIMEOUTS = 2;

        private final AtomicInteger connectTimeouts = new AtomicInteger();
        private volatile boolean reached;
        private final RetryStrategy strategy;
        private final Clock clock;

        RetryAfter(RetryStrategy strategy, Clock clock) {
            this.strategy = strategy;
            this.clock = clock;
        }

        @Override
        public RefreshRetryTokenResponse refreshRetryToken(RefreshRetryTokenRequest request) {
            Throwable failure = request.failure();
            if (failure instanceof AwsServiceException) {
                reached = true;
            } else if (!reached
                    && failure.getCause() instanceof ConnectTimeoutException
                    && connectTimeouts.incrementAndGet() >= MAX_FIRST_CONNECT_TIMEOUTS) {
                throw new TokenAcquisitionFailedException("the store cannot be reached", request.token(), failure);
            }
            Duration asked = asked(failure).orElse(Duration.ZERO);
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
            reached = true;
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
