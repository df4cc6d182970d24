package dev.rekindle.controller.restore.source;

import static java.util.Objects.requireNonNull;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.PointInTime;
import dev.rekindle.api.restore.ReplayReport;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.controller.destination.DestinationExposure;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotOrigin;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotReports;
import dev.rekindle.controller.restore.source.ForeignSnapshotReader.ForeignSnapshot;
import dev.rekindle.controller.restore.source.RevisionHistory.LostRevisions;
import dev.rekindle.controller.restore.source.SnapshotInspector.ChosenManifest;
import dev.rekindle.controller.restore.source.TicketIssuer.PinnedSnapshot;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.snapshot.AuthUser;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Chooses the snapshot of a restore and issues tickets for pods to read it. Read-only and thread-safe. */
public final class SnapshotSources {
    private static final Duration PROBE_TICKET_LIFETIME = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final Destinations destinations;
    private final SourceLookup lookup;
    private final ReplayLookup replays;
    private final TicketIssuer tickets;
    private final SnapshotUsers users = new SnapshotUsers();
    private final ForeignSnapshotReader metadataReader = new ForeignSnapshotReader();

    /** The caller owns the client. */
    public SnapshotSources(KubernetesClient client, Destinations destinations) {
        this.client = client;
        this.destinations = destinations;
        this.lookup = new SourceLookup(client, destinations);
        this.replays = new ReplayLookup(client, destinations);
        this.tickets = new TicketIssuer(client);
    }

    /**
     * Chooses the object version to restore. The caller must pin the result, because the latest backup changes.
     *
     * @param running the state of the etcd to be replaced; empty if it does not respond
     * @throws ProblemException if the source cannot be restored
     */
    public ChosenSnapshot choose(EtcdRestore restore, Optional<EtcdState> running) throws ProblemException {
        try {
            EtcdRestoreStatus status = restore.getStatus();
            return status != null && status.replay() != null && status.snapshot() != null
                    ? built(restore, status, running)
                    : stored(restore, running);
        } catch (IOException e) {
            throw Problems.of(e, Reason.OBJECT_NOT_FOUND);
        }
    }

    /**
     * An inspected object.
     *
     * @param metadata the metadata from its own pages, if it has no manifest
     */
    private record InspectedSource(
            SnapshotInspector.InspectedObject inspected,
            Optional<ForeignSnapshot> metadata,
            DestinationExposure exposure) {}

    private InspectedSource inspect(RequestedObject requested, String namespace) throws ProblemException {
        try (OpenDestination open = destinations.open(requested.destination(), namespace);
                var _ = destinations.acquirePermit(open)) {
            SnapshotInspector.InspectedObject inspected = new SnapshotInspector(open, requested).inspect();
            TicketIssuer.remoteTicket(open, inspected.object().key(), inspected.version(), PROBE_TICKET_LIFETIME);
            return new InspectedSource(
                    inspected,
                    inspected.manifest().isPresent()
                            ? Optional.empty()
                            : metadataReader.read(open, inspected, requested.consent()),
                    open.exposure());
        } catch (ProblemException | IOException e) {
            throw withCopies(requested, Problems.of(e, Reason.OBJECT_NOT_FOUND));
        }
    }

    /**
     * Looks up an etcd user in the chosen object version.
     *
     * @throws ProblemException if the object is unreadable or corrupt
     */
    public SnapshotUser user(EtcdRestore restore, ChosenSnapshot chosen, String name) throws ProblemException {
        Optional<SnapshotUser> known = users.cached(chosen.object(), name);
        if (known.isPresent()) {
            return known.get();
        }
        try (OpenDestination open = destinations.open(
                        chosen.object().destination(), restore.getMetadata().getNamespace());
                var _ = destinations.acquirePermit(open)) {
            Optional<Manifest> manifest = new ChosenManifest(open, chosen.object(), chosen.snapshot()).read();
            return users.find(restore, open, chosen.object(), manifest, name);
        } catch (IOException e) {
            ProblemException problem = Problems.of(e, Reason.OBJECT_NOT_FOUND);
            throw new ProblemException(
                    problem.reason(),
                    "object " + chosen.object().key() + " of destination "
                            + chosen.object().destination() + ": " + problem.userMessage(),
                    e);
        }
    }

