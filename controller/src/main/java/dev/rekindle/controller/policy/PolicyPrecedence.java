package dev.rekindle.controller.policy;

import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.NamespaceAccess;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus.Trouble;
import dev.rekindle.api.policy.LabelSet;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.destination.Destinations.NamespaceMatcher;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides which policy owns an etcd. The narrowest matching policy wins, then the first by name. Creation time is not
 * used, because it changes when policies are applied again.
 */
final class PolicyPrecedence {
    private static final List<LabelSet> DEFAULT_SELECTORS = List.of(
            new LabelSet(Map.of("app.kubernetes.io/name", "etcd")),
            new LabelSet(Map.of("app.kubernetes.io/component", "etcd")),
            new LabelSet(Map.of("app", "etcd")),
            new LabelSet(Map.of("app.kubernetes.io/name", "kamaji-etcd")),
            new LabelSet(Map.of("app", "vcluster-etcd")),
            new LabelSet(Map.of("app.kubernetes.io/managed-by", "etcd-druid")));

    private static final Comparator<EtcdBackupPolicy> NARROWEST_FIRST = Comparator.comparingInt(PolicyPrecedence::width)
            .thenComparing(policy -> policy.getMetadata().getName());

    private static final Set<EtcdCandidate.State> EXPECTED_TO_RUN =
            Set.of(EtcdCandidate.State.ACTIVE, EtcdCandidate.State.UNREADY, EtcdCandidate.State.STATELESS);

    private final List<EtcdBackupPolicy> policies;
    private final Function<String, Map<String, String>> namespaceLabels;
    private final Map<String, Map<String, String>> labelCache = new HashMap<>();

    /** Ranks the policies. The labels of a namespace are fetched lazily, at most once. */
    PolicyPrecedence(List<EtcdBackupPolicy> policies, Function<String, Map<String, String>> namespaceLabels) {
        this.policies = policies.stream()
                .filter(policy -> policy.getMetadata().getDeletionTimestamp() == null)
                .sorted(NARROWEST_FIRST)
                .toList();
        this.namespaceLabels = namespaceLabels;
    }

    /** Returns whether this policy owns the etcd. */
    boolean owns(EtcdBackupPolicy policy, EtcdCandidate etcd) {
        return policies.stream()
                .filter(one -> selects(one, etcd))
                .findFirst()
                .filter(one ->
                        one.getMetadata().getName().equals(policy.getMetadata().getName()))
                .isPresent();
    }

    /** Returns whether any policy selects the etcd. */
    boolean isSelected(EtcdCandidate etcd) {
        return policies.stream().anyMatch(one -> selects(one, etcd));
    }

    /** Returns whether the etcd's namespace may use the destination. */
    boolean permits(EtcdBackupDestination destination, EtcdCandidate etcd) {
        return isIn(destination.getSpec().namespaces(), etcd.namespace());
    }

    /** Returns whether the policy applies to the namespace. */
    boolean appliesTo(EtcdBackupPolicy policy, String namespace) {
        return isIn(policy.getSpec().namespaces(), namespace);
    }

    private boolean selects(EtcdBackupPolicy policy, EtcdCandidate etcd) {
        boolean matches = switch (etcd.kind()) {
            case ETCD_CLUSTER, COZYSTACK -> true;
            case STATEFUL_SET, DEPLOYMENT ->
                Optional.ofNullable(policy.getSpec().statefulSets()).orElse(DEFAULT_SELECTORS).stream()
                        .anyMatch(labels -> etcd.labels()
                                .entrySet()
                                .containsAll(labels.matchLabels().entrySet()));
        };
        return matches && etcd.state() != EtcdCandidate.State.STATELESS && appliesTo(policy, etcd.namespace());
    }

    private boolean isIn(NamespaceAccess access, String namespace) {
        Map<String, String> labels = access.from() == NamespaceAccess.From.LABELS
                ? labelCache.computeIfAbsent(namespace, namespaceLabels)
                : Map.of();
        return NamespaceMatcher.permits(access, namespace, labels);
    }

    private static int width(EtcdBackupPolicy policy) {
        return switch (policy.getSpec().namespaces().from()) {
            case NAMES -> 0;
            case LABELS -> 1;
            case ALL -> 2;
        };
    }

    /** Finds the etcds in a policy's namespaces that no policy selects and no schedule backs up. */
    record UnprotectedEtcds(EtcdBackupPolicy policy, PolicyPrecedence precedence, List<EtcdBackupSchedule> schedules) {
        /** Returns them sorted by name. */
        List<Trouble> among(List<EtcdCandidate> candidates) {
            return candidates.stream()
                    .filter(etcd ->
                            etcd.runsEtcd() && EXPECTED_TO_RUN.contains(etcd.state()) && !precedence.isSelected(etcd))
                    .filter(etcd -> lacksSchedule(
                            etcd.namespace(), source -> etcd.matches(source) || names(source, etcd.name())))
                    .map(etcd -> new Trouble(
                            etcd.id(),
                            (etcd.state() == EtcdCandidate.State.STATELESS
                                            ? "a policy backs up a Deployment only if it has one replica and a claim; give it a schedule of its own"
                                            : "no policy selects its labels; add them to spec.statefulSets")
                                    + ", or annotate it with " + EtcdCandidate.BACKUP + "=" + EtcdCandidate.DISABLED))
                    .sorted(Comparator.comparing(Trouble::etcd))
                    .toList();
        }

        private boolean lacksSchedule(String namespace, Predicate<BackupSource> matchesEtcd) {
            return precedence.appliesTo(policy, namespace)
                    && schedules.stream()
                            .filter(schedule ->
                                    schedule.getMetadata().getNamespace().equals(namespace))
                            .map(schedule -> schedule.getSpec().template().source())
                            .noneMatch(matchesEtcd);
        }

        private static boolean names(BackupSource source, String name) {
            return source.endpoints() != null && source.endpoints().name().equals(name);
        }
    }
}
