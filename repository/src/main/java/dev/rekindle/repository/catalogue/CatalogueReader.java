package dev.rekindle.repository.catalogue;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.ManifestReader.Reading;
import dev.rekindle.repository.manifest.ManifestVerifier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/** Builds a {@link Catalogue} by listing a prefix and reading every manifest. */
public final class CatalogueReader {
    private static final int IN_FLIGHT = 8;

    /** Leaves room for the store's prefix and for the names that are derived from a key. Our own keys have at most 650 bytes. */
    private static final int MAX_KEY_BYTES = 768;

    private final ObjectStore store;
    private final ManifestReader manifests;
    private final Optional<ManifestVerifier> verifier;

    private volatile Map<List<Object>, Reading> remembered = Map.of();

    /** Creates a reader that checks signatures if a verifier is given. */
    public CatalogueReader(ObjectStore store, Optional<ManifestVerifier> verifier) {
        this.store = store;
        this.verifier = verifier;
        this.manifests = new ManifestReader(store, verifier);
    }

    /**
     * Reads the catalogue, eight manifests at a time. Memory grows with the number of objects. Fails with {@link
     * ObjectStoreException} if the store cannot be listed or stops responding. An unreadable manifest only affects its
     * entry.
     */
    public Catalogue read(ObjectPrefix prefix) throws IOException {
        remembered = Map.of();
        return readChanges(prefix);
    }

    /** Like {@link #read}, but does not read the manifests again whose versions the last call has seen. */
    public Catalogue readChanges(ObjectPrefix prefix) throws IOException {
        List<String> unnameable = new ArrayList<>();
        Set<String> links = new TreeSet<>();
        NavigableMap<ObjectKey, StoredObject> objects = new TreeMap<>();
        Set<ObjectPrefix> logs = Listing.withoutLogs(store, prefix, page -> {
            // A store may list an object twice during a write, or wrongly list one outside the prefix.
            page.objects().stream()
                    .filter(object -> prefix.contains(object.key()) && !BackupKeys.isReport(object.key()))
                    .forEach(object -> {
                        if (isShort(object.key().value())) {
                            objects.put(object.key(), object);
                        } else {
                            unnameable.add(object.key().value());
                        }
                    });
            unnameable.addAll(page.unnameable());
            links.addAll(page.links());
        });
        logs.removeIf(directory -> !isShort(directory.value()));
        List<StoredObject> records = objects.values().stream()
                .filter(object -> BackupKeys.isHistoryRecord(object.key()))
                .toList();
        records.forEach(record -> objects.remove(record.key()));
        Set<ObjectKey> marked = objects.keySet().stream()
                .flatMap(key -> BackupKeys.markedBy(key).stream())
                .filter(objects::containsKey)
                .collect(Collectors.toSet());
        marked.forEach(key -> objects.remove(BackupKeys.suspectMarkOf(key)));
        var pins = new HashSet<ObjectKey>();
        for (ObjectPrefix directory : logs) {
            Listing.all(store, BackupKeys.pinsOf(directory)).forEach(pin -> pins.add(pin.key()));
        }
        Map<ObjectKey, StoredObject> signatures = signatures(objects);
        Map<ObjectKey, Reading> readings = readings(objects, signatures);
        remembered = readings.entrySet().stream()
                .filter(each -> each.getValue() instanceof Reading.Parsed)
                .collect(Collectors.toMap(
                        each -> List.of(
                                Objects.requireNonNull(objects.get(each.getKey())),
                                Optional.ofNullable(signatures.get(each.getKey()))),
                        Map.Entry::getValue));
        List<CatalogueEntry> entries = new ManifestMatcher(objects, signatures, readings).entries();
        return new Catalogue(
                store.location(),
                prefix,
                new LinkedParts(links)
                        .mark(entries).stream()
                                .map(entry -> marked.contains(entry.key()) ? entry.suspect(SuspectMark.REASON) : entry)
                                .map(entry -> !pins.isEmpty()
                                                && entry.verified()
                                                && pins.contains(BackupKeys.pinOf(entry.key()))
                                        ? entry.asLogBase()
                                        : entry)
                                .toList(),
                unnameable,
                List.copyOf(links),
                logs.stream()
                        .filter(directory -> !BackupKeys.isOfADrill(directory.key("any")))
                        .toList(),
                StoredHistory.read(store, records, verifier));
    }

