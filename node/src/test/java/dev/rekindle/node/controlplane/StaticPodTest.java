package dev.rekindle.node.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StaticPodTest {
    @Test
    void replacesAndAddsFlagsInCopy() throws IOException {
        StaticPod pod =
                parse("spec: {containers: [{command: [etcd, --initial-cluster=a, --initial-cluster-state=new]}]}");

        assertThat(parse(pod.withFlags(Map.of("initial-cluster", "b", "name", "m1")))
                        .command())
                .containsExactlyInAnyOrder("etcd", "--initial-cluster=b", "--initial-cluster-state=new", "--name=m1");
        assertThat(pod.flags().get("initial-cluster")).contains("a");
    }

    @Test
    void replacesFlagInArgs() throws IOException {
        StaticPod pod = parse("spec: {containers: [{command: [etcd], args: [--name=a]}]}");

        assertThat(parse(pod.withFlags(Map.of("name", "b"))).command()).containsExactly("etcd", "--name=b");
    }

    private static StaticPod parse(String yaml) throws IOException {
        return new StaticPod("etcd.yaml", NodeRoot.parseYaml(yaml.getBytes(StandardCharsets.UTF_8), "etcd.yaml"));
    }
}