    private static ProblemException withCopies(RequestedObject requested, ProblemException problem) {
        return requested
                .copies()
                .map(copies -> new ProblemException(problem.reason(), problem.userMessage() + "; " + copies, problem))
                .orElse(problem);
    }

    /**
     * Issues a ticket for the snapshot that is pinned in a restore's status. The ticket contains secrets.
     *
     * @param restore with {@code status.object}, {@code status.snapshot}, {@code status.token} and {@code
     *     status.aftermath.revisionBump}
     * @param lifetime how long the object may be read; a store may grant less
     * @throws ProblemException if the object has changed or is unreadable
     */
    public IssuedTicket ticket(EtcdRestore restore, Duration lifetime) throws ProblemException {
        PinnedSnapshot pinned = PinnedSnapshot.of(restore);
        try (OpenDestination open = destinations.open(
                        pinned.object().destination(), restore.getMetadata().getNamespace());
                var _ = destinations.acquirePermit(open)) {
            return tickets.issue(restore, pinned, open, lifetime);
        } catch (IOException e) {
            throw Problems.of(e, Reason.OBJECT_NOT_FOUND);
        }
    }

    /** Where a backup is stored. */
    public record Location(String destination, String key) {}

    /** Returns the backup that {@link #choose} inspects, even if it rejects it. */
    public Optional<Location> locate(EtcdRestore restore) {
        try {
            RequestedObject base =
                    select(restore, Optional.empty(), new ArrayList<>()).base();
            return Optional.of(new Location(base.destination(), base.key()));
        } catch (ProblemException | IOException _) {
            return Optional.empty();
        }
    }

    private ReplayLookup.Selection select(EtcdRestore restore, Optional<EtcdState> running, List<String> warnings)
            throws ProblemException, IOException {
        PointInTime point = restore.getSpec().source().pointInTime();
        return point == null
                ? replays.after(restore, lookup.find(restore, warnings))
                : replays.find(restore, point, running);
    }

    private ChosenSnapshot stored(EtcdRestore restore, Optional<EtcdState> running)
            throws ProblemException, IOException {
        var warnings = new ArrayList<String>();
        ReplayLookup.Selection selection = select(restore, running, warnings);
        RequestedObject requested = selection.base();
        InspectedSource found = inspect(requested, restore.getMetadata().getNamespace());
        Optional<Manifest> manifest = found.inspected().manifest();
        SnapshotReport base = manifest.map(SnapshotReports::of)
                .orElseGet(() -> SnapshotReports.of(found.inspected().object(), requested.sha256(), found.metadata()));
        warnings.addAll(selection.warnings());
        replays.describeNewerChanges(restore, requested).ifPresent(warnings::add);
        warnings.addAll(warnings(restore, requested, found, base));
        // The name of etcd-druid's snapshot can understate its revision.
        Optional<ReplayReport> replay =
                selection.replay().filter(report -> requireNonNull(report.revision()) >= base.revision());
        SnapshotReport snapshot = replay.map(ReplayReport::revision)
                .map(revision -> SnapshotReports.at(base, revision))
                .orElse(base);
        return chosen(restore, found.inspected().report(requested), snapshot, manifest, replay, warnings, running);
    }

