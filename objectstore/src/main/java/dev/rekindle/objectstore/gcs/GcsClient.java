package dev.rekindle.objectstore.gcs;

import com.google.api.client.http.GenericUrl;
import com.google.api.client.http.HttpContent;
import com.google.api.client.http.HttpRequest;
import com.google.api.client.http.HttpRequestFactory;
import com.google.api.client.http.HttpRequestInitializer;
import com.google.api.client.http.HttpTransport;
import com.google.api.client.json.JsonObjectParser;
import com.google.api.client.json.gson.GsonFactory;
import com.google.api.gax.retrying.RetrySettings;
import com.google.auth.Credentials;
import com.google.auth.oauth2.GoogleCredentials;
import com.google.auth.oauth2.ServiceAccountCredentials;
import com.google.cloud.NoCredentials;
import com.google.cloud.ServiceOptions;
import com.google.cloud.http.HttpTransportOptions;
import com.google.cloud.storage.Storage;
import com.google.cloud.storage.StorageOptions;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.net.NameResolution;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Google's client for one bucket, and raw requests that share its transport, credentials and settings. */
final class GcsClient implements AutoCloseable {
    private final GcsOptions options;
    private final HttpTransport transport;
    private final Credentials credentials;
    private final Storage storage;
    private final HttpRequestFactory requests;
    private final Retries retries;

    private GcsClient(GcsOptions options, HttpTransport transport, Credentials credentials) {
        this.options = options;
        this.transport = transport;
        this.credentials = credentials;
        this.retries = new Retries(options.connection().deadlines());
        var http = new QuietHttp(transport, options.connection().deadlines());
        // These requests need no project. An empty ID stops the client from searching the environment and the metadata
        // server.
        StorageOptions.Builder client = StorageOptions.http()
                .setTransportOptions(http)
                .setHost(options.connection().endpoint().toString())
                .setProjectId("")
                .setCredentials(credentials)
                .setRetrySettings(RetrySettings.newBuilder().setMaxAttempts(1).build());
        options.project().ifPresent(client::setQuotaProjectId);
        StorageOptions built = client.build();
        this.storage = built.getService();
        this.requests = transport.createRequestFactory(http.getHttpRequestInitializer(built));
    }

    static GcsClient open(GcsOptions options, NameResolution names) throws ObjectStoreException {
        HttpTransport transport = GcsTransport.create(options.connection(), names);
        return new GcsClient(options, transport, credentials(options, transport));
    }

    GcsOptions options() {
        return options;
    }

    /** Returns Google's client. It does not retry, so call it through {@link #retries}. */
    Storage storage() {
        return storage;
    }

    Retries retries() {
        return retries;
    }

    Credentials credentials() {
        return credentials;
    }

    HttpTransport transport() {
        return transport;
    }

    /** Returns the full object name in the bucket. */
    String name(ObjectKey key) {
        return options.prefix().value() + key.value();
    }

    /** Returns the object's location for messages. */
    String location(ObjectKey key) {
        return options.location() + key.value();
    }

    String objectUrl(ObjectKey key) {
        return origin() + "/storage/v1/b/" + encoded(options.bucket()) + "/o/" + encoded(name(key));
    }

    String bucketUrl() {
        return origin() + "/storage/v1/b/" + encoded(options.bucket());
    }

    String uploadUrl() {
        return origin() + "/upload/storage/v1/b/" + encoded(options.bucket()) + "/o";
    }

    /** Returns whether a URL has the origin of the configured endpoint. */
    boolean isSameOrigin(URI url) {
        URI endpoint = options.connection().endpoint();
        return endpoint.getScheme().equalsIgnoreCase(url.getScheme())
                && endpoint.getHost().equalsIgnoreCase(url.getHost())
                && endpoint.getPort() == url.getPort();
    }

    /** Builds a raw request that sends the URL verbatim and does not throw on error responses. */
    HttpRequest request(String method, String url, @Nullable HttpContent content) throws IOException {
        HttpRequest request = requests.buildRequest(method, new GenericUrl(url, true), content);
        request.setThrowExceptionOnExecuteError(false);
        request.setParser(new JsonObjectParser(GsonFactory.getDefaultInstance()));
        customerKey().forEach(request.getHeaders()::set);
        return request;
    }

    /** Returns the headers of a customer-supplied key, or none if the store manages the key. */
    Map<String, String> customerKey() {
        return switch (options.encryption()) {
            case GcsEncryption.CustomerKey key -> key.headers();
            case GcsEncryption.ManagedKey _, GcsEncryption.BucketDefault _ -> Map.of();
        };
    }

    @Override
    public void close() {
        try {
            storage.close();
            transport.shutdown();
        } catch (Exception _) {
            // No caller is waiting for a request.
        }
    }

    /** Percent-encodes a path segment or query value (RFC 3986). */
    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    private String origin() {
        URI endpoint = options.connection().endpoint();
        return endpoint.getScheme() + "://" + endpoint.getRawAuthority();
    }

    private static Credentials credentials(GcsOptions options, HttpTransport transport) throws ObjectStoreException {
        return switch (options.credentials()) {
            case GcsCredentials.None() -> NoCredentials.getInstance();
            case GcsCredentials.ServiceAccountFile(var file) -> new FileCredentials(file, () -> transport);
            case GcsCredentials.Ambient() -> ambient(options, transport);
        };
    }

    /** Except for a key file, uses the default transport, because the address policy would block the link-local metadata server. */
    private static Credentials ambient(GcsOptions options, HttpTransport transport) throws ObjectStoreException {
        try {
            GoogleCredentials found = GoogleCredentials.getApplicationDefault();
            String file = System.getenv().getOrDefault("GOOGLE_APPLICATION_CREDENTIALS", "");
            // The SDK reads a key once for the whole process.
            return found instanceof ServiceAccountCredentials && !file.isEmpty() && Files.isRegularFile(Path.of(file))
                    ? new FileCredentials(Path.of(file), () -> transport)
                    : found;
        } catch (IOException _) {
            throw new ObjectStoreException(
                    Kind.DENIED,
                    "cannot open " + options.location() + ": no credentials found; specify a service-account file, set"
                            + " GOOGLE_APPLICATION_CREDENTIALS, or run gcloud auth application-default login");
        }
    }

    /** Transport options that disable redirects and logging, and allow one retry to refresh a token. */
    static final class QuietHttp extends HttpTransportOptions {
        private static final long serialVersionUID = 1L;

        QuietHttp(HttpTransport transport, GcsDeadlines deadlines) {
            super(HttpTransportOptions.newBuilder()
                    .setHttpTransportFactory(() -> transport)
                    .setConnectTimeout(Math.toIntExact(deadlines.connect().toMillis()))
                    .setReadTimeout(Math.toIntExact(deadlines.silence().toMillis())));
        }

        @Override
        public HttpRequestInitializer getHttpRequestInitializer(ServiceOptions<?, ?> service) {
            HttpRequestInitializer signedIn = super.getHttpRequestInitializer(service);
            return request -> {
                signedIn.initialize(request);
                quiet(request);
            };
        }

        private static void quiet(HttpRequest request) throws IOException {
            request.setFollowRedirects(false);
            request.setLoggingEnabled(false);
            request.setCurlLoggingEnabled(false);
            request.setNumberOfRetries(1);
        }
    }
}
