package dev.rekindle.controller.protection;

import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.NamespaceAccess;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.policy.LabelSet;
import dev.rekindle.controller.destination.Access;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides which policy owns an etcd. The narrowest matching policy wins, then the first by name. Creation time is not
 * used, because it changes when policies are applied again.
 */
final class Reach {
    private static final List<LabelSet> USUAL = List.of(
            new LabelSet(Map.of("app.kubernetes.io/name", "etcd")),
            new LabelSet(Map.of("app.kubernetes.io/component", "etcd")),
            new LabelSet(Map.of("app", "etcd")));

    private static final Comparator<EtcdBackupPolicy> NARROWEST_FIRST = Comparator.comparingInt(Reach::width)
            .thenComparing(policy -> policy.getMetadata().getName());

    private final List<EtcdBackupPolicy> policies;
    private final Function<String, Map<String, String>> namespaceLabels;
    private final Map<String, Map<String, String>> known = new HashMap<>();

    /** Ranks the policies. The labels of a namespace are fetched lazily, at most once. */
    Reach(List<EtcdBackupPolicy> policies, Function<String, Map<String, String>> namespaceLabels) {
        this.policies = policies.stream()
                .filter(policy -> policy.getMetadata().getDeletionTimestamp() == null)
                .sorted(NARROWEST_FIRST)
                .toList();
        this.namespaceLabels = namespaceLabels;
    }

    /** Returns whether this policy owns the etcd. */
    boolean has(EtcdBackupPolicy policy, Etcd etcd) {
        return policies.stream()
                .filter(one -> means(one, etcd))
                .findFirst()
                .filter(one ->
                        one.getMetadata().getName().equals(policy.getMetadata().getName()))
                .isPresent();
    }

    /** Returns whether any policy selects the etcd. */
    boolean isSelected(Etcd etcd) {
        return policies.stream().anyMatch(one -> means(one, etcd));
    }

    /** Returns whether the etcd's namespace may use the destination. */
    boolean permits(EtcdBackupDestination destination, Etcd etcd) {
        return isIn(destination.getSpec().namespaces(), etcd.namespace());
    }

    /** Returns whether the policy applies to the namespace. */
    boolean isFor(EtcdBackupPolicy policy, String namespace) {
        return isIn(policy.getSpec().namespaces(), namespace);
    }

    private boolean means(EtcdBackupPolicy policy, Etcd etcd) {
        boolean isMeant = switch (etcd.kind()) {
            case ETCD_CLUSTER -> true;
            case STATEFUL_SET ->
                Optional.ofNullable(policy.getSpec().statefulSets()).orElse(USUAL).stream()
                        .anyMatch(labels -> etcd.labels()
                                .entrySet()
                                .containsAll(labels.matchLabels().entrySet()));
        };
        return isMeant && isFor(policy, etcd.namespace());
    }

    private boolean isIn(NamespaceAccess access, String namespace) {
        Map<String, String> labels = access.from() == NamespaceAccess.From.LABELS
                ? known.computeIfAbsent(namespace, namespaceLabels)
                : Map.of();
        return Access.permits(access, namespace, labels);
    }

    private static int width(EtcdBackupPolicy policy) {
        return switch (policy.getSpec().namespaces().from()) {
            case NAMES -> 0;
            case LABELS -> 1;
            case ALL -> 2;
        };
    }
}
