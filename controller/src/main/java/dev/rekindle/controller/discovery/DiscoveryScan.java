package dev.rekindle.controller.discovery;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.Discovery;
import dev.rekindle.api.destination.DiscoveryReport;
import dev.rekindle.api.destination.DiscoveryReport.Note;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.backup.DiscoveryLabels;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.discovery.RecreatedBackup.EtcdBackupCreator;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.catalogue.Listing;
import dev.rekindle.repository.catalogue.SuspectMark;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One scan of a destination. It lists the store page by page, and reads the manifests of each etcd's newest snapshots
 * that have no EtcdBackup. Not thread-safe.
 */
final class DiscoveryScan {
    private static final int MAX_SUSPECTS = 10_000;

    private final Set<ObjectKey> suspects = new HashSet<>();
    private final KubernetesClient client;
    private final OpenDestination open;
    private final EtcdBackupDestination destination;
    private final Discovery settings;
    private final InstantSource clock;
    private final EtcdBackupCreator creator;
    private final SkipMessages notes = new SkipMessages();
    private final EligibleNamespaces namespaces;
    private final NewestSnapshots newest;
    private long found;
    private long created;
    private long foreign;
    private long unread;
    private boolean anyReadSucceeded;
    private Optional<ObjectStoreException> readError = Optional.empty();

    DiscoveryScan(
            KubernetesClient client,
            Destinations destinations,
            EtcdBackupDestination destination,
            OpenDestination open,
            InstantSource clock) {
        this.client = client;
        this.open = open;
        this.destination = destination;
        this.settings = Objects.requireNonNull(destination.getSpec().discovery());
        this.clock = clock;
        this.creator = new EtcdBackupCreator(client, clock);
        this.namespaces = new EligibleNamespaces(client, destinations, destination, notes);
        this.newest = new NewestSnapshots(settings.limit(), namespaces::isEligible, notes);
    }

    /**
     * Creates the missing EtcdBackups. Throws if the store or the API server is unavailable; the next scan finds what
     * this one created.
     */
    DiscoveryReport run() throws IOException {
        Instant started = clock.instant();
        list();
        KnownBackups known = KnownBackups.of(
                open.name(), PagedList.of(client.resources(EtcdBackup.class).inAnyNamespace()));
        var reader = new CatalogueReader(open.store(), open.verifier());
        List<ObjectKey> keys = Stream.concat(newest.keys(), known.awaitingStatus().keySet().stream())
                .distinct()
                .toList();
        for (ObjectKey key : keys) {
            inspect(key, known, reader);
        }
        if (!anyReadSucceeded && found == 0 && readError.isPresent()) {
            // Every read failed, so the cause is the controller's access and not one object.
            throw readError.get();
        }
        Instant ended = clock.instant();
        long foreignTotal = foreign + newest.foreign();
        return DiscoveryReportBuilder.builder()
                .observedGeneration(destination.getMetadata().getGeneration())
                .lastRunTime(ended.truncatedTo(ChronoUnit.SECONDS))
                .durationMilliseconds(
                        Math.max(0, Duration.between(started, ended).toMillis()))
                .listed(newest.listed())
                .found(found)
                .created(created)
                .foreign(foreignTotal + unread)
                .elsewhere(newest.elsewhere())
                .notes(notes.all())
                .message(summary(foreignTotal))
                .build();
    }

    private void list() throws ObjectStoreException {
        Listing.withoutLogs(open.store(), ObjectPrefix.ROOT, page -> {
            page.objects().forEach(newest::add);
            page.objects()
                    .forEach(object -> BackupKeys.markedBy(object.key())
                            .filter(_ -> suspects.size() < MAX_SUSPECTS)
                            .ifPresent(suspects::add));
            page.unnameable().forEach(name -> newest.foreign(name, "the name is not a valid Rekindle object key"));
        });
    }

