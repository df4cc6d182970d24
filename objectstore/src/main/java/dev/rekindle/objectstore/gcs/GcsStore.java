package dev.rekindle.objectstore.gcs;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.ReadTicket;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.gcs.GcsObjects.ObjectWithAttempt;
import dev.rekindle.objectstore.net.EndpointUrl;
import dev.rekindle.objectstore.net.NameResolution;
import dev.rekindle.objectstore.net.TrustedCas;
import java.io.ByteArrayInputStream;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * A Google Cloud Storage bucket, or a prefix in one.
 *
 * <p>A version is a generation. An upload buffers one chunk of at most 8 MiB and is create-only ({@code
 * ifGenerationMatch=0}). The store verifies the CRC32C of the whole object before publishing, and the client verifies
 * it afterwards.
 */
public final class GcsStore implements ObjectStore {
    private final GcsClient client;
    private final GcsObjects objects;
    private final GcsTickets tickets;
    private final InstantSource clock;

    private GcsStore(GcsClient client, InstantSource clock) {
        this.client = client;
        this.objects = new GcsObjects(client);
        this.tickets = new GcsTickets(client, clock);
        this.clock = clock;
    }

    /**
     * Opens a bucket without sending it a request. Fails with {@code DENIED} if there are no default credentials or the
     * CA file cannot be read.
     */
    public static GcsStore open(GcsOptions options) throws ObjectStoreException {
        return open(options, NameResolution.SYSTEM, InstantSource.system());
    }

    /** Opens a bucket with a custom resolver and clock. */
    static GcsStore open(GcsOptions options, NameResolution names, InstantSource clock) throws ObjectStoreException {
        GcsConnection connection = options.connection();
        GcsOptions usable = options.withAccess(
                options.credentials(), connection.withEndpoint(EndpointUrl.reachable(connection.endpoint(), names)));
        return new GcsStore(GcsClient.open(usable, names), clock);
    }

    @Override
    public String location() {
        return client.options().location();
    }

    @Override
    public Upload create(ObjectKey key, Metadata metadata, long expectedBytes) throws ObjectStoreException {
        return GcsUpload.start(client, objects, key, metadata, expectedBytes);
    }

    @Override
    public Optional<StoredObject> head(ObjectKey key) throws ObjectStoreException {
        return objects.find(key).map(ObjectWithAttempt::object);
    }

    @Override
    public ReadableByteChannel read(ObjectKey key, ObjectVersion version, ByteRange range) throws ObjectStoreException {
        try {
            return GcsRange.open(client, key, objects.generation(key, version), range);
        } catch (ObjectStoreException e) {
            return switch (e.kind()) {
                case NOT_FOUND -> throw objects.absent(key, version);
                case INVALID_RANGE -> readAtEnd(key, version, range);
                case ALREADY_EXISTS,
                        CHANGED,
                        DENIED,
                        NO_SPACE,
                        UNAVAILABLE,
                        UNSUPPORTED,
                        INTERRUPTED,
                        OUTCOME_UNKNOWN -> throw e;
            };
        }
    }

    @Override
    public ObjectPage list(ObjectPrefix prefix) throws ObjectStoreException {
        return objects.list(prefix, Optional.empty());
    }

    @Override
    public ObjectPage list(ObjectPrefix prefix, PageToken token) throws ObjectStoreException {
        return objects.list(prefix, Optional.of(token));
    }

    @Override
    public void delete(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        objects.delete(key, version);
    }

    @Override
    public ReadTicket ticket(ObjectKey key, ObjectVersion version, Duration life) throws ObjectStoreException {
        GcsConnection connection = client.options().connection();
        return tickets.issue(key, objects.generation(key, version), life)
                .via(connection.proxyUrl(), TrustedCas.forTicket(connection.trustedCas()));
    }

    @Override
    public StoreProbe probe(ObjectPrefix prefix) throws ObjectStoreException {
        return new GcsProbe(this, client, prefix, clock).run();
    }

    /** {@inheritDoc} Deletes nothing: unfinished sessions are invisible and expire after a week. */
    @Override
    public int sweep(ObjectPrefix prefix, Duration age) {
        return 0;
    }

    @Override
    public void close() {
        client.close();
    }

    /** Handles a rejected range. GCS rejects one that starts exactly at the end, which is a valid empty read here. */
    private ReadableByteChannel readAtEnd(ObjectKey key, ObjectVersion version, ByteRange range)
            throws ObjectStoreException {
        StoredObject object = objects.find(key)
                .map(ObjectWithAttempt::object)
                .filter(found -> found.version().equals(version))
                .orElseThrow(() -> GcsErrors.notFound(client.location(key)));
        String bytes = client.location(key) + " has " + object.size() + " bytes, offset " + range.offset();
        if (range.offset() > object.size()) {
            throw new ObjectStoreException(Kind.INVALID_RANGE, bytes + " is past the end");
        }
        if (range.offset() < object.size()) {
            throw new ObjectStoreException(
                    Kind.UNAVAILABLE, bytes + " is valid, but the store rejected the read; try again");
        }
        return Channels.newChannel(new ByteArrayInputStream(new byte[0]));
    }
}
