package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.controller.destination.DestinationExposure;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotOrigin;
import dev.rekindle.controller.restore.source.Inspection.ChosenManifest;
import dev.rekindle.controller.restore.source.Ticketing.Pinned;
import dev.rekindle.controller.restore.source.UnrecordedSnapshots.UnrecordedSnapshot;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.snapshot.AuthUser;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** Chooses the snapshot of a restore and issues tickets for pods to read it. Read-only and thread-safe. */
public final class SnapshotSources {
    private static final Duration TRIAL = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final Destinations destinations;
    private final SourceLookup lookup;
    private final Ticketing tickets;
    private final SnapshotUsers users = new SnapshotUsers();
    private final UnrecordedSnapshots unrecorded = new UnrecordedSnapshots();

    /** The caller owns the client. */
    public SnapshotSources(KubernetesClient client, Destinations destinations, Install install) {
        this.client = client;
        this.destinations = destinations;
        this.lookup = new SourceLookup(client, destinations);
        this.tickets = new Ticketing(client, install.namespace());
    }

    /**
     * Chooses the object version to restore. The caller must pin the result, because the latest backup changes.
     *
     * @param living the state of the etcd to be replaced; empty if it does not respond
     * @throws ProblemException if the source cannot be restored
     */
    public ChosenSnapshot choose(EtcdRestore restore, Optional<EtcdState> living) throws ProblemException {
        try {
            Wanted wanted = lookup.find(restore);
            return chosen(restore, wanted, inspect(wanted, restore.getMetadata().getNamespace()), living);
        } catch (IOException e) {
            throw Problems.of(e, Reason.OBJECT_NOT_FOUND);
        }
    }

    /**
     * An inspected object.
     *
     * @param read the metadata from its own pages, if it has no manifest
     */
    private record Found(Inspection.Sound sound, Optional<UnrecordedSnapshot> read, DestinationExposure exposure) {}

    private Found inspect(Wanted wanted, String namespace) throws ProblemException {
        try (OpenDestination open = destinations.open(wanted.destination(), namespace);
                var _ = destinations.enter(open)) {
            Inspection.Sound sound = new Inspection(open, wanted).inspect();
            Ticketing.tried(open, sound.object().key(), sound.version(), TRIAL);
            return new Found(
                    sound,
                    sound.manifest().isPresent() ? Optional.empty() : unrecorded.read(open, sound, wanted.consent()),
                    open.exposure());
        } catch (ProblemException | IOException e) {
            throw withCopies(wanted, Problems.of(e, Reason.OBJECT_NOT_FOUND));
        }
    }

    /**
     * Looks up an etcd user in the chosen object version.
     *
     * @throws ProblemException if the object is unreadable or corrupt
     */
    public SnapshotUser user(EtcdRestore restore, ChosenSnapshot chosen, String name) throws ProblemException {
        Optional<SnapshotUser> known = users.known(chosen.object(), name);
        if (known.isPresent()) {
            return known.get();
        }
        try (OpenDestination open = destinations.open(
                        chosen.object().destination(), restore.getMetadata().getNamespace());
                var _ = destinations.enter(open)) {
            Optional<Manifest> manifest = new ChosenManifest(open, chosen.object(), chosen.snapshot()).read();
            return users.find(restore, open, chosen.object(), manifest, name);
        } catch (IOException e) {
            ProblemException problem = Problems.of(e, Reason.OBJECT_NOT_FOUND);
            throw new ProblemException(
                    problem.reason(),
                    "object " + chosen.object().key() + " of destination "
                            + chosen.object().destination() + ": " + problem.sentence(),
                    e);
        }
    }

    private static ProblemException withCopies(Wanted wanted, ProblemException problem) {
        return wanted.copies()
                .map(copies -> new ProblemException(problem.reason(), problem.sentence() + "; " + copies, problem))
                .orElse(problem);
    }

    /**
     * Issues a ticket for the snapshot that is pinned in a restore's status. The ticket contains secrets.
     *
     * @param restore with {@code status.object}, {@code status.snapshot}, {@code status.token} and {@code
     *     status.aftermath.revisionBump}
     * @param life how long the object may be read; a store may grant less
     * @throws ProblemException if the object has changed or is unreadable
     */
    public IssuedTicket ticket(EtcdRestore restore, Duration life) throws ProblemException {
        Pinned pinned = Pinned.of(restore);
        try (OpenDestination open = destinations.open(
                        pinned.object().destination(), restore.getMetadata().getNamespace());
                var _ = destinations.enter(open)) {
            return tickets.issue(restore, pinned, open, life);
        } catch (IOException e) {
            throw Problems.of(e, Reason.OBJECT_NOT_FOUND);
        }
    }

