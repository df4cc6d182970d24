package dev.rekindle.controller.restore.source;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.SourceReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.HashCheck;
import dev.rekindle.api.restore.MissingIncrements;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.backup.DiscoveryLabels;
import dev.rekindle.controller.backup.SuspectBackups;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.lineage.KnownRestores;
import dev.rekindle.controller.restore.source.RequestedObject.Waivers;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.catalogue.SuspectMark;
import dev.rekindle.repository.history.AlternatingClusters;
import dev.rekindle.repository.history.BackupSummary;
import dev.rekindle.repository.history.RestoredClusters;
import dev.rekindle.repository.history.RevisionRegression;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves a restore source to a stored object, through a namespace's EtcdBackups or a destination's catalogue. */
final class SourceLookup {

    private static final String OTHER_NAMESPACE_HINT =
            "; for a backup of another namespace, use latest.namespace or source.object";

    private static final int MAX_NAMED_SUSPECTS = 3;
    private static final String OTHER_BACKUP_HINT = "name the backup, or set latest.before";
    private static final Comparator<EtcdBackup> NEWEST_FIRST = Comparator.comparing(SourceLookup::completion)
            .thenComparing(backup -> backup.getMetadata().getName())
            .reversed();

    private final KubernetesClient client;
    private final Destinations destinations;
    private final PendingDiscovery pending;

    SourceLookup(KubernetesClient client, Destinations destinations) {
        this.client = client;
        this.destinations = destinations;
        this.pending = new PendingDiscovery(client, destinations);
    }

    /** Adds a warning if it passes over a suspect backup. */
    RequestedObject find(EtcdRestore restore, List<String> warnings) throws ProblemException, IOException {
        RestoreSource source = restore.getSpec().source();
        String namespace = restore.getMetadata().getNamespace();
        if (source.backup() != null) {
            return backup(namespace, source.backup());
        }
        if (source.latest() != null) {
            return latest(source.latest(), namespace, restore.getSpec().target(), warnings);
        }
        AdmissionPolicies.requireAccessChecked(client, "source.object");
        RestoreSource.ObjectReference object = Optional.ofNullable(source.object())
                .orElseThrow(() -> new IllegalArgumentException("source must set backup, latest or object"));
        return new RequestedObject(
                object.destination().name(),
                object.key(),
                Optional.ofNullable(object.version()),
                Optional.ofNullable(object.sha256()),
                object.manifest(),
                Optional.empty(),
                Optional.empty(),
                new Waivers(
                        object.hashCheck() == HashCheck.SKIP,
                        object.missingIncrements() == MissingIncrements.ALLOW
                                || Boolean.TRUE.equals(object.replayIncrements())));
    }

    /** Admission has checked that the author of the restore may read the backups of {@code latest.namespace}. */
    private RequestedObject latest(
            RestoreSource.Latest latest, String ownNamespace, RestoreTarget target, List<String> warnings)
            throws ProblemException, IOException {
        String namespace = requireNonNullElse(latest.namespace(), ownNamespace);
        return latest.destination() == null
                ? latestBackup(namespace, latest, target, warnings)
                : latestObject(namespace, latest, latest.destination().name(), target, warnings);
    }

    private RequestedObject backup(String namespace, RestoreSource.BackupReference reference) throws ProblemException {
        String name = reference.name();
        EtcdBackup backup = client.resources(EtcdBackup.class)
                .inNamespace(namespace)
                .withName(name)
                .get();
        if (backup == null) {
            pending.requireFinished(namespace);
            throw new ProblemException(
                    Reason.BACKUP_NOT_FOUND,
                    "there is no EtcdBackup/" + name + " in namespace " + namespace
                            + "; kubectl get etcdbackups.rekindle.dev lists them" + OTHER_NAMESPACE_HINT);
        }
        ControlPlaneRefusal.check(backup);
        Optional<RequestedObject> stored = stored(backup);
        if (stored.isPresent()) {
            String from = reference.from();
            return from == null || from.equals(stored.get().destination())
                    ? stored.get()
                    : RequestedObject.ofCopy(backup, from);
        }
        EtcdBackupStatus status = backup.getStatus();
        if (status != null && Boolean.TRUE.equals(status.terminal())) {
            throw new ProblemException(
                    Reason.BACKUP_NOT_FOUND,
                    "EtcdBackup/" + name + " has stored nothing; use another backup. Its status: " + status.message());
        }
        throw new ProblemException(Reason.RUNNING, "EtcdBackup/" + name + " is not complete yet; waiting for it");
    }