    private void inspect(ObjectKey key, KnownBackups known, CatalogueReader reader) throws IOException {
        if (known.hasKey(key.value())) {
            found++;
            deleteIfAwaitingStatus(key, known);
            return;
        }
        switch (read(key, reader)) {
            case Read.Gone _ -> deleteIfAwaitingStatus(key, known);
            case Read.Unusable(String why) -> skip(key, why, known);
            case Read.Unread(String why) -> {
                unread++;
                notes.addUnread(key.value(), why);
            }
            case Read.Backup(var recreation, var entry) -> {
                if (known.hasWriter(recreation.namespace(), recreation.writer())) {
                    found++;
                    deleteIfAwaitingStatus(key, known);
                } else {
                    createBackup(recreation, entry, known);
                }
            }
        }
    }

    /** What is stored at a key. */
    private sealed interface Read {
        /** The object was deleted after the listing. */
        record Gone() implements Read {}

        /** No EtcdBackup can be created for the object. */
        record Unusable(String why) implements Read {}

        /** The store did not return it, so it may well be a backup. */
        record Unread(String why) implements Read {}

        record Backup(RecreatedBackup recreation, CatalogueEntry entry) implements Read {}
    }

    /** Throws only if the whole store fails. A problem with this object is returned as a result. */
    private Read read(ObjectKey key, CatalogueReader reader) throws IOException {
        Optional<CatalogueEntry> current;
        try {
            current = reader.readOne(key);
            anyReadSucceeded = true;
        } catch (IllegalArgumentException e) {
            return new Read.Unusable("no manifest key can be derived from its key: " + e.getMessage());
        } catch (ObjectStoreException e) {
            return switch (e.kind()) {
                case DENIED, UNSUPPORTED, NOT_FOUND, CHANGED, INVALID_RANGE -> {
                    readError = Optional.of(e);
                    yield new Read.Unread(String.valueOf(e.getMessage()));
                }
                case UNAVAILABLE, INTERRUPTED, OUTCOME_UNKNOWN, ALREADY_EXISTS, NO_SPACE -> throw e;
            };
        }
        if (current.isEmpty()) {
            return new Read.Gone();
        }
        CatalogueEntry entry = current.get();
        if (!(entry.restorable() && entry.state() instanceof BackupState.Complete(var manifest))) {
            return new Read.Unusable(entry.explanation());
        }
        Optional<Namespace> owner = manifest.backup().namespace().flatMap(namespaces::get);
        Optional<String> warning;
        try {
            warning = owner.isEmpty() ? Optional.empty() : open.exposure().checkInheritance(manifest, owner.get());
        } catch (ProblemException e) {
            return new Read.Unusable(e.userMessage());
        }
        var recreation = new RecreatedBackup(open.name(), key, manifest, warning);
        Instant stored = entry.object().orElseThrow().lastModified();
        Optional<String> skipReason = recreation.skipReason().or(() -> recreation.skipReason(stored, clock.instant()));
        if (skipReason.isPresent()) {
            return new Read.Unusable(skipReason.get());
        }
        return new Read.Backup(recreation, isSuspect(entry) ? entry.suspect(SuspectMark.REASON) : entry);
    }

    /** Marks are not signed, so they are checked if a store's writer must not decide which backup is the latest. */
    private boolean isSuspect(CatalogueEntry entry) throws IOException {
        try {
            return suspects.contains(entry.key())
                    && (!open.requiresSignatures()
                            || SuspectMark.check(open.store(), entry).isPresent());
        } catch (ObjectStoreException e) {
            if (e.kind() == ObjectStoreException.Kind.UNAVAILABLE
                    || e.kind() == ObjectStoreException.Kind.INTERRUPTED) {
                throw e;
            }
            return true; // a restore could not read it either
        }
    }

    private void createBackup(RecreatedBackup recreation, CatalogueEntry entry, KnownBackups known) {
        switch (creator.ensure(recreation, entry)) {
            case EtcdBackupCreator.Result.Created() -> {
                found++;
                created++;
            }
            case EtcdBackupCreator.Result.Existing() -> found++;
            case EtcdBackupCreator.Result.Rejected(String why) -> skip(recreation.key(), why, known);
        }
    }

    /** Deletes the key's EtcdBackup if its status was never written. */
    private void deleteIfAwaitingStatus(ObjectKey key, KnownBackups known) {
        Optional.ofNullable(known.awaitingStatus().get(key)).ifPresent(creator::remove);
    }

    private void skip(ObjectKey key, String why, KnownBackups known) {
        deleteIfAwaitingStatus(key, known);
        foreign++;
        notes.add(key.value(), why);
    }

