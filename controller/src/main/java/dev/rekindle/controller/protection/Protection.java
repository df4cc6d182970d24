package dev.rekindle.controller.protection;

import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.protection.PolicyStory.Standing;
import dev.rekindle.controller.protection.Upkeep.FromPolicy;
import dev.rekindle.controller.status.Problems.NoAnswer;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One pass of a policy: ensures that each etcd has a schedule, and reports whether it is backed up. */
final class Protection {
    private static final Logger LOG = LoggerFactory.getLogger(Protection.class);
    private static final String ACCOUNT = "rekindle-controller";
    private static final String RBAC = "rbac.authorization.k8s.io";

    /** Status codes that indicate a concurrent change, which the next pass handles. */
    private static final Set<Integer> OVERTAKEN =
            Set.of(HttpURLConnection.HTTP_CONFLICT, HttpURLConnection.HTTP_NOT_FOUND);

    private final KubernetesClient client;
    private final Install install;
    private final EtcdBackupPolicy policy;
    private final Reach reach;
    private final Optional<EtcdBackupDestination> destination;
    private final Map<String, List<EtcdBackupSchedule>> schedules;

    /**
     * Creates a pass.
     *
     * @param destination the policy's destination; empty while it is not ready, and then no schedule is created or
     *     moved to it
     * @param schedules the schedules of all namespaces
     */
    Protection(
            KubernetesClient client,
            Install install,
            EtcdBackupPolicy policy,
            Reach reach,
            Optional<EtcdBackupDestination> destination,
            List<EtcdBackupSchedule> schedules) {
        this.client = client;
        this.install = install;
        this.policy = policy;
        this.reach = reach;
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
    Optional<Standing> of(Etcd etcd) {
        try {
            return Optional.of(caredFor(etcd));
        } catch (KubernetesClientException e) {
            if (NoAnswer.is(e)) {
                throw e;
            }
            if (isTerminating(etcd.namespace())) {
                return Optional.empty();
            }
            return Optional.of(OVERTAKEN.contains(e.getCode()) ? new Standing.Awaited() : refused(etcd, e));
        }
    }

    private static Standing refused(Etcd etcd, KubernetesClientException answer) {
        String said = Optional.ofNullable(answer.getStatus())
                .flatMap(status -> Optional.ofNullable(status.getMessage()))
                .orElse("HTTP " + answer.getCode());
        String remedy = answer.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                ? "; to grant Rekindle access, run: kubectl apply -n " + etcd.namespace() + " -k config/namespace"
                : "";
        return new Standing.Troubled("the API server rejected its EtcdBackupSchedule: " + said + remedy);
    }

    private Standing caredFor(Etcd etcd) {
        List<EtcdBackupSchedule> covering = schedules.getOrDefault(etcd.namespace(), List.of()).stream()
                .filter(schedule -> new Upkeep(schedule).covers(etcd))
                .toList();
        Optional<EtcdBackupSchedule> ours =
                covering.stream().filter(Upkeep::isByPolicy).findFirst();
        Optional<EtcdBackupSchedule> persons = covering.stream()
                .filter(schedule -> !Upkeep.isByPolicy(schedule))
                .findFirst();
        if (etcd.state() == Etcd.State.BEING_RESTORED) {
            return persons.or(() -> ours)
                    .map(schedule -> Standing.of(schedule, etcd))
                    .orElseGet(Standing.Awaited::new);
        }
        var wanted = new FromPolicy(policy, etcd);
        Optional<String> pause = pause(etcd, persons);
        Optional<Standing> locked = lockedOut(etcd);
        Optional<FromPolicy> followed =
                destination.isPresent() && locked.isEmpty() ? Optional.of(wanted) : Optional.empty();
        Optional<EtcdBackupSchedule> changed =
                ours.flatMap(schedule -> new Upkeep(schedule).next(followed, Optional.of(etcd.created()), pause));
        changed.ifPresent(next -> write(next, pause));
        if (persons.isPresent()) {
            return Standing.of(persons.get(), etcd);
        }
        boolean isWantedBack =
                ours.filter(schedule -> new Upkeep(schedule).isTakenUpAgain()).isPresent();
        if (pause.isPresent() && !isWantedBack) {
            return new Standing.OptedOut();
        }
        if (ours.isPresent()) {
            return changed.isPresent() ? new Standing.Awaited() : standing(ours.get(), etcd, locked);
        }
        return locked.orElseGet(() -> begun(wanted));
    }

    /** Reports trouble if a schedule should follow the policy but cannot, even if its old destination still works. */
    private static Standing standing(EtcdBackupSchedule ours, Etcd etcd, Optional<Standing> locked) {
        boolean follows = !ours.getSpec().suspend() && new Upkeep(ours).isAsWritten();
        return locked.filter(_ -> follows).orElseGet(() -> Standing.of(ours, etcd));
    }

    private static Optional<String> pause(Etcd etcd, Optional<EtcdBackupSchedule> persons) {
        return switch (etcd.state()) {
            case OPTED_OUT ->
                Optional.of(etcd.called() + " has the annotation " + Etcd.BACKUP + ": " + Etcd.DISABLED
                        + "; remove it to resume");
            case AT_REST -> Optional.of(etcd.called() + " has no replicas; scale it up to resume");
            case WANTED, BEING_RESTORED ->
                persons.map(other -> "EtcdBackupSchedule " + other.getMetadata().getName()
                        + " backs up the same etcd; delete it to resume");
        };
    }

    /** Suspends the schedule of a deleted etcd until the etcd is recreated. Its backups are kept. */
    void rest(EtcdBackupSchedule schedule) {
        try {
            Optional<String> pause = Optional.of("its etcd no longer exists; backups resume when it is recreated");
            new Upkeep(schedule).next(Optional.empty(), Optional.empty(), pause).ifPresent(next -> write(next, pause));
        } catch (KubernetesClientException e) {
            if (NoAnswer.is(e)) {
                throw e;
            }
            // The schedule was changed or deleted concurrently, or access to its namespace was revoked.
            LOG.debug("schedule {} was not updated: {}", schedule.getMetadata().getName(), e.getMessage());
        }
    }

    /** Updates the schedule with optimistic locking. */
    private void write(EtcdBackupSchedule next, Optional<String> pause) {
        client.resource(next).update();
        LOG.atInfo()
                .addKeyValue("policy", policy.getMetadata().getName())
                .log(
                        "updated schedule {}/{}: {}",
                        next.getMetadata().getNamespace(),
                        next.getMetadata().getName(),
                        pause.orElse("it now matches the policy"));
    }

    private Optional<Standing> lockedOut(Etcd etcd) {
        return destination
                .filter(one -> !reach.permits(one, etcd))
                .map(one -> new Standing.Troubled("namespace " + etcd.namespace() + " may not use destination "
                        + one.getMetadata().getName() + "; allow it in the destination's spec.namespaces"));
    }

    private Standing begun(FromPolicy wanted) {
        Etcd etcd = wanted.etcd();
        if (destination.isEmpty()) {
            return new Standing.Awaited();
        }
        boolean justNow = grantAccess(etcd.namespace());
        try {
            for (String name : wanted.names()) {
                if (isThere(wanted, name)) {
                    return new Standing.Awaited();
                }
            }
        } catch (KubernetesClientException e) {
            if (justNow && e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return new Standing.Awaited(); // A new RoleBinding takes effect within a second.
            }
            throw e;
        }
        return new Standing.Troubled("other EtcdBackupSchedules already use the names "
                + String.join(" and ", wanted.names()) + "; create a schedule for this etcd manually");
    }

    /** Creates the schedule. Returns false if a schedule for another etcd has the name. */
    private boolean isThere(FromPolicy wanted, String name) {
        Etcd etcd = wanted.etcd();
        try {
            client.resource(wanted.schedule(name)).create();
            LOG.atInfo()
                    .addKeyValue("policy", policy.getMetadata().getName())
                    .log("found {} in {}; created EtcdBackupSchedule {}", etcd.called(), etcd.namespace(), name);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            EtcdBackupSchedule other = client.resources(EtcdBackupSchedule.class)
                    .inNamespace(etcd.namespace())
                    .withName(name)
                    .get();
            return other != null && new Upkeep(other).covers(etcd);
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
