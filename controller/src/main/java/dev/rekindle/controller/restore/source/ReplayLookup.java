package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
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
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.DruidDeltas;
import dev.rekindle.repository.encoding.EncodedBytes;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Rule;
import dev.rekindle.repository.select.Selector;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the changes that a restore applies to a full backup: those of a change log, or etcd-druid's. */
record ReplayLookup(KubernetesClient client, Destinations destinations, SourceLookup lookup) {
    /** A running recorder stores a change well within this time. */
    private static final Duration SEGMENT_TIMEOUT = Duration.ofSeconds(30);

    /**
     * Where a log is.
     *
     * @param byUrls whether the user has named a schedule that reaches its etcd by URLs
     */
    private record Place(String destination, String cluster, boolean byUrls) {}

    /** Resolves a point in time. Admission has checked that the author may read the backups of its namespace. */
    FoundSource find(SourceRequest request, PointInTime point, Optional<EtcdState> running)
            throws ProblemException, IOException {
        String namespace = request.sourceNamespace();
        if (namespace.equals(ControlPlaneNames.NAMESPACE)) {
            throw ControlPlaneRefusal.of("a change log of namespace " + namespace);
        }
        if (!namespace.equals(request.namespace())) {
            AdmissionPolicies.requireAccessChecked(client, "source.pointInTime.namespace");
        }
        Place place = place(namespace, point);
        requireStorable(request, place.destination());
        try (OpenDestination open = destinations.open(place.destination(), namespace);
                var _ = destinations.acquirePermit(open)) {
            var warnings = new ArrayList<String>();
            Repository repository = lookup.repository(open, namespace, place.cluster(), warnings);
            Chosen chosen =
                    resolve(repository, open.rules(Rule.REFUSE_DOUBTFUL_POINT), request, point, running, warnings);
            if (point.timeline() == null && !place.byUrls()) {
                String base = chosen.backup().key().value();
                SourceKind.requireToFit(
                        base,
                        SourceKind.of(repository.catalogue(), chosen.backup().time()),
                        request,
                        "name another time, or to restore this one, use "
                                + chosen.replay()
                                        .map(plan -> RefusalProblems.byRevision(plan.revision(), plan.timeline()))
                                        .orElse(RefusalProblems.byObject(open.name(), base)));
            }
            return FoundSource.of(open.name(), chosen, warnings);
        } catch (RefusalException e) {
            throw RefusalProblems.of(e, place.destination());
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

    private static Chosen resolve(
            Repository repository,
            Set<Rule> rules,
            SourceRequest request,
            PointInTime point,
            Optional<EtcdState> running,
            List<String> warnings)
            throws ProblemException, IOException {
        Instant time = point.time();
        if (time == null) {
            return resolve(
                    repository,
                    rules,
                    point.revision() == null
                            ? new RestorePoint.AtEnd()
                            : new RestorePoint.AtRevision(point.revision(), Optional.ofNullable(point.timeline())));
        }
        try {
            return resolve(repository, rules, new RestorePoint.AtTime(time));
        } catch (RefusalException e) {
            if (e.kind() != RefusalException.Kind.AFTER_THE_END) {
                throw e;
            }
            RestoreWindow.Range last = repository
                    .index(repository.catalogue().prefix())
                    .window()
                    .last()
                    .orElseThrow();
            // The log of a quiet etcd is extended only every few minutes.
            if (running.isPresent()
                    && running.get().revision() == last.lastRevision()
                    && !time.isAfter(Instant.parse(request.owner().getMetadata().getCreationTimestamp()))) {
                Chosen end = resolve(repository, rules, new RestorePoint.AtEnd());
                if (end.replay().map(ReplayPlan::timeline).equals(Optional.of(last.timeline()))
                        && running.get()
                                .equals(new EtcdState(end.manifest().source().clusterId(), end.revision()))) {
                    warnings.add("the recorded times end at " + last.to() + ", and etcd reports no write since then");
                    return end;
                }
            }
            if (Duration.between(time, Instant.now()).abs().compareTo(SEGMENT_TIMEOUT) < 0) {
                throw new ProblemException(
                        Reason.RUNNING,
                        "the stored changes end at " + last.to() + "; waiting for those up to " + time,
                        e);
            }
            throw e;
        }
    }

    private static Chosen resolve(Repository repository, Set<Rule> rules, RestorePoint point) throws IOException {
        return repository.resolve(new Selector.At(point), rules);
    }

    /** Adds etcd-druid's delta snapshots to an object, if the restore asks for them. */
    FoundSource after(SourceRequest request, RequestedObject full) throws ProblemException, IOException {
        RestoreSource.ObjectReference object = request.source().object();
        if (object == null || !Boolean.TRUE.equals(object.replayIncrements())) {
            return new FoundSource(full, List.of());
        }
        ObjectKey key = full.objectKey();
        if (!key.name().startsWith("Full-")) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    "replayIncrements needs a Full-… snapshot of etcd-druid, not " + key.name()
                            + "; for a continuous backup, use source.pointInTime");
        }
        try (OpenDestination open = destinations.open(full.destination(), request.namespace());
                var _ = destinations.acquirePermit(open)) {
            Optional<DruidDeltas> found =
                    DruidDeltas.after(key.name(), DruidDeltas.in(open.store(), BackupKeys.directoryOf(key)));
            if (found.isEmpty()) {
                return new FoundSource(
                        full, List.of("no delta snapshot follows " + key.name() + ", so it is restored as it is"));
            }
            requireStorable(request, full.destination());
            return new FoundSource(
                    full,
                    found.map(deltas -> new ReplayReport(
                            key.value(), deltas.from(), null, deltas.to(), null, deltas.to(), null, null, null, null)),
                    found.get().to(),
                    List.of());
        }
    }

    /** Fails if the destination is not safe to write to, or could not decrypt the built snapshot. */
    private void requireStorable(SourceRequest request, String destination) throws ProblemException {
        try (OpenDestination open = destinations.openToWrite(destination, request.namespace())) {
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
}