    /**
     * Reads the entry of one object without listing. Returns empty if the object does not exist, and fails with {@link
     * ObjectStoreException} if it cannot be checked. Ignores a {@link SuspectMark}, so that a backup can be tried by name.
     */
    public Optional<CatalogueEntry> readOne(ObjectKey object) throws IOException {
        NavigableMap<ObjectKey, StoredObject> objects = new TreeMap<>();
        store.head(object).ifPresent(found -> objects.put(object, found));
        if (objects.isEmpty()) {
            return Optional.empty();
        }
        for (ObjectKey manifest : BackupKeys.manifestsOf(object)) {
            Optional<StoredObject> found = store.head(manifest);
            if (found.isPresent()) {
                objects.put(manifest, found.get());
                ObjectKey signature = BackupKeys.signatureOf(manifest);
                store.head(signature).ifPresent(signed -> objects.put(signature, signed));
            }
        }
        Map<ObjectKey, StoredObject> signatures = signatures(objects);
        Map<ObjectKey, Reading> readings = readings(objects, signatures);
        for (var reading : readings.entrySet()) {
            Optional<ObjectKey> files = reading.getValue() instanceof Reading.Parsed parsed
                    ? BackupKeys.filesOf(reading.getKey(), parsed.manifest())
                    : Optional.empty();
            if (files.isPresent()) {
                store.head(files.get()).ifPresent(found -> objects.put(found.key(), found));
            }
        }
        Optional<CatalogueEntry> result = new ManifestMatcher(objects, signatures, readings)
                .entries().stream()
                        .filter(entry -> entry.object().map(StoredObject::key).equals(Optional.of(object)))
                        .findFirst();
        Optional<ObjectStoreException> failure = result.flatMap(CatalogueEntry::checkFailure);
        if (failure.isPresent()) {
            throw failure.get();
        }
        return result;
    }

    private static boolean isShort(String key) {
        return key.getBytes(StandardCharsets.UTF_8).length <= MAX_KEY_BYTES;
    }

    /** Indexes signatures by manifest key. */
    private static Map<ObjectKey, StoredObject> signatures(NavigableMap<ObjectKey, StoredObject> objects) {
        var signatures = new HashMap<ObjectKey, StoredObject>();
        for (StoredObject object : objects.values()) {
            if (BackupKeys.isSignature(object.key())) {
                signatures.put(BackupKeys.manifestOf(object.key()), object);
            }
        }
        return signatures;
    }

    private Map<ObjectKey, Reading> readings(
            NavigableMap<ObjectKey, StoredObject> objects, Map<ObjectKey, StoredObject> signatures) throws IOException {
        var futures = new HashMap<ObjectKey, Future<Reading>>();
        try (ExecutorService threads = Executors.newFixedThreadPool(
                IN_FLIGHT, Thread.ofVirtual().name("manifest-", 0).factory())) {
            for (StoredObject object : objects.values()) {
                if (BackupKeys.isManifest(object.key())) {
                    Optional<StoredObject> signature = Optional.ofNullable(signatures.get(object.key()));
                    Reading known = remembered.get(List.of(object, signature));
                    futures.put(
                            object.key(),
                            known != null
                                    ? CompletableFuture.completedFuture(known)
                                    : threads.submit(() -> manifests.readEvenIfDenied(object, signature)));
                }
            }
            try {
                var readings = new HashMap<ObjectKey, Reading>();
                for (var future : futures.entrySet()) {
                    readings.put(future.getKey(), future.getValue().get());
                }
                return readings;
            } catch (ExecutionException e) {
                threads.shutdownNow();
                throw failure(e);
            } catch (InterruptedException e) {
                threads.shutdownNow();
                Thread.currentThread().interrupt();
                throw new ObjectStoreException(Kind.INTERRUPTED, "interrupted while reading manifests", e);
            }
        }
    }

    private static IOException failure(ExecutionException e) {
        return switch (e.getCause()) {
            case IOException io -> io;
            case RuntimeException bug -> throw bug;
            case Error bug -> throw bug;
            case null, default -> throw new IllegalStateException("a manifest could not be read", e.getCause());
        };
    }
}
