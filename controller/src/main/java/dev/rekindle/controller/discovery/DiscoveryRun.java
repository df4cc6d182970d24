package dev.rekindle.controller.discovery;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.Discovery;
import dev.rekindle.api.destination.DiscoveryReport;
import dev.rekindle.api.destination.DiscoveryReport.Note;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.backup.catalogue.BackupState;
import dev.rekindle.backup.catalogue.CatalogueEntry;
import dev.rekindle.backup.catalogue.CatalogueReader;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.discovery.Recreation.Backups;
import dev.rekindle.controller.kube.Pages;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Sentences;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.PageToken;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One scan of a destination. It lists the store page by page, and reads the manifests of each etcd's newest snapshots
 * that have no EtcdBackup. Not thread-safe.
 */
final class DiscoveryRun {
    private final KubernetesClient client;
    private final OpenDestination open;
    private final EtcdBackupDestination destination;
    private final Discovery wanted;
    private final InstantSource clock;
    private final Backups backups;
    private final Notes notes = new Notes();
    private final Namespaces namespaces;
    private final Newest newest;
    private long found;
    private long created;
    private long foreign;
    private boolean answered;
    private Optional<ObjectStoreException> refusal = Optional.empty();

    DiscoveryRun(
            KubernetesClient client,
            Destinations destinations,
            EtcdBackupDestination destination,
            OpenDestination open,
            InstantSource clock) {
        this.client = client;
        this.open = open;
        this.destination = destination;
        this.wanted = Objects.requireNonNull(destination.getSpec().discovery());
        this.clock = clock;
        this.backups = new Backups(client, clock);
        this.namespaces = new Namespaces(client, destinations, destination, notes);
        this.newest = new Newest(wanted.limit(), namespaces::admits, notes);
    }

    /**
     * Creates the missing EtcdBackups. Throws if the store or the API server is unavailable; the next scan finds what
     * this one created.
     */
    DiscoveryReport run() throws IOException {
        Instant begun = clock.instant();
        list();
        KnownBackups known = KnownBackups.of(
                open.name(), Pages.of(client.resources(EtcdBackup.class).inAnyNamespace()));
        var reader = new CatalogueReader(open.store(), open.verifier());
        List<ObjectKey> keys = Stream.concat(newest.keys(), known.unsettled().keySet().stream())
                .distinct()
                .toList();
        for (ObjectKey key : keys) {
            look(key, known, reader);
        }
        if (!answered && found == 0 && refusal.isPresent()) {
            // Every read failed, so the cause is the controller's access and not one object.
            throw refusal.get();
        }
        Instant ended = clock.instant();
        long strange = foreign + newest.foreign();
        return DiscoveryReportBuilder.builder()
                .observedGeneration(destination.getMetadata().getGeneration())
                .lastRunTime(ended.truncatedTo(ChronoUnit.SECONDS))
                .durationMilliseconds(Math.max(0, Duration.between(begun, ended).toMillis()))
                .listed(newest.listed())
                .found(found)
                .created(created)
                .foreign(strange)
                .elsewhere(newest.elsewhere())
                .notes(notes.all())
                .message(story(strange))
                .build();
    }

    private void list() throws ObjectStoreException {
        ObjectPage page = open.store().list(ObjectPrefix.ROOT);
        while (true) {
            page.objects().forEach(newest::add);
            page.unnameable().forEach(name -> newest.foreign(name, "the name is not a valid Rekindle object key"));
            Optional<PageToken> next = page.next();
            if (next.isEmpty()) {
                return;
            }
            page = open.store().list(ObjectPrefix.ROOT, next.get());
            if (page.next().equals(next)) {
                throw new ObjectStoreException(
                        Kind.UNAVAILABLE,
                        "the listing of " + open.store().location()
                                + " does not advance: the store returned the same page again");
            }
        }
    }

    private void look(ObjectKey key, KnownBackups known, CatalogueReader reader) throws IOException {
        if (known.hasKey(key.value())) {
            found++;
            forget(key, known);
            return;
        }
        switch (read(key, reader)) {
            case Read.Gone _ -> forget(key, known);
            case Read.Unfit(String why) -> leaveOut(key, why, known);
            case Read.Backup(var recreation, var entry) -> {
                if (known.hasWriter(recreation.namespace(), recreation.writer())) {
                    found++;
                    forget(key, known);
                } else {
                    make(recreation, entry, known);
                }
            }
        }
    }

    /** What is stored at a key. */
    private sealed interface Read {
        /** The object was deleted after the listing. */
        record Gone() implements Read {}

        /** No EtcdBackup can be created for the object. */
        record Unfit(String why) implements Read {}

        record Backup(Recreation recreation, CatalogueEntry entry) implements Read {}
    }

