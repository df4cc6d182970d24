package dev.rekindle.controller.schedule;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.Retention;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.etcd.EtcdSources;
import dev.rekindle.controller.lineage.KnownRestores;
import dev.rekindle.controller.schedule.RetentionDecisions.BackupsInUse;
import dev.rekindle.controller.schedule.RetentionDecisions.CopyRetentionGuard;
import dev.rekindle.controller.schedule.RetentionPass.PreviousRetentionPass;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.retention.Candidates;
import dev.rekindle.repository.retention.CopiedBackups;
import dev.rekindle.repository.retention.DeletionConfirmation;
import dev.rekindle.repository.retention.RetentionPlan;
import dev.rekindle.repository.retention.RetentionPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which of a schedule's backups to keep, from the contents of their stores. Changes nothing. */
record RetentionPlanner(KubernetesClient client, Destinations destinations, InstantSource clock) {
    /** Plans an ordinary pass, or with {@code missingBytes} above 0, one that frees them in the template's destination. */
    RetentionDecisions plan(
            EtcdBackupSchedule schedule,
            ScheduledBackups own,
            Retention retention,
            Optional<PreviousRetentionPass> last,
            long missingBytes)
            throws ProblemException, IOException {
        RetentionPolicy policy = SpecRetention.policy(schedule.getSpec(), retention);
        Optional<PreviousRetentionPass> same = last.filter(PreviousRetentionPass::matchesSpec);
        Set<String> removable = same.map(pass -> pass.deletable(own)).orElse(Set.of());
        Instant planned = same.map(pass -> pass.report().plannedTime()).orElse(Instant.EPOCH);
        List<ScheduledBackup> completed = own.completed();
        List<HistoryRecord> known = KnownRestores.in(
                client,
                schedule.getMetadata().getNamespace(),
                EtcdSources.name(schedule.getSpec().template().source()));
        var claims = new RetentionDecisions.KeepReasons(
                BackupsInUse.of(client, schedule.getMetadata().getNamespace()),
                CopyRetentionGuard.of(
                        completed,
                        schedule.getSpec().template().copies(),
                        policy.guards().minVerified()));
        var plans = new HashMap<String, RetentionDecisions.DestinationPlan>();
        for (var group : completed.stream()
                .collect(Collectors.groupingBy(ScheduledBackup::destination))
                .entrySet()) {
            String destination = group.getKey();
            long missingHere = destination.equals(
                            schedule.getSpec().template().destination().name())
                    ? missingBytes
                    : 0;
            try {
                plans.put(destination, planned(schedule, destination, group.getValue(), (store, entries, stored) -> {
                    List<HistoryRecord> records =
                            Stream.concat(stored.stream(), known.stream()).toList();
                    var candidates = new Candidates(planned, marks(group.getValue(), entries, removable));
                    Optional<Duration> skew = storeClockSkew(destination);
                    Instant now = clock.instant();
                    return CopiedBackups.plan(
                            store,
                            entries.values(),
                            all -> missingBytes > 0
                                    ? RetentionPlan.forRoom(
                                            policy, all, now, missingHere, skew, records, claims.keys(group.getValue()))
                                    : RetentionPlan.of(
                                            policy,
                                            all,
                                            now,
                                            skew,
                                            new DeletionConfirmation.TwoPasses(candidates),
                                            records));
                }));
            } catch (ProblemException | IOException e) {
                if (destination.equals(completed.getFirst().destination())) {
                    throw e; // all deletions depend on the newest backup
                }
                ProblemException problem = Problems.of(e, Reason.BUCKET_NOT_FOUND);
                plans.put(
                        destination,
                        new RetentionDecisions.DestinationPlan.Unlistable(
                                problem.userMessage() + " (" + problem.reason() + ")"));
            }
        }
        return RetentionDecisions.of(completed, plans, claims);
    }

