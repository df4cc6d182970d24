package dev.rekindle.objectstore.remote;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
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
import dev.rekindle.objectstore.remote.SignedClient.Call;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The client of a {@link StoreServer}. */
public final class RemoteStore implements ObjectStore {
    private static final Duration MAX_TICKET_LIFETIME = Duration.ofDays(7);

    private final RemoteOptions options;
    private final InstantSource clock;
    private final SignedClient calls;

    private RemoteStore(RemoteOptions options, InstantSource clock) {
        this.options = options;
        this.clock = clock;
        this.calls = new SignedClient(options, clock);
    }

    /** Opens the store without connecting. */
    public static RemoteStore open(RemoteOptions options, InstantSource clock) {
        return new RemoteStore(options, clock);
    }

    @Override
    public String location() {
        return options.location();
    }

    @Override
    public Upload create(ObjectKey key, Metadata metadata, long expectedBytes) throws ObjectStoreException {
        Query query = key(key).with("type", metadata.contentType()).with("expected", String.valueOf(expectedBytes));
        for (Map.Entry<String, String> value : metadata.values().entrySet()) {
            query = query.with("meta-" + value.getKey(), value.getValue());
        }
        JsonMessages.UploadStarted started = calls.sendForJson(
                new Call("create " + key, "POST", "/uploads", query), JsonMessages.UploadStarted.class);
        return new RemoteUpload(calls, key, started.id());
    }

    @Override
    public Optional<StoredObject> head(ObjectKey key) throws ObjectStoreException {
        JsonMessages.Head head =
                calls.sendForJson(new Call("inspect " + key, "GET", "/head", key(key)), JsonMessages.Head.class);
        return Optional.ofNullable(head.object()).map(JsonMessages.Stored::object);
    }

    @Override
    public ReadableByteChannel read(ObjectKey key, ObjectVersion version, ByteRange range) throws ObjectStoreException {
        StoredObject object = requireVersion(key, version);
        if (range.offset() > object.size()) {
            throw new ObjectStoreException(
                    Kind.INVALID_RANGE,
                    key + " has " + object.size() + " bytes, offset " + range.offset() + " is past the end");
        }
        long end = range.length() > object.size() - range.offset() ? object.size() : range.offset() + range.length();
        return new RemoteRange(calls, object, range.offset(), end);
    }

    @Override
    public ObjectPage list(ObjectPrefix prefix) throws ObjectStoreException {
        return list(Query.of("prefix", prefix.value()));
    }

    @Override
    public ObjectPage list(ObjectPrefix prefix, PageToken token) throws ObjectStoreException {
        return list(Query.of("prefix", prefix.value()).with("token", token.value()));
    }

    private ObjectPage list(Query query) throws ObjectStoreException {
        return calls.sendForJson(new Call("list objects", "GET", "/list", query), JsonMessages.Page.class)
                .page();
    }

    /** {@inheritDoc} A retry after a lost response finds the object already deleted. */
    @Override
    public void delete(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        calls.sendForJson(
                new Call("delete " + key, "DELETE", "/object", key(key).with("version", version.value())),
                JsonMessages.Done.class);
    }

    @Override
    public ReadTicket ticket(ObjectKey key, ObjectVersion version, Duration life) throws ObjectStoreException {
        requireVersion(key, version);
        Duration granted = life.compareTo(MAX_TICKET_LIFETIME) < 0 ? life : MAX_TICKET_LIFETIME;
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        return new ReadTicket(
                        URI.create(calls.signed("GET", "/object", key(key).with("version", version.value()), granted)),
                        Map.of(),
                        Optional.of(now.plus(granted)))
                .via(
                        Optional.empty(),
                        Optional.of(new ReadTicket.Trust(options.certificate(), ReadTicket.PublicCas.REPLACED)));
    }

    @Override
    public StoreProbe probe(ObjectPrefix prefix) throws ObjectStoreException {
        HttpResponse<byte[]> response =
                calls.send(new Call("try", "POST", "/probe", Query.of("prefix", prefix.value())));
        Optional<Duration> skew = SignedClient.clock(response)
                .map(theirs -> Duration.between(clock.instant().truncatedTo(ChronoUnit.SECONDS), theirs));
        try {
            return new StoreProbe(
                    location(),
                    JsonMessages.read(response.body(), JsonMessages.Probe.class).findings(),
                    skew);
        } catch (IOException e) {
            throw new ObjectStoreException(Kind.UNAVAILABLE, location() + " returned an invalid response", e);
        }
    }

    @Override
    public int sweep(ObjectPrefix prefix, Duration age) throws ObjectStoreException {
        Query query = Query.of("prefix", prefix.value()).with("seconds", String.valueOf(age.toSeconds()));
        return calls.sendForJson(new Call("sweep", "POST", "/sweep", query), JsonMessages.Swept.class)
                .removed();
    }

    /**
     * The room in one directory.
     *
     * @param freeBytes as {@link ObjectStore#freeBytes} returns it
     * @param announcedBytes the expected size of the last upload that began there, even if it failed; 0 if unknown
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Room(@Nullable Long freeBytes, long announcedBytes) {}

    /** Asks the server for the room in a directory. */
    public Room room(ObjectPrefix directory) throws ObjectStoreException {
        return calls.sendForJson(
                new Call("measure the free space", "GET", "/room", Query.of("prefix", directory.value())), Room.class);
    }

    private StoredObject requireVersion(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        StoredObject object = head(key)
                .orElseThrow(
                        () -> new ObjectStoreException(Kind.NOT_FOUND, "no object at " + key + " in " + location()));
        if (!object.version().equals(version)) {
            throw new ObjectStoreException(
                    Kind.CHANGED, "the version of " + key + " in " + location() + " is not the requested one");
        }
        return object;
    }

    private static Query key(ObjectKey key) {
        return Query.of("key", key.value());
    }

    @Override
    public void close() {
        calls.close();
    }

    @Override
    public String toString() {
        return "RemoteStore[" + location() + "]";
    }
}
