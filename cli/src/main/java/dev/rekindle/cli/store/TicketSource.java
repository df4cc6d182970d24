package dev.rekindle.cli.store;

import dev.rekindle.backup.encoding.DataKey;
import dev.rekindle.backup.encoding.EncodingException;
import dev.rekindle.backup.encoding.TicketValues;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.cli.console.Console;
import dev.rekindle.localize.decode.DecodedSource;
import dev.rekindle.localize.decode.Encoding;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.localize.source.HttpSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.TicketRenewalSource;
import dev.rekindle.localize.source.TlsPreloader;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ReadTicket;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.text.UserInput;
import dev.rekindle.objectstore.url.StoreUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads a stored backup for a restore, using parallel range requests and a ticket for one object version. */
public final class TicketSource {
    private static final Duration TICKET_LIFETIME = Duration.ofHours(1);
    private static final Duration RENEWAL = Duration.ofSeconds(10);

    private TicketSource() {}

    /**
     * Creates a source that renews its ticket on expiry. The store may be closed while the source is in use.
     *
     * @param url the backup's URL, which may specify the store's CA
     * @param key the decryption key, or empty if the backup is not encrypted
     * @throws IOException if the store issues no ticket or the key is wrong
     */
    public static SnapshotSource of(BackupFinder.OpenBackup found, StoreUrl url, Optional<DataKey> key, Console console)
            throws IOException {
        StoredObject object = found.entry().object().orElseThrow();
        return decoded(stored(found.store(), object, url, console), found.manifest(), key);
    }

    /** Creates a source for the stored bytes, without decoding. */
    static SnapshotSource stored(ObjectStore store, StoredObject object, StoreUrl url, Console console)
            throws IOException {
        ReadTicket ticket = store.ticket(object.key(), object.version(), TICKET_LIFETIME);
        if ("file".equals(ticket.url().getScheme())) {
            return new FileSource(Path.of(ticket.url()));
        }
        var directory = new StoreUrl(
                url.scheme(), url.bucket(), StoreUrl.parse(store.location()).path(), url.parameters());
        HttpSource source = HttpSource.of(ticket.url(), ticket.headers())
                .renewedBy(new TicketRenewalSource(() -> renewed(directory, object, console), RENEWAL));
        Optional<Path> caFile = url.caFile(console.environment());
        if (caFile.isEmpty()) {
            return source;
        }
        TlsPreloader.deferPublicCas();
        return source.trusting(UserInput.decode(Files.readAllBytes(caFile.get())));
    }

    /** Reopens the store for a new ticket, which also refreshes the credentials. */
    private static Optional<HttpSource> renewed(StoreUrl directory, StoredObject object, Console console) {
        try (ObjectStore store = directory.openDirectory(console.environment())) {
            ReadTicket ticket = store.ticket(object.key(), object.version(), TICKET_LIFETIME);
            return Optional.of(HttpSource.of(ticket.url(), ticket.headers()));
        } catch (ObjectStoreException _) {
            return Optional.empty(); // the download reports the store's refusal
        }
    }

    private static SnapshotSource decoded(SnapshotSource stored, Manifest manifest, Optional<DataKey> key)
            throws EncodingException {
        if (manifest.encoding().isEmpty()) {
            return stored;
        }
        Map<String, String> ticket = TicketValues.of(manifest, key);
        Optional<Encoding.Encryption> encryption = key.map(present -> Encoding.Encryption.of(
                ticket.getOrDefault("data-key", ""), ticket.getOrDefault("associated-data", "")));
        return new DecodedSource(
                stored,
                new Encoding(
                        manifest.encoding().get().compression().isPresent()
                                ? Encoding.Compression.GZIP
                                : Encoding.Compression.NONE,
                        encryption,
                        OptionalLong.of(manifest.object().size()),
                        Optional.of(manifest.object().sha256()),
                        manifest.plain().size()));
    }
}