    /** Returns the manifests of the backups that the previous pass selected for deletion. */
    private static Set<Candidates.ManifestVersion> marks(
            List<ScheduledBackup> backups, Map<String, CatalogueEntry> entries, Set<String> removable) {
        return backups.stream()
                .filter(backup -> removable.contains(backup.name()))
                .flatMap(backup -> Optional.ofNullable(entries.get(backup.uid())).stream())
                .flatMap(entry -> entry.manifest().stream())
                .map(manifest -> new Candidates.ManifestVersion(manifest.key(), manifest.version()))
                .collect(Collectors.toSet());
    }

    /** Plans retention for a store's entries, keyed by EtcdBackup UID. */
    @FunctionalInterface
    private interface Planner {
        RetentionPlan plan(ObjectStore store, Map<String, CatalogueEntry> entries, List<HistoryRecord> stored)
                throws IOException;
    }

    private RetentionDecisions.DestinationPlan.Planned planned(
            EtcdBackupSchedule schedule, String destination, List<ScheduledBackup> backups, Planner planner)
            throws ProblemException, IOException {
        try (OpenDestination open =
                        destinations.open(destination, schedule.getMetadata().getNamespace());
                var _ = destinations.acquirePermit(open)) {
            var records = new ArrayList<HistoryRecord>();
            Map<String, CatalogueEntry> entries = readEntries(open, backups, records);
            RetentionPlan plan = planner.plan(open.store(), entries, records);
            Map<ObjectKey, CatalogueEntry> seen = plan.decisions().stream()
                    .map(RetentionPlan.PlannedEntry::entry)
                    .collect(Collectors.toMap(CatalogueEntry::key, Function.identity(), (first, _) -> first));
            entries.replaceAll((_, entry) -> seen.getOrDefault(entry.key(), entry));
            return new RetentionDecisions.DestinationPlan.Planned(entries, plan);
        }
    }

    private Optional<Duration> storeClockSkew(String destination) {
        return Optional.ofNullable(client.resources(EtcdBackupDestination.class)
                        .withName(destination)
                        .get())
                .flatMap(found -> Optional.ofNullable(found.getStatus()))
                .flatMap(status -> Optional.ofNullable(status.clockSkewMilliseconds()))
                .map(Duration::ofMillis);
    }

    /**
     * Finds backups in their store by the EtcdBackup UID in each manifest. Omits backups that are not stored at the
     * key in their status, and ignores all other objects. Adds the history records beside them.
     */
    private static Map<String, CatalogueEntry> readEntries(
            OpenDestination destination, List<ScheduledBackup> backups, List<HistoryRecord> records)
            throws IOException {
        var reader = new CatalogueReader(destination.store(), destination.verifier());
        var wanted = new HashMap<String, ScheduledBackup>();
        Set<String> directories = new HashSet<>();
        for (ScheduledBackup backup : backups) {
            wanted.put(backup.uid(), backup);
            directories.add(directory(backup.key()));
        }
        var found = new HashMap<String, CatalogueEntry>();
        for (String directory : directories) {
            Catalogue catalogue = reader.read(new ObjectPrefix(directory));
            records.addAll(catalogue.history().recordsOf(catalogue.prefix()));
            for (CatalogueEntry entry : catalogue.entries()) {
                uid(entry).filter(uid -> matchesStatus(entry, wanted.get(uid))).ifPresent(uid -> found.put(uid, entry));
            }
        }
        return found;
    }

    private static boolean matchesStatus(CatalogueEntry entry, @Nullable ScheduledBackup backup) {
        return backup != null
                && entry.object()
                        .filter(object -> object.key().value().equals(backup.key()))
                        .isPresent();
    }

    private static Optional<String> uid(CatalogueEntry entry) {
        return entry.state()
                .readManifest()
                .flatMap(manifest -> manifest.backup().uid());
    }

    static String directory(String key) {
        return key.substring(0, key.lastIndexOf('/') + 1);
    }
}
