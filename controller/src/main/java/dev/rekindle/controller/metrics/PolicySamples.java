package dev.rekindle.controller.metrics;

import dev.rekindle.api.Condition;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus;
import dev.rekindle.controller.status.Conditions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Policy metrics. No other metric covers an etcd that has no schedule yet. */
final class PolicySamples {
    private PolicySamples() {}

    static Stream<Sample> of(List<EtcdBackupPolicy> policies) {
        return policies.stream().flatMap(PolicySamples::of);
    }

    private static Stream<Sample> of(EtcdBackupPolicy policy) {
        boolean ready = Optional.ofNullable(policy.getStatus())
                .flatMap(status -> Conditions.holding(status.conditions()))
                .filter(condition -> condition.type().equals(Condition.READY))
                .isPresent();
        return Stream.of(
                Sample.of(Metric.POLICY_READY, List.of(policy.getMetadata().getName()), ready),
                count(policy, "backed-up", EtcdBackupPolicyStatus::backedUp),
                count(policy, "awaited", EtcdBackupPolicyStatus::awaited),
                count(policy, "opted-out", EtcdBackupPolicyStatus::optedOut),
                count(policy, "troubled", EtcdBackupPolicyStatus::troubled));
    }

    private static Sample count(
            EtcdBackupPolicy policy, String standing, Function<EtcdBackupPolicyStatus, @Nullable Integer> of) {
        return new Sample(
                Metric.POLICY_ETCDS,
                List.of(policy.getMetadata().getName(), standing),
                Optional.ofNullable(policy.getStatus()).map(of).orElse(0));
    }
}
