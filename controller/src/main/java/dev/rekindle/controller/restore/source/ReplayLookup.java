package dev.rekindle.controller.restore.source;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PointInTime;
import dev.rekindle.api.restore.ReplayReport;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.etcd.EtcdSources;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.lineage.KnownRestores;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.catalogue.DruidDeltas;
import dev.rekindle.repository.catalogue.Listing;
import dev.rekindle.repository.encoding.EncodedBytes;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.history.RestoredClusters;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.log.RestoreWindow;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the changes that a restore applies to a full backup: those of a change log, or etcd-druid's. */
record ReplayLookup(KubernetesClient client, Destinations destinations) {
    /** A running recorder stores a change well within this time. */
    private static final Duration SEGMENT_TIMEOUT = Duration.ofSeconds(30);

    /** A full backup, and the changes to apply to it, if any. */
    record Selection(RequestedObject base, Optional<ReplayReport> replay, List<String> warnings) {}

    /**
     * Where a log is.
     *
     * @param byUrls whether the user has named a schedule that reaches its etcd by URLs
     */
    private record Place(String destination, String cluster, boolean byUrls) {}

    /** Resolves a point in time. Admission has checked that the author may read the backups of its namespace. */
    Selection find(EtcdRestore restore, PointInTime point, Optional<EtcdState> running)
            throws ProblemException, IOException {
        String namespace =
                requireNonNullElse(point.namespace(), restore.getMetadata().getNamespace());
        if (namespace.equals(ControlPlaneNames.NAMESPACE)) {
            throw ControlPlaneRefusal.of("a change log of namespace " + namespace);
        }
        if (!namespace.equals(restore.getMetadata().getNamespace())) {
            AdmissionPolicies.requireAccessChecked(client, "source.pointInTime.namespace");
        }
        Place place = place(namespace, point);
        requireStorable(restore, place.destination());
        var directory = new ObjectPrefix(namespace + "/" + place.cluster() + "/");
        try (OpenDestination open = destinations.open(place.destination(), namespace);
                var _ = destinations.acquirePermit(open)) {
            Catalogue catalogue = new CatalogueReader(open.store(), open.verifier()).read(directory);
            var log = new ChangeLog(open.store(), directory, open.verifier(), List.of());
            var warnings = new ArrayList<String>();
            ReplayPlan plan = resolve(LogIndex.of(log, catalogue.entries()), restore, point, running, warnings);
            warnings.addAll(plan.warnings());
            if (point.timeline() == null) {
                requireIntended(restore, point, place, catalogue, plan, KnownRestores.in(client, namespace));
            }
            var report = new ReplayReport(
                    plan.base().key().value(),
                    plan.manifest().snapshot().bootRevision(),
                    plan.timeline(),
                    plan.revision(),
                    plan.time().truncatedTo(ChronoUnit.SECONDS),
                    plan.highestRevision(),
                    null,
                    null,
                    null,
                    null);
            return new Selection(RequestedObject.of(open.name(), plan.base()), Optional.of(report), warnings);
        }
    }

