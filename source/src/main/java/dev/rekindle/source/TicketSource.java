package dev.rekindle.source;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.ticket.TicketContent;
import dev.rekindle.localize.Ticket;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.source.HttpSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.TicketRenewalSource;
import dev.rekindle.localize.source.TlsPreloader;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ReadTicket;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.encoding.TicketValues;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Reads a stored backup for a restore, using parallel range requests and a ticket for one object version. */
public final class TicketSource {
    private static final Duration TICKET_LIFETIME = Duration.ofHours(1);
    private static final Duration RENEWAL = Duration.ofSeconds(10);

    private TicketSource() {}

    /** Creates a source for the stored bytes, without decoding. */
    public static SnapshotSource stored(ObjectStore store, StoredObject object, StoreUrl url, Caller caller)
            throws IOException {
        return source(store, object, url, new TicketContent(), caller);
    }

    /** Takes the way of the init container's ticket, so that both restores connect alike. It outlives the open store. */
    static SnapshotSource source(
            ObjectStore store, StoredObject object, StoreUrl url, TicketContent encoding, Caller caller)
            throws IOException {
        ReadTicket ticket = store.ticket(object.key(), object.version(), TICKET_LIFETIME);
        if (ticket.trust().isPresent()) {
            TlsPreloader.deferPublicCas();
        }
        TicketContent values = TicketValues.of(ticket).putAll(encoding);
        String location = store.location();
        return Ticket.sourceOf(values, new TicketRenewalSource(() -> renewed(url, location, object, caller), RENEWAL));
    }

    /** Reopens the store for a new ticket, which also refreshes the credentials. */
    private static Optional<HttpSource> renewed(StoreUrl url, String location, StoredObject object, Caller caller) {
        var directory = new StoreUrl(
                url.scheme(), url.bucket(), StoreUrl.parse(location).path(), url.parameters());
        try (ObjectStore store = directory.openDirectory(caller.environment())) {
            ReadTicket ticket = store.ticket(object.key(), object.version(), TICKET_LIFETIME);
            return Optional.of(HttpSource.of(ticket.url(), ticket.headers()));
        } catch (ObjectStoreException _) {
            return Optional.empty(); // the download reports the store's refusal
        }
    }

    /**
     * Extracts the values that a restore checks from a manifest.
     *
     * @throws CommandFailedException if the manifest's HashKV revision differs from its snapshot revision
     */
    public static Expectations expectations(Manifest manifest) throws CommandFailedException {
        Manifest.Content content = manifest.snapshot();

        if (!content.isHashConsistent()) {
            throw new ErrorReport(
                            ExitCode.SNAPSHOT,
                            "BackupNotVerified",
                            "the manifest of " + manifest.object().key() + " contradicts itself",
                            "revision " + content.revision() + " in its HashKV as well",
                            "revision " + content.hashedRevision(),
                            "the manifest was modified; restore from another backup and find out who changed it")
                    .asException();
        }
        return Ticket.expectationsOf(TicketValues.expectations(manifest));
    }
}
