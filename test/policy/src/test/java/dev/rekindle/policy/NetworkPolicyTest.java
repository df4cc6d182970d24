package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the rules of the shipped network policies. Test clusters do not enforce them. */
class NetworkPolicyTest {
    /** A pod selector matches neither an etcd on the host network nor one outside the cluster. */
    @ParameterizedTest
    @ValueSource(strings = {"rekindle-controller", "rekindle-backup"})
    void allowsEgressToApiServerEtcdAndIdentityServicesOnAnyPort(String name) throws IOException {
        assertThat(policy(name).getSpec().getEgress())
                .filteredOn(rule -> rule.getTo().isEmpty())
                .flatMap(rule -> rule.getPorts())
                .as("a rule without a port is for all of them")
                .contains(new NetworkPolicyPort(null, null, "TCP"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rekindle-controller", "rekindle-volume"})
    void everyIngressPortRestrictsSources(String name) throws IOException {
        assertThat(policy(name).getSpec().getIngress())
                .isNotEmpty()
                .allSatisfy(rule -> assertThat(rule.getFrom()).isNotEmpty());
    }

    private static NetworkPolicy policy(String name) throws IOException {
        return Arrays.stream(Files.readString(Path.of("..", "..", "config", "manager", "network-policy.yaml"))
                        .split("(?m)^---$"))
                .map(text -> Serialization.unmarshal(text, NetworkPolicy.class))
                .filter(one -> one.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
