package dev.rekindle.controller.restore.source;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.SourceReport;
import dev.rekindle.api.restore.HashCheck;
import dev.rekindle.api.restore.MissingIncrements;
import dev.rekindle.api.restore.RestoreSource;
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
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.Listing;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.catalogue.SuspectMark;
import dev.rekindle.repository.history.History;
import dev.rekindle.repository.history.Observation;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.RestorableRun;
import dev.rekindle.repository.select.Candidate;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.Inventory;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Rule;
import dev.rekindle.repository.select.Selection;
import dev.rekindle.repository.select.Selector;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Resolves a restore source to a stored object, through a namespace's EtcdBackups or a destination's catalogue. */
final class SourceLookup {

    static final String OTHER_NAMESPACE_HINT =
            "; for a backup of another namespace, use latest.namespace or source.object";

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

    /** Resolves {@code source.backup} or {@code source.object}. */
    RequestedObject named(SourceRequest request) throws ProblemException {
        RestoreSource source = request.source();
        if (source.backup() != null) {
            return backup(request.namespace(), source.backup());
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

    FoundSource latest(SourceRequest request, RestoreSource.Latest latest) throws ProblemException, IOException {
        if (!request.sourceNamespace().equals(request.namespace())) {
            AdmissionPolicies.requireAccessChecked(client, "source.latest.namespace");
        }
        Instant before = requireNonNullElse(latest.before(), Instant.MAX);
        return latest.destination() == null
                ? latestBackup(request, latest, before)
                : latestObject(request, latest.destination().name(), requireNonNull(latest.cluster()), before);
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

    private FoundSource latestBackup(SourceRequest request, RestoreSource.Latest latest, Instant before)
            throws ProblemException {
        String namespace = request.sourceNamespace();
        if (latest.schedule() == null) {
            pending.requireFinished(namespace); // undiscovered backups may make the latest ambiguous
        }
        Map<Observation, EtcdBackup> backups = new LinkedHashMap<>();
        candidates(namespace, latest)
                .filter(backup -> stored(backup).isPresent())
                .sorted(NEWEST_FIRST)
                .forEach(backup -> backups.put(KnownRestores.observe(backup), backup));
        Optional<EtcdBackup> newest = backups.values().stream()
                .filter(backup -> !isOfSurvivor(backup) && completion(backup).isBefore(before))
                .findFirst();
        String etcd = requireNonNullElse(
                latest.cluster(),
                newest.map(backup -> backup.getStatus().cluster()).orElse(""));
        if (newest.isEmpty()) {
            pending.requireNewerRead(namespace, etcd, Instant.MIN, before);
            throw new ProblemException(
                    Reason.BACKUP_NOT_FOUND,
                    "no EtcdBackup of "
                            + (latest.schedule() == null
                                    ? "cluster " + etcd
                                    : "EtcdBackupSchedule/" + latest.schedule())
                            + " in namespace " + namespace + " is complete"
                            + (latest.before() == null ? "" : " before " + before)
                            + "; name a backup or an object, or set latest.destination if the EtcdBackups are lost"
                            + OTHER_NAMESPACE_HINT);
        }
        ControlPlaneRefusal.check(newest.get());
        var warnings = new ArrayList<String>();
        Inventory inventory =
                inventory(request, etcd, backups, stored(newest.get()).orElseThrow(), warnings);
        Function<Candidate, EtcdBackup> resource = one -> requireNonNull(backups.get(one.source()));
        // The user who names a schedule has named its kind of source.
        List<SourceKind.Backup> kinds = inventory.candidates().stream()
                .filter(one -> latest.schedule() == null && one.time().isBefore(before))
                .filter(one -> !inventory.history().isUndone(one.source()))
                .map(resource)
                .map(SourceKind::of)
                .toList();
        Set<Rule> rules = EnumSet.of(Rule.REFUSE_DOUBTFUL_POINT, Rule.BELIEVE_MARKS);
        if (!DiscoveryLabels.isDiscovered(newest.get())) {
            rules.add(Rule.ONE_ETCD);
        }
        try {
            Selection.Result result = Selection.select(inventory, new Selector.Latest(before), rules);
            Candidate chosen = result.candidate();
            pending.requireNewerRead(namespace, etcd, chosen.time(), before);
            SourceKind.requireToFit(chosen.source().name(), kinds, request, OTHER_BACKUP_HINT);
            warnings.addAll(0, result.warnings());
            result.newerChanges().map(FoundSource::withAdvice).ifPresent(warnings::add);
            return new FoundSource(
                    stored(resource.apply(chosen)).orElseThrow(),
                    Optional.empty(),
                    inventory.history().highestRevision(),
                    warnings);
        } catch (RefusalException e) {
            EtcdBackup refused = e.candidates().isEmpty()
                    ? newest.get()
                    : resource.apply(e.candidates().getLast());
            SourceKind.requireToFit(SourceKind.of(refused).name(), kinds, request, OTHER_BACKUP_HINT);
            throw RefusalProblems.of(
                    e, one -> select(request, resource.apply(one)), RefusalProblems.accept(refused.getMetadata()));
        }
    }

    private static String select(SourceRequest request, EtcdBackup backup) {
        RequestedObject object = stored(backup).orElseThrow();
        return request.sourceNamespace().equals(request.namespace())
                ? RefusalProblems.byName(backup.getMetadata().getName())
                : RefusalProblems.byObject(object.destination(), object.key());
    }

    /** Describes the EtcdBackups, and the history records and the change log beside the newest one. */
    private Inventory inventory(
            SourceRequest request,
            String etcd,
            Map<Observation, EtcdBackup> backups,
            RequestedObject newest,
            List<String> warnings)
            throws ProblemException {
        var records = new ArrayList<>(KnownRestores.in(client, request.sourceNamespace(), etcd));
        ObjectPrefix directory = BackupKeys.directoryOf(newest.objectKey());
        List<Observation> timelines = List.of();
        try (OpenDestination open = destinations.open(newest.destination(), request.namespace());
                var _ = destinations.acquirePermit(open)) {
            StoredHistory stored = StoredHistory.read(
                    open.store(), Listing.all(open.store(), BackupKeys.historyOf(directory)), open.verifier());
            records.addAll(stored.records());
            stored.ignored().stream().limit(1).forEach(one -> warnings.add("ignored history records, such as " + one));
            timelines = LogIndex.outline(new ChangeLog(open.store(), directory, open.verifier(), List.of()));
        } catch (ProblemException | IOException e) {
            // The restore of an EtcdBackup needs no right to list, but it waits for its turn.
            ProblemException problem = Problems.of(e, Reason.OBJECT_NOT_FOUND);
            if (problem.reason().meaning() == Reason.Meaning.PROGRESS) {
                throw problem;
            }
            warnings.add("destination " + newest.destination()
                    + " could not be checked for undone restores and for a change log (" + problem.reason() + ")");
        }
        var observations = new ArrayList<>(timelines);
        var candidates = new ArrayList<Candidate>();
        var unusable = new ArrayList<Inventory.Unusable>();
        backups.forEach((seen, backup) -> {
            // The start time includes the wait in the queue, so it does not tell which backup is newer.
            Instant time = completion(backup);
            if (isOfSurvivor(backup)) {
                unusable.add(new Inventory.Unusable(seen.name(), time, "it was saved without a quorum", false));
                return;
            }
            observations.add(seen);
            if (SuspectBackups.isSuspect(backup)) {
                unusable.add(new Inventory.Unusable(seen.name(), time, "suspect: " + SuspectMark.REASON, true));
            } else {
                var moment = new RestorableRun.Moment(seen.lastRevision(), time, Optional.empty());
                candidates.add(new Candidate(seen, Optional.empty(), moment, false));
            }
        });
        return new Inventory(
                "the list of EtcdBackups of " + etcd,
                new History(observations, records),
                candidates,
                unusable,
                List.of(new Inventory.Log(directory.value(), timelines, List.of(), Optional.empty())));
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

    private FoundSource latestObject(SourceRequest request, String destination, String etcd, Instant before)
            throws ProblemException, IOException {
        try (OpenDestination open = destinations.open(destination, request.sourceNamespace());
                var _ = destinations.acquirePermit(open)) {
            var warnings = new ArrayList<String>();
            Repository repository = repository(open, request.sourceNamespace(), etcd, warnings);
            List<SourceKind.Backup> kinds = SourceKind.of(repository.catalogue(), before);
            Set<Rule> rules = open.rules(Rule.REFUSE_DOUBTFUL_POINT);
            try {
                Chosen chosen = repository.resolve(new Selector.Latest(before), rules);
                SourceKind.requireToFit(chosen.backup().key().value(), kinds, request, OTHER_BACKUP_HINT);
                return FoundSource.of(destination, chosen, warnings);
            } catch (RefusalException e) {
                if (!e.candidates().isEmpty()) {
                    SourceKind.requireToFit(
                            e.candidates().getLast().source().name(), kinds, request, OTHER_BACKUP_HINT);
                }
                throw RefusalProblems.of(
                        e,
                        one -> byTime(repository, rules, one)
                                .orElse(RefusalProblems.byObject(
                                        destination, one.source().name())));
            }
        }
    }

    /** Returns a limit that selects a backup, if there is one. Unlike a key, it needs no right to read the whole destination. */
    private static Optional<String> byTime(Repository repository, Set<Rule> rules, Candidate backup) {
        Instant before = backup.source().to().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        try {
            return Optional.of(repository.resolve(new Selector.Latest(before), rules))
                    .filter(chosen ->
                            chosen.backup().key().value().equals(backup.source().name()))
                    .map(_ -> "latest.before: " + before + " (--before " + before + ")");
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Lists one etcd's directory. A backup of another namespace keeps its valid signature if someone puts it there. */
    Repository repository(OpenDestination open, String namespace, String etcd, List<String> warnings)
            throws IOException {
        Predicate<CatalogueEntry> isOwn = entry -> entry.state()
                .readManifest()
                .flatMap(manifest -> manifest.backup().namespace())
                .orElse(namespace)
                .equals(namespace);
        var repository = new Repository(
                open.store(), new ObjectPrefix(namespace + "/" + etcd + "/"), open.verifier(), List.of());
        repository.catalogue().entries().stream()
                .filter(isOwn.negate())
                .limit(1)
                .forEach(entry -> warnings.add("skipped backups of other namespaces, such as " + entry.key()));
        return repository.only(isOwn).knowing(KnownRestores.in(client, namespace, etcd));
    }
}
