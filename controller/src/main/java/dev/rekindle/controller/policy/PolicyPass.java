package dev.rekindle.controller.policy;

import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.policy.ManagedSchedule.DesiredSchedule;
import dev.rekindle.controller.policy.PolicyStatusTransitions.ProtectionState;
import dev.rekindle.controller.status.Problems.ApiUnreachable;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One pass of a policy: ensures that each etcd has a schedule, and reports whether it is backed up. */
final class PolicyPass {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyPass.class);
    private static final String ACCOUNT = "rekindle-controller";
    private static final String RBAC = "rbac.authorization.k8s.io";

    /** Status codes that indicate a concurrent change, which the next pass handles. */
    private static final Set<Integer> CONCURRENT_CHANGE =
            Set.of(HttpURLConnection.HTTP_CONFLICT, HttpURLConnection.HTTP_NOT_FOUND);

    private final KubernetesClient client;
    private final Install install;
    private final EtcdBackupPolicy policy;
    private final PolicyPrecedence precedence;
    private final Optional<EtcdBackupDestination> destination;
    private final Map<String, List<EtcdBackupSchedule>> schedules;

    /**
     * Creates a pass.
     *
     * @param destination the policy's destination; empty while it is not ready, and then no schedule is created or
     *     moved to it
     * @param schedules the schedules of all namespaces
     */
    PolicyPass(
            KubernetesClient client,
            Install install,
            EtcdBackupPolicy policy,
            PolicyPrecedence precedence,
            Optional<EtcdBackupDestination> destination,
            List<EtcdBackupSchedule> schedules) {
        this.client = client;
        this.install = install;
        this.policy = policy;
        this.precedence = precedence;
        this.destination = destination;
        this.schedules = schedules.stream()
                .filter(schedule -> schedule.getMetadata().getDeletionTimestamp() == null)
                .collect(
                        Collectors.groupingBy(schedule -> schedule.getMetadata().getNamespace()));
    }

    /**
     * Reconciles one etcd and returns its state, or empty if its namespace is terminating. An API error for one etcd,
     * such as a failing webhook, does not affect the others.
     */
    Optional<ProtectionState> reconcile(EtcdCandidate etcd, Instant now) {
        if (etcd.isStarting(now)) {
            return Optional.of(new ProtectionState.Awaited());
        }
        try {
            return Optional.of(ensureSchedule(etcd));
        } catch (KubernetesClientException e) {
            if (ApiUnreachable.is(e)) {
                throw e;
            }
            if (isTerminating(etcd.namespace())) {
                return Optional.empty();
            }
            return Optional.of(
                    CONCURRENT_CHANGE.contains(e.getCode()) ? new ProtectionState.Awaited() : refused(etcd, e));
        }
    }

    private static ProtectionState refused(EtcdCandidate etcd, KubernetesClientException failure) {
        String message = Optional.ofNullable(failure.getStatus())
                .flatMap(status -> Optional.ofNullable(status.getMessage()))
                .orElse("HTTP " + failure.getCode());
        String remedy = failure.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                ? "; to grant Rekindle access, run: kubectl rekindle enable " + etcd.namespace()
                        + "; or in a clone, run: kubectl apply -n " + etcd.namespace() + " -k config/namespace"
                : "";
        return new ProtectionState.Troubled("the API server rejected its EtcdBackupSchedule: " + message + remedy);
    }

    private ProtectionState ensureSchedule(EtcdCandidate etcd) {
        List<EtcdBackupSchedule> covering = schedules.getOrDefault(etcd.namespace(), List.of()).stream()
                .filter(schedule -> new ManagedSchedule(schedule).covers(etcd))
                .toList();
        Optional<EtcdBackupSchedule> managed =
                covering.stream().filter(ManagedSchedule::isManaged).findFirst();
        Optional<EtcdBackupSchedule> userSchedule = covering.stream()
                .filter(schedule -> !ManagedSchedule.isManaged(schedule))
                .findFirst();
        if (etcd.state() == EtcdCandidate.State.BEING_RESTORED) {
            return userSchedule
                    .or(() -> managed)
                    .map(schedule -> ProtectionState.of(schedule, etcd))
                    .orElseGet(ProtectionState.Awaited::new);
        }
        var wanted = new DesiredSchedule(policy, etcd);
        Optional<String> pauseReason = pauseReason(etcd, userSchedule);
        Optional<ProtectionState> denied = accessDenied(etcd);
        Optional<DesiredSchedule> followed =
                destination.isPresent() && denied.isEmpty() ? Optional.of(wanted) : Optional.empty();
        Optional<EtcdBackupSchedule> changed = managed.flatMap(
                schedule -> new ManagedSchedule(schedule).next(followed, Optional.of(etcd.created()), pauseReason));
        changed.ifPresent(next -> write(next, pauseReason));
        if (userSchedule.isPresent()) {
            return ProtectionState.of(userSchedule.get(), etcd);
        }
        boolean resumedByUser = managed.filter(schedule -> new ManagedSchedule(schedule).isResumedByUser())
                .isPresent();
        if (pauseReason.isPresent() && !resumedByUser) {
            return new ProtectionState.OptedOut();
        }
        if (managed.isPresent()) {
            return changed.isPresent() ? new ProtectionState.Awaited() : state(managed.get(), etcd, denied);
        }
        return denied.orElseGet(() -> createSchedule(wanted));
    }

    /** Reports trouble if a schedule should follow the policy but cannot, even if its old destination still works. */
    private static ProtectionState state(
            EtcdBackupSchedule managed, EtcdCandidate etcd, Optional<ProtectionState> denied) {
        boolean follows = !managed.getSpec().suspend() && new ManagedSchedule(managed).isUnedited();
        return denied.filter(_ -> follows).orElseGet(() -> ProtectionState.of(managed, etcd));
    }

    private static Optional<String> pauseReason(EtcdCandidate etcd, Optional<EtcdBackupSchedule> userSchedule) {
        return switch (etcd.state()) {
            case OPTED_OUT ->
                Optional.of(etcd.displayName() + " has the annotation " + EtcdCandidate.BACKUP + ": "
                        + EtcdCandidate.DISABLED + "; remove it to resume");
            case SCALED_TO_ZERO -> Optional.of(etcd.displayName() + " has no replicas; scale it up to resume");
            case ACTIVE, BEING_RESTORED, UNREADY, STATELESS ->
                userSchedule.map(other -> "EtcdBackupSchedule "
                        + other.getMetadata().getName() + " backs up the same etcd; delete it to resume");
        };
    }

    /** Suspends the schedule of a deleted etcd until the etcd is recreated. Its backups are kept. */
    void suspendOrphan(EtcdBackupSchedule schedule) {
        try {
            Optional<String> pauseReason =
                    Optional.of("its etcd no longer exists; backups resume when it is recreated");
            new ManagedSchedule(schedule)
                    .next(Optional.empty(), Optional.empty(), pauseReason)
                    .ifPresent(next -> write(next, pauseReason));
        } catch (KubernetesClientException e) {
            if (ApiUnreachable.is(e)) {
                throw e;
            }
            // The schedule was changed or deleted concurrently, or access to its namespace was revoked.
            LOG.debug("schedule {} was not updated: {}", schedule.getMetadata().getName(), e.getMessage());
        }
    }

    /** Updates the schedule with optimistic locking. */
    private void write(EtcdBackupSchedule next, Optional<String> pauseReason) {
        client.resource(next).update();
        LOG.atInfo()
                .addKeyValue("policy", policy.getMetadata().getName())
                .log(
                        "updated schedule {}/{}: {}",
                        next.getMetadata().getNamespace(),
                        next.getMetadata().getName(),
                        pauseReason.orElse("it now matches the policy"));
    }

    private Optional<ProtectionState> accessDenied(EtcdCandidate etcd) {
        return destination
                .filter(one -> !precedence.permits(one, etcd))
                .map(one -> new ProtectionState.Troubled("namespace " + etcd.namespace() + " may not use destination "
                        + one.getMetadata().getName() + "; allow it in the destination's spec.namespaces"));
    }

    private ProtectionState createSchedule(DesiredSchedule wanted) {
        EtcdCandidate etcd = wanted.etcd();
        if (destination.isEmpty()) {
            return new ProtectionState.Awaited();
        }
        boolean justGranted = grantAccess(etcd.namespace());
        try {
            for (String name : wanted.names()) {
                if (tryCreate(wanted, name)) {
                    return new ProtectionState.Awaited();
                }
            }
        } catch (KubernetesClientException e) {
            if (justGranted && e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return new ProtectionState.Awaited(); // A new RoleBinding takes effect within a second.
            }
            throw e;
        }
        return new ProtectionState.Troubled("other EtcdBackupSchedules already use the names "
                + String.join(" and ", wanted.names()) + "; create a schedule for this etcd manually");
    }

    /** Creates the schedule. Returns false if a schedule for another etcd has the name. */
    private boolean tryCreate(DesiredSchedule wanted, String name) {
        EtcdCandidate etcd = wanted.etcd();
        try {
            client.resource(wanted.schedule(name)).create();
            LOG.atInfo()
                    .addKeyValue("policy", policy.getMetadata().getName())
                    .log("found {} in {}; created EtcdBackupSchedule {}", etcd.displayName(), etcd.namespace(), name);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            EtcdBackupSchedule other = client.resources(EtcdBackupSchedule.class)
                    .inNamespace(etcd.namespace())
                    .withName(name)
                    .get();
            return other != null && new ManagedSchedule(other).covers(etcd);
        }
    }

    /**
     * Creates the RoleBinding of {@code config/namespace}, with permission from {@code config/protection}. Returns true
     * if it is new, and so may not be effective yet.
     */
    private boolean grantAccess(String namespace) {
        try {
            client.resource(new RoleBindingBuilder()
                            .withNewMetadata()
                            .withName(ACCOUNT)
                            .withNamespace(namespace)
                            .endMetadata()
                            .withNewRoleRef(RBAC, "ClusterRole", "rekindle-enabled-namespace")
                            .addNewSubject("", "ServiceAccount", ACCOUNT, install.namespace())
                            .build())
                    .create();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    private boolean isTerminating(String namespace) {
        Namespace found = client.namespaces().withName(namespace).get();
        return found == null || found.getMetadata().getDeletionTimestamp() != null;
    }
}