    /** Returns the object of a completed and verified backup. */
    private static Optional<RequestedObject> stored(EtcdBackup backup) {
        return Optional.ofNullable(backup.getStatus())
                .filter(status -> isReady(status.conditions()))
                .flatMap(status -> Optional.ofNullable(status.object()))
                .map(object -> RequestedObject.of(object, RequestedObject.copyHint(backup)));
    }

    private static boolean isReady(List<Condition> conditions) {
        return conditions.stream()
                .anyMatch(condition ->
                        condition.type().equals(Condition.READY) && condition.status() == ConditionStatus.TRUE);
    }

    private RequestedObject latestBackup(
            String namespace, RestoreSource.Latest latest, RestoreTarget target, List<String> warnings)
            throws ProblemException {
        String of =
                latest.schedule() == null ? "cluster " + latest.cluster() : "EtcdBackupSchedule/" + latest.schedule();
        if (latest.schedule() == null) {
            pending.requireFinished(namespace); // undiscovered backups may make the latest ambiguous
        }
        RestoredClusters restored = KnownRestores.in(client, namespace);
        List<EtcdBackup> eligible = withoutSuspects(
                eligible(namespace, latest, restored).sorted(NEWEST_FIRST).toList(),
                SuspectBackups::isSuspect,
                backup -> "EtcdBackup/" + backup.getMetadata().getName(),
                warnings);
        Optional<EtcdBackup> newest = eligible.stream().findFirst();
        if (newest.isPresent()) {
            ControlPlaneRefusal.check(newest.get());
        }
        Optional<String> cluster = Optional.ofNullable(latest.cluster())
                .or(() -> newest.map(backup -> backup.getStatus().cluster()));
        if (cluster.isPresent()) {
            pending.requireNewerRead(
                    namespace,
                    cluster.get(),
                    newest.map(SourceLookup::completion).orElse(Instant.MIN),
                    latest.before());
        }
        if (latest.schedule() == null) {
            SourceKind.requireNewestToFit(eligible.stream().map(SourceKind::of).toList(), target, OTHER_BACKUP_HINT);
        }
        List<BackupSummary> taken =
                eligible.stream().flatMap(backup -> taken(backup).stream()).toList();
        requireUnambiguous(
                taken,
                newest.stream().allMatch(DiscoveryLabels::isDiscovered),
                restored,
                "of " + of,
                "name the backup");
        return newest.flatMap(SourceLookup::stored)
                .orElseThrow(() -> new ProblemException(
                        Reason.BACKUP_NOT_FOUND,
                        "no EtcdBackup of " + of + " in namespace " + namespace + " is complete"
                                + before(latest.before())
                                + "; name a backup or an object, or set latest.destination if the EtcdBackups are lost"
                                + OTHER_NAMESPACE_HINT));
    }

