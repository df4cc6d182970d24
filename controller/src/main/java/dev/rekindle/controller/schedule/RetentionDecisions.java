package dev.rekindle.controller.schedule;

import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.schedule.Retention;
import dev.rekindle.api.schedule.RetentionAction;
import dev.rekindle.api.schedule.RetentionReport;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.retention.Decision;
import dev.rekindle.repository.retention.RetentionPlan;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The retention decision for each backup of a schedule. It adds Kubernetes state to the planner's result, and never
 * deletes more than the planner would.
 *
 * @param decisions newest first
 * @param heldForAge how many backups only minAge holds
 * @param requiredBackups by destination, the backups that must still exist before others are deleted
 */
record RetentionDecisions(
        Map<ScheduledBackup, RetentionReport.Decided> decisions,
        int heldForAge,
        Map<String, List<CatalogueEntry>> requiredBackups,
        List<String> notes) {
    private static final int MAX_DECISIONS = 200;

    /** Leaves one of the status's 32 for a {@link RoomNote}. */
    private static final int MAX_NOTES = 31;

    private static final String NOT_FOUND =
            "its stored object could not be read, is missing or does not match the EtcdBackup, which is kept as evidence; rekindle list shows which";

    /** The planning result for one destination. */
    sealed interface DestinationPlan {
        /** The stored backups by UID, and the plan for them. */
        record Planned(Map<String, CatalogueEntry> entries, RetentionPlan plan) implements DestinationPlan {}

        /** The destination cannot be listed. Its backups are kept, and other destinations proceed. */
        record Unlistable(String why) implements DestinationPlan {}
    }

    /** Reasons to keep a backup that the planner would delete. */
    record KeepReasons(BackupsInUse inUse, CopyRetentionGuard copies) {
        /** Returns the keys of those backups that must stay. */
        Set<ObjectKey> keys(List<ScheduledBackup> backups) {
            return backups.stream()
                    .filter(backup -> on(backup).isPresent())
                    .map(backup -> new ObjectKey(backup.key()))
                    .collect(Collectors.toSet());
        }

        private Optional<Decision> on(ScheduledBackup backup) {
            List<String> reasons = Stream.concat(inUse.reasonToKeep(backup).stream(), copies.of(backup).stream())
                    .toList();
            return reasons.isEmpty() ? Optional.empty() : Optional.of(new Decision.Keep(reasons));
        }
    }

    /**
     * Combines the plans of all destinations.
     *
     * @param newestFirst all completed backups; nothing is deleted unless the first is verified
     * @param plans the planning results by destination name
     */
    static RetentionDecisions of(
            List<ScheduledBackup> newestFirst, Map<String, DestinationPlan> plans, KeepReasons claims) {
        var decisions = new LinkedHashMap<ScheduledBackup, RetentionReport.Decided>();
        var notes = new ArrayList<String>();
        var requiredBackups = new HashMap<String, List<CatalogueEntry>>();
        var plannerDecisions = new HashMap<String, Decision>();
        Set<String> verified = new HashSet<>();
        plans.forEach((destination, result) -> {
            switch (result) {
                case DestinationPlan.Planned planned -> {
                    requiredBackups.put(
                            destination,
                            planned.plan().requiredBackups().values().stream()
                                    .flatMap(List::stream)
                                    .toList());
                    notes.addAll(planned.plan().notes());
                    plannerDecisions.putAll(plannerDecisions(planned));
                    planned.entries().forEach((uid, entry) -> {
                        if (entry.verified()) {
                            verified.add(uid);
                        }
                    });
                }
                case DestinationPlan.Unlistable(String why) -> notes.add(unavailableMessage(destination, why));
            }
        });
        ScheduledBackup newest = newestFirst.getFirst();
        Optional<String> holdReason = verified.contains(newest.uid())
                ? Optional.empty()
                : Optional.of("nothing is deleted while the newest backup, " + newest.name()
                        + ", is missing or unverified in its store");
        holdReason.ifPresent(notes::addFirst);
        int heldForAge = 0;
        for (ScheduledBackup backup : newestFirst) {
            Decision proposed = Optional.ofNullable(plannerDecisions.get(backup.uid()))
                    .orElseGet(() -> new Decision.Hold(
                            plans.get(backup.destination()) instanceof DestinationPlan.Unlistable(String why)
                                    ? unavailableMessage(backup.destination(), why)
                                    : NOT_FOUND));
            Decision decision = !isDeletion(proposed)
                    ? proposed
                    : claims.on(backup)
                            .or(() -> holdReason.map(Decision.Hold::new))
                            .orElse(proposed);
            heldForAge += decision instanceof Decision.Hold hold && hold.isForAge() ? 1 : 0;
            decisions.put(backup, decided(backup, decision));
        }
        return new RetentionDecisions(
                decisions,
                heldForAge,
                requiredBackups,
                notes.stream()
                        .distinct()
                        .limit(MAX_NOTES)
                        .map(StatusText::truncate)
                        .toList());
    }

    private static String unavailableMessage(String destination, String why) {
        return "nothing is deleted from destination " + destination + ", which cannot be listed: " + why;
    }

    /** Returns the planner's decisions by EtcdBackup UID. */
    private static Map<String, Decision> plannerDecisions(DestinationPlan.Planned planned) {
        var byKey = new HashMap<ObjectKey, Decision>();
        planned.plan().decisions().forEach(each -> byKey.put(each.entry().key(), each.decision()));
        var plannerDecisions = new HashMap<String, Decision>();
        planned.entries().forEach((uid, entry) -> plannerDecisions.put(uid, byKey.get(entry.key())));
        return plannerDecisions;
    }

    private static boolean isDeletion(Decision decision) {
        return switch (decision) {
            case Decision.Delete _, Decision.Candidate _ -> true;
            case Decision.Keep _, Decision.Hold _ -> false;
        };
    }

    private static RetentionReport.Decided decided(ScheduledBackup backup, Decision decision) {
        RetentionAction action = switch (decision) {
            case Decision.Keep _ -> RetentionAction.KEEP;
            case Decision.Hold _ -> RetentionAction.HOLD;
            case Decision.Candidate _ -> RetentionAction.CANDIDATE;
            case Decision.Delete _ -> RetentionAction.DELETE;
        };
        return new RetentionReport.Decided(backup.name(), action, StatusText.truncate(decision.explanation()));
    }

    /** Returns the backups to delete now, oldest first. */
    List<ScheduledBackup> deletions() {
        return with(RetentionAction.DELETE).reversed();
    }

    /** Returns the backups that this pass keeps. */
    List<ScheduledBackup> kept() {
        return decisions.entrySet().stream()
                .filter(each -> each.getValue().action() != RetentionAction.DELETE)
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<ScheduledBackup> with(RetentionAction action) {
        return decisions.entrySet().stream()
                .filter(each -> each.getValue().action() == action)
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the decisions that fit in the status, starting with the oldest deletions. Later passes report the rest.
     */
    List<RetentionReport.Decided> forStatus() {
        List<RetentionReport.Decided> newestFirst = List.copyOf(decisions.values());
        return Stream.concat(
                        newestFirst.reversed().stream()
                                .filter(one -> isRemovable(one.action()))
                                .sorted(Comparator.comparing(RetentionReport.Decided::action)
                                        .reversed()),
                        newestFirst.stream().filter(one -> !isRemovable(one.action())))
                .limit(MAX_DECISIONS)
                .toList();
    }

    private static boolean isRemovable(RetentionAction action) {
        return action == RetentionAction.DELETE || action == RetentionAction.CANDIDATE;
    }

    /** Summarizes the decisions in one sentence. */
    String summary(Retention rules) {
        String age =
                (heldForAge == 1 ? " held until it is " : " held until they are ") + rules.minAge() + " old (minAge)";
        return (decisions.size() == 1 ? "1 backup: " : decisions.size() + " backups: ")
                + Stream.of(
                                counted(with(RetentionAction.KEEP).size(), " kept"),
                                counted(heldForAge, age),
                                counted(with(RetentionAction.HOLD).size() - heldForAge, " held, see decisions"),
                                counted(with(RetentionAction.CANDIDATE).size(), " to be deleted after the next backup"),
                                counted(with(RetentionAction.DELETE).size(), " deleted now"))
                        .flatMap(Optional::stream)
                        .collect(Collectors.joining(", "))
                + (rules.dryRun() ? "; dryRun: nothing is deleted" : "");
    }

    private static Optional<String> counted(int backups, String what) {
        return backups == 0 ? Optional.empty() : Optional.of(backups + what);
    }

    /**
     * The backups of a namespace that restores may still read, including clones into other namespaces.
     *
     * @param open the unfinished restores
     * @param drills those of all namespaces
     */
    record BackupsInUse(List<EtcdRestore> open, List<EtcdRestoreDrill> drills) {

        BackupsInUse {
            open = open.stream().filter(restore -> !isTerminal(restore)).toList();
        }

        BackupsInUse(List<EtcdRestore> open) {
            this(open, List.of());
        }

        static BackupsInUse of(KubernetesClient client, String namespace) {
            return new BackupsInUse(
                    PagedList.of(client.resources(EtcdRestore.class).inAnyNamespace())
                            .filter(restore -> !isTerminal(restore) && readsFrom(restore, namespace))
                            .toList(),
                    runningDrills(client));
        }

        private static List<EtcdRestoreDrill> runningDrills(KubernetesClient client) {
            try {
                return PagedList.of(client.resources(EtcdRestoreDrill.class).inAnyNamespace())
                        .filter(drill ->
                                drill.getStatus() != null && drill.getStatus().pinned() != null)
                        .toList();
            } catch (KubernetesClientException e) {
                // Without the CRD or the rights, no drill runs.
                if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                        || e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                    return List.of();
                }
                throw e;
            }
        }

        private static boolean readsFrom(EtcdRestore restore, String namespace) {
            RestoreSource source = restore.getSpec().source();
            return namespace.equals(restore.getMetadata().getNamespace())
                    || (source.latest() != null
                            && namespace.equals(source.latest().namespace()))
                    || (source.pointInTime() != null
                            && namespace.equals(source.pointInTime().namespace()))
                    || (source.object() != null && source.object().key().startsWith(namespace + "/"));
        }

        /** Returns why the backup must be kept, or empty if no restore may need it. */
        Optional<String> reasonToKeep(ScheduledBackup backup) {
            return open.stream()
                    .filter(restore -> mayNeed(restore, backup))
                    .map(restore -> "EtcdRestore/" + restore.getMetadata().getName() + " may still read it")
                    .findFirst()
                    .or(() -> drills.stream()
                            .filter(drill -> Optional.ofNullable(
                                            drill.getStatus().pinned())
                                    .map(EtcdRestoreDrillStatus.Pinned::object)
                                    .map(ScheduledBackup.StoredLocation::of)
                                    .filter(backup.locations()::contains)
                                    .isPresent())
                            .map(drill ->
                                    "EtcdRestoreDrill/" + drill.getMetadata().getName() + " may still read it")
                            .findFirst());
        }

        private static boolean mayNeed(EtcdRestore restore, ScheduledBackup backup) {
            StoredObjectReport resolved =
                    restore.getStatus() == null ? null : restore.getStatus().object();
            if (resolved != null) {
                return backup.locations().contains(ScheduledBackup.StoredLocation.of(resolved));
            }
            // Other sources are not resolved yet, and latest.before may select any backup.
            RestoreSource.BackupReference named = restore.getSpec().source().backup();
            return named == null || Objects.equals(named.name(), backup.name());
        }

        private static boolean isTerminal(EtcdRestore restore) {
            return restore.getStatus() != null
                    && Boolean.TRUE.equals(restore.getStatus().terminal());
        }
    }

    /**
     * Keeps the newest backups that have copies. Deleting a backup also deletes its copies, so retention would otherwise
     * empty a copy destination while new copies fail.
     *
     * @param reasons why each backup is kept, by EtcdBackup UID
     */
    record CopyRetentionGuard(Map<String, List<String>> reasons) {
        CopyRetentionGuard {
            reasons = Map.copyOf(reasons);
        }

        /** Keeps the newest {@code count} completed backups in each copy destination, according to their statuses. */
        static CopyRetentionGuard of(List<ScheduledBackup> newestFirst, List<String> destinations, int count) {
            var reasons = new HashMap<String, List<String>>();
            for (String destination : destinations) {
                String reason = count == 1
                        ? "the newest backup with a copy in destination " + destination
                        : "one of the " + count + " newest backups with a copy in destination " + destination;
                newestFirst.stream()
                        .filter(backup -> backup.isStoredIn(destination))
                        .limit(count)
                        .forEach(backup -> reasons.computeIfAbsent(backup.uid(), _ -> new ArrayList<>())
                                .add(reason));
            }
            return new CopyRetentionGuard(reasons);
        }

        /** Returns why the backup is kept; empty if its copies do not require it. */
        List<String> of(ScheduledBackup backup) {
            return reasons.getOrDefault(backup.uid(), List.of());
        }
    }
}