    /** Returns the snapshot that the restore's Job has stored. */
    private ChosenSnapshot built(EtcdRestore restore, EtcdRestoreStatus status, Optional<EtcdState> running)
            throws ProblemException, IOException {
        StoredObjectReport object = requireNonNull(status.object());
        SnapshotReport snapshot = requireNonNull(status.snapshot());
        try (OpenDestination open = destinations.open(
                        object.destination(), restore.getMetadata().getNamespace());
                var _ = destinations.acquirePermit(open)) {
            // The origin of etcd-druid's snapshots stays unknown.
            Optional<Manifest> origin = new ChosenManifest(open, object, snapshot)
                    .read()
                    .filter(_ -> restore.getSpec().source().pointInTime() != null);
            return chosen(
                    restore,
                    object,
                    snapshot,
                    origin,
                    Optional.ofNullable(status.replay()),
                    requireNonNull(status.preflight()).warnings(),
                    running);
        }
    }

    private ChosenSnapshot chosen(
            EtcdRestore restore,
            StoredObjectReport object,
            SnapshotReport snapshot,
            Optional<Manifest> manifest,
            Optional<ReplayReport> replay,
            List<String> warnings,
            Optional<EtcdState> running)
            throws ProblemException {
        Optional<SnapshotOrigin> origin = manifest.map(SnapshotReports::origin);
        Optional<EtcdState> taken = origin.map(from -> new EtcdState(from.clusterId(), EtcdState.revisionOf(snapshot)));
        RevisionHistory history = RevisionHistory.read(client, restore, running);
        LongStream recorded = replay.map(ReplayReport::highestRevision).stream()
                .mapToLong(revision -> Math.min(revision, RevisionHistory.MAX_UNVERIFIED_REVISION));
        OptionalLong seen = LongStream.concat(history.highest(origin, taken).stream(), recorded)
                .max();
        return new ChosenSnapshot(
                object,
                snapshot,
                origin,
                replay.map(ReplayReport::time)
                        .or(() -> manifest.map(known -> known.time().started())),
                RevisionHistory.bump(restore.getSpec().revisionBump(), snapshot.revision(), seen),
                seen,
                running,
                taken.map(new LostRevisions(history)::since).orElseGet(OptionalLong::empty),
                warnings,
                replay);
    }

    /**
     * Checks for a backup of an earlier namespace. A restore by key is exempt: its author may read the whole
     * destination.
     */
    private Optional<String> checkInheritance(EtcdRestore restore, InspectedSource found) throws ProblemException {
        RestoreSource source = restore.getSpec().source();
        Optional<Manifest> manifest = found.inspected().manifest();
        if (source.object() != null || manifest.isEmpty()) {
            return Optional.empty();
        }
        Namespace owner = client.namespaces()
                .withName(Optional.ofNullable(source.latest())
                        .map(RestoreSource.Latest::namespace)
                        .or(() -> Optional.ofNullable(source.pointInTime()).map(PointInTime::namespace))
                        .orElse(restore.getMetadata().getNamespace()))
                .get();
        return owner == null ? Optional.empty() : found.exposure().checkInheritance(manifest.get(), owner);
    }

    private List<String> warnings(
            EtcdRestore restore, RequestedObject requested, InspectedSource found, SnapshotReport snapshot)
            throws ProblemException {
        var warnings = new ArrayList<String>();
        checkInheritance(restore, found).ifPresent(warnings::add);
        found.exposure().customerKeyWarning().ifPresent(warnings::add);
        if (found.inspected().manifest().isEmpty()) {
            warnings.add("the object has no manifest, so these are unknown: its origin, its time"
                    + (found.metadata().isPresent()
                            ? " and"
                            : ", its revision, its versions, whether it requires a login, and")
                    + " its key hash"
                    + (requested.sha256().isPresent() ? "; its SHA-256 is compared with the one in the spec" : ""));
            warnings.add(
                    "restore-localize verifies the snapshot itself (etcd's trailing digest, every page, the key order), and its results are then compared with the restored members");
        }
        if (found.inspected().entry().isWithoutQuorum()) {
            warnings.add("the backup was saved without a quorum, so other members may have had newer data");
        }
        if (found.inspected().entry().rewritten()) {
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
}