    /**
     * Fails if the newest backup may be the wrong one. After a total loss, a new and nearly empty etcd is backed up at
     * once and becomes the latest. Someone who can write to the store can force the user to choose, but cannot choose
     * for them.
     *
     * @param fromStore whether the newest backup was found in a store, to which another cluster may write too
     * @param scope describes the backups for the message
     */
    static void requireUnambiguous(
            List<BackupSummary> newestFirst, boolean fromStore, RestoredClusters restored, String scope, String advice)
            throws ProblemException {
        String latest = "the latest backup " + scope;
        Optional<AlternatingClusters> two = fromStore ? AlternatingClusters.ofNewest(newestFirst) : Optional.empty();
        if (two.isPresent()) {
            throw new ProblemException(
                    Reason.FOREIGN_CLUSTER,
                    latest + " is ambiguous: " + two.get().explanation() + "; " + advice);
        }
        Optional<RevisionRegression> regression = restored.regression(newestFirst);
        if (regression.isPresent()) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    latest + " may not be the one that you mean: "
                            + regression.get().explanation() + "; " + advice
                            + olderCommand(regression.get().before()));
        }
    }

    private static String olderCommand(BackupSummary older) {
        String kind = "EtcdBackup/";
        return older.name().startsWith(kind)
                ? ". For the older one: kubectl rekindle restore "
                        + older.name().substring(kind.length()) + " --into ETCD"
                : "";
    }

    /** Returns empty if the status lacks the cluster or the completion time. */
    private static Optional<BackupSummary> taken(EtcdBackup backup) {
        EtcdBackupStatus status = backup.getStatus();
        return status.source() == null || status.completionTime() == null
                ? Optional.empty()
                : Optional.of(new BackupSummary(
                        "EtcdBackup/" + backup.getMetadata().getName(),
                        status.source().clusterId(),
                        status.snapshot() == null ? 0 : status.snapshot().revision(),
                        status.startTime() == null ? status.completionTime() : status.startTime(),
                        status.completionTime()));
    }

    /** Returns the usable backups. Backups of a restore that was later rolled back are not part of etcd's history. */
    private Stream<EtcdBackup> eligible(String namespace, RestoreSource.Latest latest, RestoredClusters restored) {
        return candidates(namespace, latest)
                .filter(backup -> stored(backup).isPresent() && !isOfSurvivor(backup))
                .filter(backup -> taken(backup).stream().noneMatch(restored::isRolledBack))
                .filter(backup -> isBefore(completion(backup), latest.before()));
    }

    /** A backup without a quorum may lack the newest data, so the user must name it explicitly. */
    private static boolean isOfSurvivor(EtcdBackup backup) {
        SourceReport source = backup.getStatus().source();
        return source != null && Boolean.TRUE.equals(source.withoutQuorum());
    }

    private Stream<EtcdBackup> candidates(String namespace, RestoreSource.Latest latest) {
        if (latest.schedule() != null) {
            return PagedList.of(client.resources(EtcdBackup.class)
                    .inNamespace(namespace)
                    .withLabel(MetadataKeys.SCHEDULE_LABEL, latest.schedule()));
        }
        return PagedList.of(client.resources(EtcdBackup.class).inNamespace(namespace))
                .filter(backup -> backup.getStatus() != null
                        && String.valueOf(latest.cluster())
                                .equals(backup.getStatus().cluster()));
    }

    private static Instant completion(EtcdBackup backup) {
        return Optional.ofNullable(backup.getStatus())
                .flatMap(status -> Optional.ofNullable(status.completionTime()))
                .orElse(Instant.EPOCH);
    }

    private RequestedObject latestObject(
            String namespace,
            RestoreSource.Latest latest,
            String destination,
            RestoreTarget target,
            List<String> warnings)
            throws ProblemException, IOException {
        var prefix = new ObjectPrefix(namespace + "/" + latest.cluster() + "/");
        try (OpenDestination open = destinations.open(destination, namespace);
                var _ = destinations.acquirePermit(open)) {
            Catalogue catalogue = new CatalogueReader(open.store(), open.verifier()).read(prefix);
            RestoredClusters restored = KnownRestores.in(client, namespace);
            Predicate<CatalogueEntry> isSuspect = entry -> entry.state() instanceof BackupState.Suspect;
            List<CatalogueEntry> found = catalogue.entries().stream()
                    .filter(isSuspect.or(CatalogueEntry::verified))
                    .filter(entry ->
                            CatalogueEntry.summarize(List.of(entry)).stream().noneMatch(restored::isRolledBack))
                    .filter(entry -> isBefore(finished(entry), latest.before()))
                    .toList();
            List<CatalogueEntry> eligible =
                    withoutSuspects(found, isSuspect, entry -> entry.key().value(), warnings);
            catalogue.requireNewerChecked(
                    eligible.stream().findFirst(), requireNonNullElse(latest.before(), Instant.MAX));
            SourceKind.requireNewestToFit(
                    eligible.stream().flatMap(SourceKind::of).toList(), target, OTHER_BACKUP_HINT);
            String scope = "below " + prefix + " of destination " + destination;
            requireUnambiguous(CatalogueEntry.summarize(eligible), true, restored, scope, "name the object");
            return eligible.stream()
                    .findFirst()
                    .map(entry -> RequestedObject.of(destination, entry))
                    .orElseThrow(() -> new ProblemException(
                            Reason.BACKUP_NOT_FOUND,
                            "destination " + destination + " has no complete and trusted backup below " + prefix
                                    + before(latest.before()) + " ("
                                    + catalogue.entries().size()
                                    + " other entries found)" + OTHER_NAMESPACE_HINT));
        }
    }

    private static <T> List<T> withoutSuspects(
            List<T> newestFirst, Predicate<T> isSuspect, Function<T, String> name, List<String> warnings)
            throws ProblemException {
        List<T> others = newestFirst.stream().filter(isSuspect.negate()).toList();
        newestFirst.stream()
                .takeWhile(isSuspect)
                .limit(MAX_NAMED_SUSPECTS)
                .map(name)
                .map(SuspectMark::passedOver)
                .forEach(warnings::add);
        if (others.isEmpty() && !newestFirst.isEmpty()) {
            throw new ProblemException(
                    Reason.DIGEST_MISMATCH,
                    warnings.getFirst() + "; no good backup is left, so take one, or restore a copy");
        }
        return others;
    }

    private static Instant finished(CatalogueEntry entry) {
        return entry.state() instanceof BackupState.Complete(var manifest)
                ? manifest.time().finished()
                : entry.time();
    }

    static boolean isBefore(Instant completed, @Nullable Instant limit) {
        return limit == null || completed.isBefore(limit);
    }

    private static String before(@Nullable Instant limit) {
        return limit == null ? "" : " before " + limit;
    }
}
