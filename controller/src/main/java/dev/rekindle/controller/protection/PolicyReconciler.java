package dev.rekindle.controller.protection;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus.Trouble;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.Pages;
import dev.rekindle.controller.kube.UnknownValues;
import dev.rekindle.controller.protection.EtcdSearch.Found;
import dev.rekindle.controller.protection.PolicyStory.Standing;
import dev.rekindle.controller.protection.Reach.Unprotected;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reconciles EtcdBackupPolicies. Each pass starts from live state, so restarted and overlapping controllers need no
 * special handling. A pass writes nothing if everything is up to date.
 */
public final class PolicyReconciler implements Reconciler<EtcdBackupPolicy> {
    /** Short enough to protect a new etcd within its first minute. */
    private static final Duration USUALLY = Duration.ofSeconds(15);

    private static final Duration WHILE_AWAITED = Duration.ofSeconds(3);
    private static final Duration SOON = Duration.ofSeconds(1);

    /** A pass can seem long: clocks jump, and the client retries a failing webhook for 20 s. */
    private static final int MOST_PAUSES = 20;

    private final KubernetesClient client;
    private final EtcdSearch search;
    private final Install install;
    private final InstantSource clock;

    /** Creates the reconciler. The caller keeps ownership of the client. */
    public PolicyReconciler(KubernetesClient client, Install install, InstantSource clock) {
        this.client = client;
        this.search = new EtcdSearch(client);
        this.install = install;
        this.clock = clock;
    }

    @Override
    public UpdateControl<EtcdBackupPolicy> reconcile(EtcdBackupPolicy seen, Context<EtcdBackupPolicy> context) {
        UpdateControl<EtcdBackupPolicy> nothing = UpdateControl.noUpdate();
        return look(seen.getMetadata().getName()).map(nothing::rescheduleAfter).orElse(nothing);
    }

    /** Reconciles once. Returns the requeue delay, or empty if the policy is deleted. */
    Optional<Duration> look(String name) {
        Instant begin = clock.instant();
        List<EtcdBackupPolicy> policies =
                client.resources(EtcdBackupPolicy.class).list().getItems();
        Optional<EtcdBackupPolicy> live = policies.stream()
                .filter(policy -> policy.getMetadata().getName().equals(name))
                .filter(policy -> policy.getMetadata().getDeletionTimestamp() == null)
                .findFirst();
        if (live.isEmpty()) {
            return Optional.empty();
        }
        EtcdBackupPolicyStatus status = status(live.get(), policies);
        if (!isWritten(live.get(), status)) {
            return Optional.of(SOON);
        }
        boolean isAwaited = !Integer.valueOf(0).equals(status.awaited());
        return Optional.of(pause(Duration.between(begin, clock.instant()), isAwaited));
    }

    /**
     * Adds one interval for each second that the pass took. With thousands of etcds, passes then take a fifteenth of
     * the time, or a quarter while first backups are pending.
     */
    static Duration pause(Duration elapsed, boolean isAwaited) {
        return (isAwaited ? WHILE_AWAITED : USUALLY).multipliedBy(Math.clamp(1 + elapsed.toSeconds(), 1, MOST_PAUSES));
    }

    private EtcdBackupPolicyStatus status(EtcdBackupPolicy policy, List<EtcdBackupPolicy> policies) {
        var story = new PolicyStory(policy, clock.instant());
        try {
            UnknownValues.refuseIn(policy);
            // List schedules first, so that the search cannot miss the etcd of a schedule that was just created.
            List<EtcdBackupSchedule> schedules = Pages.of(
                            client.resources(EtcdBackupSchedule.class).inAnyNamespace())
                    .toList();
            Found found = search.find();
            Optional<EtcdBackupDestination> destination =
                    Optional.ofNullable(client.resources(EtcdBackupDestination.class)
                            .withName(policy.getSpec().destination().name())
                            .get());
            Optional<ProblemException> obstacle = obstacle(policy, destination);
            var reach = new Reach(policies, this::namespaceLabels);
            var protection = new Protection(
                    client, install, policy, reach, obstacle.isEmpty() ? destination : Optional.empty(), schedules);
            var standings = new LinkedHashMap<Etcd, Standing>();
            found.etcds().stream()
                    .filter(etcd -> reach.has(policy, etcd))
                    .forEach(etcd -> protection.of(etcd).ifPresent(standing -> standings.put(etcd, standing)));
            List<EtcdBackupSchedule> ours = schedules.stream()
                    .filter(schedule ->
                            Upkeep.isBy(schedule, policy.getMetadata().getName()))
                    .toList();
            restThoseOfNothing(found, ours, protection);
            boolean isForSystem = standings.isEmpty() && reach.isFor(policy, EtcdSearch.SYSTEM);
            List<Trouble> unprotected =
                    new Unprotected(policy, reach, schedules).among(found.etcds(), search.cozystackClusters());
            return story.told(
                    standings,
                    unprotected,
                    obstacle.or(() -> found.blindness(ours)),
                    isForSystem ? search.staticPods() : List.of());
        } catch (ProblemException e) {
            return story.failed(e);
        }
    }

    /**
     * Suspends the schedules of deleted etcds. If an etcd may only be invisible, a failing schedule is the safer
     * choice.
     */
    private static void restThoseOfNothing(Found found, List<EtcdBackupSchedule> ours, Protection protection) {
        Map<String, List<Etcd>> places = found.etcds().stream().collect(Collectors.groupingBy(Etcd::namespace));
        for (EtcdBackupSchedule schedule : ours) {
            BackupSource source = schedule.getSpec().template().source();
            List<Etcd> beside = places.getOrDefault(schedule.getMetadata().getNamespace(), List.of());
            if (source.endpoints() == null
                    && found.sees(schedule)
                    && beside.stream().noneMatch(etcd -> etcd.isMeantBy(source))) {
                protection.rest(schedule);
            }
        }
    }

    private static Optional<ProblemException> obstacle(
            EtcdBackupPolicy policy, Optional<EtcdBackupDestination> destination) {
        String name = policy.getSpec().destination().name();
        if (destination.isEmpty()) {
            return Optional.of(new ProblemException(
                    Reason.DESTINATION_NOT_FOUND,
                    "EtcdBackupDestination " + name + " does not exist; create it, or change spec.destination"));
        }
        Optional<EtcdBackupDestinationStatus> status =
                Optional.ofNullable(destination.get().getStatus());
        boolean isReady = status.flatMap(now -> Conditions.holding(now.conditions()))
                .filter(condition -> condition.type().equals(Condition.READY))
                .isPresent();
        return isReady
                ? Optional.empty()
                : Optional.of(new ProblemException(
                        Reason.DESTINATION_NOT_READY,
                        "destination " + name + " is not ready: "
                                + status.map(EtcdBackupDestinationStatus::message)
                                        .orElse("its first probe is pending")));
    }

    private Map<String, String> namespaceLabels(String name) {
        return Optional.ofNullable(client.namespaces().withName(name).get())
                .map(found -> found.getMetadata().getLabels())
                .orElse(Map.of());
    }

    /** Writes the status if it has changed. Returns false on a conflict. */
    private boolean isWritten(EtcdBackupPolicy live, EtcdBackupPolicyStatus status) {
        if (status.equals(live.getStatus())) {
            return true;
        }
        live.setStatus(status);
        try {
            client.resource(live).updateStatus();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return false;
            }
            throw e;
        }
    }
}