    private Place place(String namespace, PointInTime point) throws ProblemException {
        if (point.cluster() != null && point.destination() != null) {
            return new Place(point.destination().name(), point.cluster(), false);
        }
        List<EtcdBackupSchedule> schedules = PagedList.of(
                        client.resources(EtcdBackupSchedule.class).inNamespace(namespace))
                .filter(one -> one.getMetadata().getName().equals(point.schedule())
                        || EtcdSources.name(one.getSpec().template().source()).equals(point.cluster()))
                .toList();
        // A log outlives spec.continuous.
        boolean records = schedules.stream().anyMatch(one -> one.getSpec().continuous() != null);
        List<Place> places = schedules.stream()
                .filter(one -> !records || one.getSpec().continuous() != null)
                .map(one -> one.getSpec().template())
                .map(template -> new Place(
                        template.destination().name(),
                        EtcdSources.name(template.source()),
                        point.schedule() != null && template.source().endpoints() != null))
                .distinct()
                .toList();
        if (places.isEmpty()) {
            throw new ProblemException(
                    Reason.BACKUP_NOT_FOUND,
                    "there is no EtcdBackupSchedule"
                            + (point.schedule() == null ? " of cluster " + point.cluster() : "/" + point.schedule())
                            + " in namespace " + namespace
                            + "; if it is lost, set pointInTime.cluster and pointInTime.destination");
        }
        if (places.size() > 1) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    "cluster " + point.cluster() + " is backed up to the destinations "
                            + places.stream().map(Place::destination).collect(Collectors.joining(", "))
                            + "; name one in pointInTime.destination");
        }
        return places.getFirst();
    }

    private static ReplayPlan resolve(
            LogIndex index, EtcdRestore restore, PointInTime point, Optional<EtcdState> running, List<String> warnings)
            throws ProblemException, IOException {
        Instant time = point.time();
        if (time == null) {
            return index.resolve(
                    point.revision() == null
                            ? new RestorePoint.AtEnd()
                            : new RestorePoint.AtRevision(point.revision(), Optional.ofNullable(point.timeline())));
        }
        Optional<RestoreWindow.Range> last = index.window().last().filter(range -> time.isAfter(range.to()));
        if (last.isPresent()) {
            // The log of a quiet etcd is extended only every few minutes.
            ReplayPlan end = index.resolve(new RestorePoint.AtRevision(
                    last.get().lastRevision(), Optional.of(last.get().timeline())));
            if (!time.isAfter(Instant.parse(restore.getMetadata().getCreationTimestamp()))
                    && end.segments().getLast().equals(index.segments().getLast())
                    && running.equals(
                            Optional.of(new EtcdState(end.manifest().source().clusterId(), end.revision())))) {
                warnings.add("the recorded times end at " + last.get().to() + ", and etcd reports no write since then");
                return end;
            }
            if (Duration.between(time, Instant.now()).abs().compareTo(SEGMENT_TIMEOUT) < 0) {
                throw new ProblemException(
                        Reason.RUNNING,
                        "the stored changes end at " + last.get().to() + "; waiting for those up to " + time);
            }
        }
        return index.resolve(new RestorePoint.AtTime(time));
    }

    /** Applies the guards of {@code latest} to the base and the backups before it. */
    private static void requireIntended(
            EtcdRestore restore,
            PointInTime point,
            Place place,
            Catalogue catalogue,
            ReplayPlan plan,
            RestoredClusters restored)
            throws ProblemException, IOException {
        String advice = "name another time, or to restore this one, revision " + plan.revision() + " and timeline "
                + plan.timeline();
        Predicate<CatalogueEntry> isRolledBack =
                entry -> CatalogueEntry.summarize(List.of(entry)).stream().anyMatch(restored::isRolledBack);
        if (isRolledBack.test(plan.base())) {
            throw new ProblemException(
                    Reason.BAD_REQUEST, "these changes are from a restore that was rolled back; " + advice);
        }
        List<CatalogueEntry> backups = catalogue.entries().stream()
                .dropWhile(entry -> !entry.equals(plan.base()))
                .filter(entry -> entry.verified() && !isRolledBack.test(entry))
                .toList();
        if (!place.byUrls()) {
            SourceKind.requireNewestToFit(
                    backups.stream().flatMap(SourceKind::of).toList(),
                    restore.getSpec().target(),
                    advice);
        }
        if (point.time() == null && point.revision() == null) {
            catalogue.requireNewerChecked(Optional.of(plan.base()), Instant.MAX);
        }
        SourceLookup.requireUnambiguous(
                CatalogueEntry.summarize(backups), true, restored, "before these changes", advice);
    }

    /** Adds etcd-druid's delta snapshots to an object, if the restore asks for them. */
    Selection after(EtcdRestore restore, RequestedObject full) throws ProblemException, IOException {
        RestoreSource.ObjectReference object = restore.getSpec().source().object();
        if (object == null || !Boolean.TRUE.equals(object.replayIncrements())) {
            return new Selection(full, Optional.empty(), List.of());
        }
        ObjectKey key = full.objectKey();
        if (!key.name().startsWith("Full-")) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    "replayIncrements needs a Full-… snapshot of etcd-druid, not " + key.name()
                            + "; for a continuous backup, use source.pointInTime");
        }
        try (OpenDestination open = destinations.open(
                        full.destination(), restore.getMetadata().getNamespace());
                var _ = destinations.acquirePermit(open)) {
            Optional<DruidDeltas> found =
                    DruidDeltas.after(key.name(), DruidDeltas.in(open.store(), BackupKeys.directoryOf(key)));
            if (found.isEmpty()) {
                return new Selection(
                        full,
                        Optional.empty(),
                        List.of("no delta snapshot follows " + key.name() + ", so it is restored as it is"));
            }
            requireStorable(restore, full.destination());
            return new Selection(
                    full,
                    found.map(deltas -> new ReplayReport(
                            key.value(), deltas.from(), null, deltas.to(), null, deltas.to(), null, null, null, null)),
                    List.of());
        }
    }

    /** Fails if the destination is not safe to write to, or could not decrypt the built snapshot. */
    private void requireStorable(EtcdRestore restore, String destination) throws ProblemException {
        try (OpenDestination open =
                destinations.openToWrite(destination, restore.getMetadata().getNamespace())) {
            EncodedBytes.encode(new byte[1], open.encoding(), "", Instant.EPOCH, "")
                    .decode(open.privateKeys(), "", Instant.EPOCH, "");
        } catch (EncodingException e) {
            throw new ProblemException(
                    Reason.ENCRYPTION_KEY_UNAVAILABLE,
                    "EtcdBackupDestination/" + destination
                            + " cannot decrypt what it stores; name a Secret with the privateKey of a recipient in its encryption.privateKeySecret",
                    e);
        }
    }

    /** Tells a restore of {@code latest} about a log beside its backup. Lists the log's few pins, and no segments. */
    Optional<String> describeNewerChanges(EtcdRestore restore, RequestedObject backup) throws ProblemException {
        if (restore.getSpec().source().latest() == null) {
            return Optional.empty();
        }
        try (OpenDestination open = destinations.open(
                        backup.destination(), restore.getMetadata().getNamespace());
                var _ = destinations.acquirePermit(open)) {
            return Listing.all(open.store(), BackupKeys.pinsOf(BackupKeys.directoryOf(backup.objectKey()))).stream()
                    .findAny()
                    .map(_ ->
                            "the change log beside this backup was not read, and may have newer changes; to restore them too,"
                                    + " use source.pointInTime, or kubectl rekindle restore --at end");
        } catch (ObjectStoreException _) {
            // A hint must not stop a restore, which needs no right to list.
            return Optional.empty();
        }
    }
}
