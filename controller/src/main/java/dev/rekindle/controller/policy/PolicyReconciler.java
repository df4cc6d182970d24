package dev.rekindle.controller.policy;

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
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.kube.StatusWriter;
import dev.rekindle.controller.kube.UnknownEnumValues;
import dev.rekindle.controller.policy.EtcdSearch.EtcdSearchResult;
import dev.rekindle.controller.policy.PolicyPrecedence.UnprotectedEtcds;
import dev.rekindle.controller.policy.PolicyStatusTransitions.ProtectionState;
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
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private static final Duration PENDING_INTERVAL = Duration.ofSeconds(3);
    private static final Duration CONFLICT_RETRY = Duration.ofSeconds(1);

    /** A pass can seem long: clocks jump, and the client retries a failing webhook for 20 s. */
    private static final int MAX_INTERVALS = 20;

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
        return runPass(seen.getMetadata().getName())
                .map(nothing::rescheduleAfter)
                .orElse(nothing);
    }

    /** Reconciles once. Returns the requeue delay, or empty if the policy is deleted. */
    Optional<Duration> runPass(String name) {
        Instant start = clock.instant();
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
        if (!tryWriteStatus(live.get(), status)) {
            return Optional.of(CONFLICT_RETRY);
        }
        boolean isAwaited = !Integer.valueOf(0).equals(status.awaited());
        return Optional.of(requeueDelay(Duration.between(start, clock.instant()), isAwaited));
    }

    /**
     * Adds one interval for each second that the pass took. With thousands of etcds, passes then take a fifteenth of
     * the time, or a quarter while first backups are pending.
     */
    static Duration requeueDelay(Duration elapsed, boolean isAwaited) {
        return (isAwaited ? PENDING_INTERVAL : INTERVAL)
                .multipliedBy(Math.clamp(1 + elapsed.toSeconds(), 1, MAX_INTERVALS));
    }

    private EtcdBackupPolicyStatus status(EtcdBackupPolicy policy, List<EtcdBackupPolicy> policies) {
        var transitions = new PolicyStatusTransitions(policy, clock.instant());
        try {
            UnknownEnumValues.requireKnownSpec(policy);
            // List schedules first, so that the search cannot miss the etcd of a schedule that was just created.
            List<EtcdBackupSchedule> schedules = PagedList.of(
                            client.resources(EtcdBackupSchedule.class).inAnyNamespace())
                    .toList();
            EtcdSearchResult found = search.find();
            Optional<EtcdBackupDestination> destination =
                    Optional.ofNullable(client.resources(EtcdBackupDestination.class)
                            .withName(policy.getSpec().destination().name())
                            .get());
            Optional<ProblemException> destinationProblem = destinationProblem(policy, destination);
            var precedence = new PolicyPrecedence(policies, this::namespaceLabels);
            var pass = new PolicyPass(
                    client,
                    install,
                    policy,
                    precedence,
                    destinationProblem.isEmpty() ? destination : Optional.empty(),
                    schedules);
            var states = new LinkedHashMap<EtcdCandidate, ProtectionState>();
            found.etcds().stream()
                    .filter(etcd -> precedence.owns(policy, etcd))
                    .forEach(etcd -> pass.reconcile(etcd, clock.instant()).ifPresent(state -> states.put(etcd, state)));
            List<EtcdBackupSchedule> ours = schedules.stream()
                    .filter(schedule -> ManagedSchedule.isManagedBy(
                            schedule, policy.getMetadata().getName()))
                    .toList();
            suspendOrphanedSchedules(found, ours, pass);
            boolean isForSystem = states.isEmpty() && precedence.appliesTo(policy, EtcdSearch.SYSTEM_NAMESPACE);
            List<Trouble> unprotected = new UnprotectedEtcds(policy, precedence, schedules).among(found.etcds());
            return transitions.reconciled(
                    states,
                    unprotected,
                    destinationProblem.or(() -> found.unservedCrdProblem(ours)),
                    isForSystem ? search.staticPods() : List.of());
        } catch (ProblemException e) {
            return transitions.failed(e);
        }
    }

    /**
     * Suspends the schedules of deleted etcds. If an etcd may only be invisible, a failing schedule is the safer
     * choice.
     */
    private static void suspendOrphanedSchedules(
            EtcdSearchResult found, List<EtcdBackupSchedule> ours, PolicyPass pass) {
        Map<String, List<EtcdCandidate>> byNamespace =
                found.etcds().stream().collect(Collectors.groupingBy(EtcdCandidate::namespace));
        for (EtcdBackupSchedule schedule : ours) {
            BackupSource source = schedule.getSpec().template().source();
            List<EtcdCandidate> inNamespace =
                    byNamespace.getOrDefault(schedule.getMetadata().getNamespace(), List.of());
            if (source.endpoints() == null
                    && found.canSee(schedule)
                    && inNamespace.stream().noneMatch(etcd -> etcd.matches(source))) {
                pass.suspendOrphan(schedule);
            }
        }
    }

    private static Optional<ProblemException> destinationProblem(
            EtcdBackupPolicy policy, Optional<EtcdBackupDestination> destination) {
        String name = policy.getSpec().destination().name();
        if (destination.isEmpty()) {
            return Optional.of(new ProblemException(
                    Reason.DESTINATION_NOT_FOUND,
                    "EtcdBackupDestination " + name + " does not exist; create it, or change spec.destination"));
        }
        Optional<EtcdBackupDestinationStatus> status =
                Optional.ofNullable(destination.get().getStatus());
        boolean isReady = status.flatMap(now -> Conditions.active(now.conditions()))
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
    private boolean tryWriteStatus(EtcdBackupPolicy live, EtcdBackupPolicyStatus status) {
        try {
            StatusWriter.once(client, live, status);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return false;
            }
            throw e;
        }
    }
}