    /** Throws only if the whole store fails. A problem with this object is returned as a result. */
    private Read read(ObjectKey key, CatalogueReader reader) throws IOException {
        Optional<CatalogueEntry> there;
        try {
            there = reader.readOne(key);
            answered = true;
        } catch (IllegalArgumentException e) {
            return new Read.Unfit("no manifest key can be derived from its key: " + e.getMessage());
        } catch (ObjectStoreException e) {
            return switch (e.kind()) {
                case DENIED, UNSUPPORTED, NOT_FOUND, CHANGED, INVALID_RANGE -> {
                    refusal = Optional.of(e);
                    yield new Read.Unfit("cannot read it from the store: " + e.getMessage());
                }
                case UNAVAILABLE, INTERRUPTED, OUTCOME_UNKNOWN, ALREADY_EXISTS, NO_SPACE -> throw e;
            };
        }
        if (there.isEmpty()) {
            return new Read.Gone();
        }
        CatalogueEntry entry = there.get();
        if (!(entry.restorable() && entry.state() instanceof BackupState.Complete(var manifest))) {
            return new Read.Unfit(entry.explanation());
        }
        Optional<Namespace> owner = manifest.backup().namespace().flatMap(namespaces::get);
        Optional<String> warning;
        try {
            warning = owner.isEmpty() ? Optional.empty() : open.exposure().checkInheritance(manifest, owner.get());
        } catch (ProblemException e) {
            return new Read.Unfit(e.sentence());
        }
        var recreation = new Recreation(open.name(), key, manifest, warning);
        Instant stored = entry.object().orElseThrow().lastModified();
        return recreation
                .obstacle()
                .or(() -> recreation.obstacle(stored, clock.instant()))
                .<Read>map(Read.Unfit::new)
                .orElseGet(() -> new Read.Backup(recreation, entry));
    }

    private void make(Recreation recreation, CatalogueEntry entry, KnownBackups known) {
        switch (backups.make(recreation, entry)) {
            case Backups.Made.Created() -> {
                found++;
                created++;
            }
            case Backups.Made.There() -> found++;
            case Backups.Made.Refused(String why) -> leaveOut(recreation.key(), why, known);
        }
    }

    /** Deletes the key's EtcdBackup if its status was never written. */
    private void forget(ObjectKey key, KnownBackups known) {
        Optional.ofNullable(known.unsettled().get(key)).ifPresent(backups::remove);
    }

    private void leaveOut(ObjectKey key, String why, KnownBackups known) {
        forget(key, known);
        foreign++;
        notes.add(key.value(), why);
    }

    private String story(long strange) {
        return newest.listed() + (newest.listed() == 1 ? " snapshot" : " snapshots") + "; among the newest "
                + wanted.limit()
                + " per etcd: " + newest.bound() + found + " found, " + created + " created"
                + (strange == 0 ? "" : ", " + strange + " foreign")
                + (newest.elsewhere() == 0
                        ? ""
                        : ", " + newest.elsewhere() + " in namespaces that are missing or not permitted");
    }

    /** Collects why objects were skipped, up to the limit of the status. */
    static final class Notes {
        private final List<Note> notes = new ArrayList<>();

        void add(String where, String message) {
            if (notes.size() < DiscoveryReport.MOST_NOTES) {
                notes.add(new Note(Sentences.fitted(where), Sentences.fitted(message)));
            }
        }

        List<Note> all() {
            return List.copyOf(notes);
        }
    }

    /**
     * Decides in which namespaces backups may be recreated: they exist, may use the destination and have Rekindle enabled.
     * Caches each result.
     */
    static final class Namespaces {
        private static final String ENABLED = "rekindle.dev/restore";

        /** A shared store may have any number of top-level directories. */
        private static final int MOST = 1000;

        private final KubernetesClient client;
        private final Destinations destinations;
        private final EtcdBackupDestination destination;
        private final Notes notes;
        private final Map<String, Boolean> known = new HashMap<>();
        private final Map<String, Namespace> read = new HashMap<>();

        Namespaces(KubernetesClient client, Destinations destinations, EtcdBackupDestination destination, Notes notes) {
            this.client = client;
            this.destinations = destinations;
            this.destination = destination;
            this.notes = notes;
        }

        boolean admits(String name) {
            Boolean before = known.get(name);
            if (before != null) {
                return before;
            }
            if (known.size() >= MOST) {
                return false;
            }
            Optional<String> obstacle = obstacle(name);
            obstacle.ifPresent(why -> notes.add(name + "/", why));
            if (known.size() + 1 == MOST) {
                notes.add(
                        "/",
                        "there are backups of more than " + MOST + " namespaces; those after " + name + " are skipped");
            }
            known.put(name, obstacle.isEmpty());
            return obstacle.isEmpty();
        }

        /** Returns a namespace that {@link #admits} has read. */
        Optional<Namespace> get(String name) {
            return Optional.ofNullable(read.get(name));
        }

        private Optional<String> obstacle(String name) {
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
            return "enabled".equals(labels.get(ENABLED))
                    ? Optional.empty()
                    : Optional.of("namespace " + name + " is not enabled for Rekindle; run: kubectl label namespace "
                            + name + " " + ENABLED + "=enabled");
        }
    }
}
