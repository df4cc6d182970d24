package dev.rekindle.objectstore.gcs;

import com.google.auth.ServiceAccountSigner;
import com.google.auth.ServiceAccountSigner.SigningException;
import com.google.auth.http.HttpTransportFactory;
import com.google.auth.oauth2.AccessToken;
import com.google.auth.oauth2.CredentialAccessBoundary;
import com.google.auth.oauth2.CredentialAccessBoundary.AccessBoundaryRule;
import com.google.auth.oauth2.CredentialAccessBoundary.AccessBoundaryRule.AvailabilityCondition;
import com.google.auth.oauth2.DownscopedCredentials;
import com.google.auth.oauth2.GoogleCredentials;
import com.google.auth.oauth2.ServiceAccountCredentials;
import com.google.cloud.storage.BlobInfo;
import com.google.cloud.storage.Storage.SignUrlOption;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ReadTicket;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Creates tickets for one generation of an object: a V4 signed URL if there is a service account key, otherwise a
 * downscoped access token. With anonymous access a ticket is a plain URL.
 */
final class GcsTickets {
    /** Google's limit for signed URLs. */
    private static final Duration MAX_LIFETIME = Duration.ofDays(7);

    private final GcsClient client;
    private final InstantSource clock;

    GcsTickets(GcsClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
    }

    ReadTicket issue(ObjectKey key, long generation, Duration life) throws ObjectStoreException {
        try {
            return switch (client.credentials()) {
                case FileCredentials file -> signed(key, generation, life, file.current());
                case ServiceAccountCredentials account -> signed(key, generation, life, account);
                case GoogleCredentials other
                when client.options().credentials() instanceof GcsCredentials.Ambient ->
                    downscoped(key, generation, other);
                default -> new ReadTicket(media(key, generation), client.customerKey(), Optional.empty());
            };
        } catch (IOException | SigningException e) {
            throw GcsErrors.explain("sign a ticket for", client.location(key), GcsFailure.of(e));
        }
    }

    private ReadTicket signed(ObjectKey key, long generation, Duration life, ServiceAccountSigner signer) {
        Duration granted = life.compareTo(MAX_LIFETIME) > 0 ? MAX_LIFETIME : life;
        var query = new HashMap<>(Map.of("generation", String.valueOf(generation)));
        client.options().project().ifPresent(project -> query.put("userProject", project));
        Instant expires = clock.instant().plus(granted);
        URL url = client.storage()
                .signUrl(
                        BlobInfo.newBuilder(client.options().bucket(), client.name(key))
                                .build(),
                        granted.toSeconds(),
                        TimeUnit.SECONDS,
                        SignUrlOption.withV4Signature(),
                        SignUrlOption.withPathStyle(),
                        SignUrlOption.withHostName(
                                client.options().connection().endpoint().getRawAuthority()),
                        SignUrlOption.withQueryParams(query),
                        SignUrlOption.withExtHeaders(client.customerKey()),
                        SignUrlOption.signWith(signer));
        // The client uses https even for an emulator. The scheme is not signed, so it can be replaced.
        String behindScheme = url.toString().substring(url.getProtocol().length());
        URI usable = URI.create(client.options().connection().endpoint().getScheme() + behindScheme);
        return new ReadTicket(usable, client.customerKey(), Optional.of(expires));
    }

    private ReadTicket downscoped(ObjectKey key, long generation, GoogleCredentials credentials) throws IOException {
        // A network that reaches the store only through a proxy reaches Google's token service the same way.
        Optional<HttpTransportFactory> transport =
                client.options().connection().proxy().map(_ -> client::transport);
        AccessToken token =
                new DownscopedToken(client.options().bucket(), client.name(key)).from(credentials, transport);
        var headers = new TreeMap<>(client.customerKey());
        headers.put("Authorization", "Bearer " + token.getTokenValue());
        client.options().project().ifPresent(project -> headers.put("x-goog-user-project", project));
        return new ReadTicket(
                media(key, generation),
                headers,
                Optional.ofNullable(token.getExpirationTime()).map(Date::toInstant));
    }

    private URI media(ObjectKey key, long generation) {
        return URI.create(client.objectUrl(key) + "?alt=media&generation=" + generation);
    }

    /** An access token that can only read one object. It expires with its source token. */
    record DownscopedToken(String bucket, String name) {
        /** Allows get, but not list. */
        private static final String READER = "inRole:roles/storage.legacyObjectReader";

        /** Google's token service requires this scope on the source token. */
        private static final String SCOPE = "https://www.googleapis.com/auth/cloud-platform";

        /**
         * Exchanges a token of these credentials.
         *
         * @param transport connects to Google's token service; empty for the default
         */
        AccessToken from(GoogleCredentials credentials, Optional<HttpTransportFactory> transport) throws IOException {
            GoogleCredentials source =
                    credentials.createScopedRequired() ? credentials.createScoped(SCOPE) : credentials;
            DownscopedCredentials.Builder downscoped = DownscopedCredentials.newBuilder()
                    .setSourceCredential(source)
                    .setCredentialAccessBoundary(boundary());
            transport.ifPresent(downscoped::setHttpTransportFactory);
            return downscoped.build().refreshAccessToken();
        }

        private CredentialAccessBoundary boundary() {
            var thisObject = AvailabilityCondition.newBuilder()
                    .setExpression(condition())
                    .build();
            var rule = AccessBoundaryRule.newBuilder()
                    .setAvailableResource("//storage.googleapis.com/projects/_/buckets/" + bucket)
                    .setAvailablePermissions(List.of(READER))
                    .setAvailabilityCondition(thisObject)
                    .build();
            return CredentialAccessBoundary.newBuilder().setRules(List.of(rule)).build();
        }

        /** Returns a CEL expression. Keys may contain quotes, but no backslashes. */
        private String condition() {
            return "resource.name == 'projects/_/buckets/" + bucket + "/objects/" + name.replace("'", "\\'") + "'";
        }
    }
}