    private String summary(long foreignTotal) {
        return newest.listed() + (newest.listed() == 1 ? " snapshot" : " snapshots") + "; among the newest "
                + settings.limit()
                + " per etcd: " + newest.describeLimits() + found + " found, " + created + " created"
                + (foreignTotal == 0 ? "" : ", " + foreignTotal + " foreign")
                + (unread == 0 ? "" : ", " + unread + " could not be read")
                + (newest.elsewhere() == 0
                        ? ""
                        : ", " + newest.elsewhere() + " in namespaces that are missing or not permitted");
    }

    /** Collects why objects were skipped, up to the limit of the status. */
    static final class SkipMessages {
        private final List<Note> notes = new ArrayList<>();
        private final Map<String, Note> unread = new LinkedHashMap<>();

        void add(String where, String message) {
            if (notes.size() < DiscoveryReport.MOST_NOTES) {
                notes.add(new Note(StatusText.truncate(where), StatusText.truncate(message)));
            }
        }

        /** Notes an object that could not be read. These notes come first, because a restore of the latest needs them. */
        void addUnread(String key, String why) {
            // Each etcd's objects are read newest first, so its first note is the one that matters.
            String directory = key.substring(0, key.lastIndexOf('/') + 1);
            if (unread.size() < DiscoveryReport.MOST_NOTES) {
                unread.putIfAbsent(
                        directory,
                        new Note(StatusText.truncate(key), StatusText.truncate(DiscoveryLabels.UNREAD_NOTE + why)));
            }
        }

        List<Note> all() {
            return Stream.concat(unread.values().stream(), notes.stream())
                    .limit(DiscoveryReport.MOST_NOTES)
                    .toList();
        }
    }

    /**
     * Decides in which namespaces backups may be recreated: they exist, may use the destination and have Rekindle enabled.
     * Caches each result.
     */
    static final class EligibleNamespaces {

        /** A shared store may have any number of top-level directories. */
        private static final int MAX_NAMESPACES = 1000;

        private final KubernetesClient client;
        private final Destinations destinations;
        private final EtcdBackupDestination destination;
        private final SkipMessages notes;
        private final Map<String, Boolean> known = new HashMap<>();
        private final Map<String, Namespace> read = new HashMap<>();

        EligibleNamespaces(
                KubernetesClient client,
                Destinations destinations,
                EtcdBackupDestination destination,
                SkipMessages notes) {
            this.client = client;
            this.destinations = destinations;
            this.destination = destination;
            this.notes = notes;
        }

        boolean isEligible(String name) {
            Boolean before = known.get(name);
            if (before != null) {
                return before;
            }
            if (known.size() >= MAX_NAMESPACES) {
                return false;
            }
            Optional<String> skipReason = skipReason(name);
            skipReason.ifPresent(why -> notes.add(name + "/", why));
            if (known.size() + 1 == MAX_NAMESPACES) {
                notes.add(
                        "/",
                        "there are backups of more than " + MAX_NAMESPACES + " namespaces; those after " + name
                                + " are skipped");
            }
            known.put(name, skipReason.isEmpty());
            return skipReason.isEmpty();
        }

        /** Returns a namespace that {@link #isEligible} has read. */
        Optional<Namespace> get(String name) {
            return Optional.ofNullable(read.get(name));
        }

        private Optional<String> skipReason(String name) {
            if (!name.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")) {
                return Optional.of("not a valid namespace name");
            }
            Namespace found = client.namespaces().withName(name).get();
            if (found == null) {
                return Optional.of("there is no namespace " + name + "; create it to get its backups back");
            }
            read.put(name, found);
            if (!destinations.permits(destination, name)) {
                return Optional.of("namespace " + name + " may not use this destination; allow it in spec.namespaces");
            }
            Map<String, String> labels =
                    Optional.ofNullable(found.getMetadata().getLabels()).orElse(Map.of());
            return "enabled".equals(labels.get(MetadataKeys.RESTORE_LABEL))
                    ? Optional.empty()
                    : Optional.of("namespace " + name + " is not enabled for Rekindle; run: kubectl label namespace "
                            + name + " " + MetadataKeys.RESTORE_LABEL + "=enabled");
        }
    }
}
