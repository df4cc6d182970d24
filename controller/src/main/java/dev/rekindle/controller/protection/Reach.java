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
 * Which policy an etcd belongs to. Where several mean it, the narrower one has it, and of equals the first by name: so it follows from what they say and not from when they were created,
 * which changes when they are applied again.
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

    /**
     * That of these policies.
     *
     * @param namespaceLabels asked once for each namespace, and only where it matters
     */
    Reach(List<EtcdBackupPolicy> policies, Function<String, Map<String, String>> namespaceLabels) {
        this.policies = policies.stream()
                .filter(policy -> policy.getMetadata().getDeletionTimestamp() == null)
                .sorted(NARROWEST_FIRST)
                .toList();
        this.namespaceLabels = namespaceLabels;
    }

    /** Whether this policy has this etcd. */
    boolean has(EtcdBackupPolicy policy, Etcd etcd) {
        return policies.stream()
                .filter(one -> means(one, etcd))
                .findFirst()
                .filter(one ->
                        one.getMetadata().getName().equals(policy.getMetadata().getName()))
                .isPresent();
    }

    /** Whether any policy has this etcd. */
    boolean isSelected(Etcd etcd) {
        return policies.stream().anyMatch(one -> means(one, etcd));
    }

    /** Whether a destination takes backups of this etcd. */
    boolean permits(EtcdBackupDestination destination, Etcd etcd) {
        return isIn(destination.getSpec().namespaces(), etcd.namespace());
    }

    /** Whether a policy is for the etcds of a namespace. */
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
