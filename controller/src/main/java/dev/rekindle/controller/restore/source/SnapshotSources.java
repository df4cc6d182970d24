package dev.rekindle.controller.restore.source;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.ReplayReport;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.restore.RevisionBump;
import dev.rekindle.controller.destination.DestinationExposure;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotReports;
import dev.rekindle.controller.restore.source.ForeignSnapshotReader.ForeignSnapshot;
import dev.rekindle.controller.restore.source.RevisionHistory.LostRevisions;
import dev.rekindle.controller.restore.source.SnapshotInspector.ChosenManifest;
import dev.rekindle.controller.restore.source.TicketIssuer.PinnedSnapshot;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.Salvaged;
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
        this.replays = new ReplayLookup(client, destinations, lookup);
        this.tickets = new TicketIssuer(client);
    }

    /**
     * Chooses the object version to restore. The caller must pin the result, because the latest backup changes.
     *
     * @param running the state of the etcd to be replaced; empty if it does not respond
     * @throws ProblemException if the source cannot be restored
     */
    public ChosenSnapshot choose(EtcdRestore restore, Optional<EtcdState> running) throws ProblemException {
        SourceRequest request = SourceRequest.of(restore);
        boolean isBuilt = request.replay() != null && request.snapshot() != null;
        ChosenSnapshot found = isBuilt
                ? built(request, requireNonNull(restore.getStatus().preflight()).warnings())
                : find(request, running);
        RevisionBump bump = restore.getSpec().revisionBump();
        var warnings = new ArrayList<>(found.warnings());
        if (!isBuilt && bump.mode() == RevisionBump.Mode.NONE) {
            warnings.add("the revision is not raised; restart every client that watches");
        }
        Optional<EtcdState> taken =
                found.origin().map(from -> new EtcdState(from.clusterId(), EtcdState.revisionOf(found.snapshot())));
        RevisionHistory history = RevisionHistory.read(client, restore, running);
        OptionalLong seen = LongStream.concat(
                        history.highest(found.origin(), taken).stream(), found.lastSeenRevision().stream())
                .max();
        return new ChosenSnapshot(
                found.object(),
                found.snapshot(),
                found.origin(),
                found.takenAt(),
                RevisionHistory.bump(bump, found.snapshot().revision(), seen),
                seen,
                running,
                taken.map(new LostRevisions(history)::since).orElseGet(OptionalLong::empty),
                warnings,
                found.replay());
    }

    /** Chooses like {@link #choose}, but without the revision bump and the losses, which concern only a replaced etcd. */
    public ChosenSnapshot find(SourceRequest request, Optional<EtcdState> running) throws ProblemException {
        try {
            return stored(request, running);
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
        Long bump = Optional.ofNullable(restore.getStatus())
                .map(EtcdRestoreStatus::aftermath)
                .map(AftermathReport::revisionBump)
                .orElse(null);
        return ticket(
                SourceRequest.of(restore),
                PinnedSnapshot.require(bump, "status.aftermath.revisionBump"),
                restore.getSpec().existingData(),
                lifetime);
    }

    /** Issues a ticket for the snapshot that a request has pinned. */
    public IssuedTicket ticket(SourceRequest request, long bump, ExistingData existingData, Duration lifetime)
            throws ProblemException {
        PinnedSnapshot pinned = PinnedSnapshot.of(request, bump, existingData);
        try (OpenDestination open = destinations.open(pinned.object().destination(), request.namespace());
                var _ = destinations.acquirePermit(open)) {
            return tickets.issue(request, pinned, open, lifetime);
        } catch (IOException e) {
            throw Problems.of(e, Reason.OBJECT_NOT_FOUND);
        }
    }

    /** Where a backup is stored. */
    public record Location(String destination, String key) {}

    /** Returns the backup that {@link #choose} inspects, even if it rejects it. */
    public Optional<Location> locate(SourceRequest request) {
        try {
            RequestedObject base = select(request, Optional.empty()).base();
            return Optional.of(new Location(base.destination(), base.key()));
        } catch (ProblemException | IOException _) {
            return Optional.empty();
        }
    }

    private FoundSource select(SourceRequest request, Optional<EtcdState> running)
            throws ProblemException, IOException {
        RestoreSource source = request.source();
        if (source.pointInTime() != null) {
            return replays.find(request, source.pointInTime(), running);
        }
        return source.latest() != null
                ? lookup.latest(request, source.latest())
                : replays.after(request, lookup.named(request));
    }

    private ChosenSnapshot stored(SourceRequest request, Optional<EtcdState> running)
            throws ProblemException, IOException {
        FoundSource selection = select(request, running);
        RequestedObject requested = selection.base();
        InspectedSource found = inspect(requested, request.namespace());
        Optional<Manifest> manifest = found.inspected().manifest();
        SnapshotReport base = manifest.map(SnapshotReports::of)
                .orElseGet(() -> SnapshotReports.of(found.inspected().object(), requested.sha256(), found.metadata()));
        var warnings = new ArrayList<>(selection.warnings());
        warnings.addAll(warnings(request, requested, found, base));
        // The name of etcd-druid's snapshot can understate its revision.
        Optional<ReplayReport> replay =
                selection.replay().filter(report -> requireNonNull(report.revision()) >= base.revision());
        SnapshotReport snapshot = replay.map(ReplayReport::revision)
                .map(revision -> SnapshotReports.at(base, revision))
                .orElse(base);
        return chosen(
                found.inspected().report(requested), snapshot, manifest, replay, selection.highestRevision(), warnings);
    }

    /** Returns the snapshot that the restore's Job has stored. */
    private ChosenSnapshot built(SourceRequest request, List<String> warnings) throws ProblemException {
        StoredObjectReport object = requireNonNull(request.object());
        SnapshotReport snapshot = requireNonNull(request.snapshot());
        ReplayReport replay = requireNonNull(request.replay());
        try (OpenDestination open = destinations.open(object.destination(), request.namespace());
                var _ = destinations.acquirePermit(open)) {
            // The origin of etcd-druid's snapshots stays unknown.
            Optional<Manifest> origin = new ChosenManifest(open, object, snapshot)
                    .read()
                    .filter(_ -> request.source().pointInTime() != null);
            return chosen(
                    object,
                    snapshot,
                    origin,
                    Optional.of(replay),
                    requireNonNullElse(replay.highestRevision(), 0L),
                    warnings);
        } catch (IOException e) {
            throw Problems.of(e, Reason.OBJECT_NOT_FOUND);
        }
    }

    private static ChosenSnapshot chosen(
            StoredObjectReport object,
            SnapshotReport snapshot,
            Optional<Manifest> manifest,
            Optional<ReplayReport> replay,
            long highestRevision,
            List<String> warnings) {
        return new ChosenSnapshot(
                object,
                snapshot,
                manifest.map(SnapshotReports::origin),
                replay.map(ReplayReport::time)
                        .or(() -> manifest.map(known -> known.time().started())),
                0,
                highestRevision > 0
                        ? OptionalLong.of(Math.min(highestRevision, RevisionHistory.MAX_UNVERIFIED_REVISION))
                        : OptionalLong.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                warnings,
                replay);
    }

    /**
     * Checks for a backup of an earlier namespace. A restore by key is exempt: its author may read the whole
     * destination.
     */
    private Optional<String> checkInheritance(SourceRequest request, InspectedSource found) throws ProblemException {
        RestoreSource source = request.source();
        Optional<Manifest> manifest = found.inspected().manifest();
        if (source.object() != null || manifest.isEmpty()) {
            return Optional.empty();
        }
        Namespace owner =
                client.namespaces().withName(request.sourceNamespace()).get();
        return owner == null ? Optional.empty() : found.exposure().checkInheritance(manifest.get(), owner);
    }

    private List<String> warnings(
            SourceRequest request, RequestedObject requested, InspectedSource found, SnapshotReport snapshot)
            throws ProblemException {
        var warnings = new ArrayList<String>();
        checkInheritance(request, found).ifPresent(warnings::add);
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
        found.inspected().entry().salvage().flatMap(Salvaged::warning).ifPresent(warnings::add);
        if (found.inspected().entry().rewritten()) {
            warnings.add(
                    "the object was overwritten after its manifest was written; it is rejected if it does not match the manifest");
        }
        if (!snapshot.alarms().isEmpty()) {
            warnings.add("alarms were raised when the backup was taken: " + String.join(", ", snapshot.alarms())
                    + "; the restored etcd starts without them");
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