    private ChosenSnapshot chosen(EtcdRestore restore, Wanted wanted, Found found, Optional<EtcdState> living)
            throws ProblemException {
        Inspection.Sound sound = found.sound();
        Optional<Manifest> manifest = sound.manifest();
        SnapshotReport snapshot = manifest.map(SnapshotFacts::of)
                .orElseGet(() -> SnapshotFacts.of(sound.object(), wanted.sha256(), found.read()));
        Optional<SnapshotOrigin> origin = manifest.map(SnapshotFacts::origin);
        Optional<EtcdState> taken = origin.map(from -> new EtcdState(from.clusterId(), EtcdState.revisionOf(snapshot)));
        RevisionHistory history = RevisionHistory.read(client, restore, living);
        OptionalLong seen = history.highest(origin, taken);
        return new ChosenSnapshot(
                sound.report(wanted),
                snapshot,
                origin,
                manifest.map(known -> known.time().started()),
                RevisionHistory.bump(restore.getSpec().revisionBump(), snapshot.revision(), seen),
                seen,
                living,
                taken.map(new LostRevisions(history)::since).orElseGet(OptionalLong::empty),
                warnings(restore, wanted, found, snapshot));
    }

    /**
     * Checks for a backup of an earlier namespace. A restore by key is exempt: its author may read the whole
     * destination.
     */
    private Optional<String> checkInheritance(EtcdRestore restore, Found found) throws ProblemException {
        RestoreSource source = restore.getSpec().source();
        Optional<Manifest> manifest = found.sound().manifest();
        if (source.object() != null || manifest.isEmpty()) {
            return Optional.empty();
        }
        Namespace owner = client.namespaces()
                .withName(Optional.ofNullable(source.latest())
                        .map(RestoreSource.Latest::namespace)
                        .orElse(restore.getMetadata().getNamespace()))
                .get();
        return owner == null ? Optional.empty() : found.exposure().checkInheritance(manifest.get(), owner);
    }

    private List<String> warnings(EtcdRestore restore, Wanted wanted, Found found, SnapshotReport snapshot)
            throws ProblemException {
        var warnings = new ArrayList<String>();
        checkInheritance(restore, found).ifPresent(warnings::add);
        found.exposure().customerKeyWarning().ifPresent(warnings::add);
        if (found.sound().manifest().isEmpty()) {
            warnings.add("the object has no manifest, so these are unknown: its origin, its time"
                    + (found.read().isPresent()
                            ? " and"
                            : ", its revision, its versions, whether it requires a login, and")
                    + " its key hash"
                    + (wanted.sha256().isPresent() ? "; its SHA-256 is compared with the one in the spec" : ""));
            warnings.add(
                    "restore-localize verifies the snapshot itself (etcd's trailing digest, every page, the key order), and its results are then compared with the restored members");
        }
        if (found.sound().entry().isOfSurvivor()) {
            warnings.add("the backup was saved without a quorum, so other members may have had newer data");
        }
        if (found.sound().entry().rewritten()) {
            warnings.add(
                    "the object was overwritten after its manifest was written; it is rejected if it does not match the manifest");
        }
        if (!snapshot.alarms().isEmpty()) {
            warnings.add("alarms were raised when the backup was taken: " + String.join(", ", snapshot.alarms())
                    + "; the restored etcd starts without them");
        }
        switch (restore.getSpec().revisionBump().mode()) {
            case NONE -> warnings.add("the revision is not raised; restart every client that watches");
            case AUTO, FIXED -> {}
        }
        return List.copyOf(warnings);
    }

    /** The result of looking up an etcd user in a snapshot. */
    public sealed interface SnapshotUser {

        /** The user exists. */
        record Known(AuthUser user) implements SnapshotUser {}

        /** The user does not exist. */
        record Missing() implements SnapshotUser {}

        /**
         * The lookup exceeded its time or memory limit.
         *
         * @param why a clause for the user
         */
        record Unread(String why) implements SnapshotUser {}
    }

    /**
     * A ticket for the pods of a restore.
     *
     * @param files contents by file name; they contain secrets
     * @param life how long the store accepts it from now, which may be less than requested
     */
    public record IssuedTicket(SortedMap<String, String> files, Duration life) {
        /** Returns a copy with additional files. */
        public IssuedTicket with(Map<String, String> more) {
            var all = new TreeMap<>(files);
            all.putAll(more);
            return new IssuedTicket(all, life);
        }

        @Override
        public String toString() {
            return "IssuedTicket" + files.keySet() + " for " + life;
        }
    }
}
