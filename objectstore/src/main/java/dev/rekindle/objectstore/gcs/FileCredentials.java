package dev.rekindle.objectstore.gcs;

import com.google.auth.Credentials;
import com.google.auth.http.HttpTransportFactory;
import com.google.auth.oauth2.ServiceAccountCredentials;
import dev.rekindle.common.text.UserInput;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Service account credentials that reload their key file before each request, because a mounted Secret can change at
 * any time. If the file is missing or incomplete, the last valid key stays in use.
 */
final class FileCredentials extends Credentials {
    private static final long serialVersionUID = 1L;
    private static final Set<String> SCOPES = Set.of("https://www.googleapis.com/auth/devstorage.read_write");
    private static final int MAX_FILE_BYTES = 64 * 1024;

    private final transient Path file;
    private final transient HttpTransportFactory transport;
    private transient byte[] content = new byte[0];
    private transient @Nullable ServiceAccountCredentials current;

    FileCredentials(Path file, HttpTransportFactory transport) {
        this.file = file;
        this.transport = transport;
    }

    /** Returns the account that is currently in the file. */
    synchronized ServiceAccountCredentials current() throws NonRetryableGcsException {
        ServiceAccountCredentials known = current;
        try (var in = Files.newInputStream(file)) {
            byte[] now = in.readNBytes(MAX_FILE_BYTES);
            if (known != null && Arrays.equals(now, content)) {
                return known;
            }
            ServiceAccountCredentials read = parse(now);
            content = now;
            current = read;
            return read;
        } catch (IOException | RuntimeException _) {
            if (known != null) {
                return known;
            }
            // Omit the cause: the parser's message may quote the file.
            throw new NonRetryableGcsException(
                    Kind.DENIED,
                    "service-account file " + file + " cannot be read, or is not the JSON key of a service account");
        }
    }

    @Override
    public String getAuthenticationType() {
        return "OAuth2";
    }

    @Override
    public Map<String, List<String>> getRequestMetadata(@Nullable URI uri) throws IOException {
        return current().getRequestMetadata(uri);
    }

    @Override
    public boolean hasRequestMetadata() {
        return true;
    }

    @Override
    public boolean hasRequestMetadataOnly() {
        return true;
    }

    @Override
    public void refresh() throws IOException {
        current().refresh();
    }

    /** Parses the key and disables its built-in retries, because {@link Retries} handles them. */
    private ServiceAccountCredentials parse(byte[] json) throws IOException {
        var account = ServiceAccountCredentials.fromStream(
                new ByteArrayInputStream(UserInput.decode(json).getBytes(StandardCharsets.UTF_8)), transport);
        return account.toBuilder()
                .setScopes(SCOPES)
                .setDefaultRetriesEnabled(false)
                .build();
    }
}
