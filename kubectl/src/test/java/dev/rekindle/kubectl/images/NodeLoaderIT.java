package dev.rekindle.kubectl.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.testing.Core;
import dev.rekindle.testing.StubScript;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripts stand in for the tools, most of which need Docker. */
class NodeLoaderIT {
    private static final LocalImage IMAGE =
            new LocalImage(new ImageName("cli", "1", ""), Path.of("/a b.tar"), List.of());

    @Core
    @ParameterizedTest
    @CsvSource({
        "n, kind://podman/dev/n, a, kind, load image-archive --name=dev",
        "k3d-my-dev-agent-0, k3s://n, a, k3d, image import --cluster=my-dev",
        "n, '', minikube.k8s.io/name, minikube, image load --profile=dev",
        "n, k3s://n, a, k3s, ctr --namespace=k8s.io images import"
    })
    void runsToolOfClusterAndReportsItsFailure(
            String name, String provider, String label, String tool, String arguments, @TempDir Path bin)
            throws IOException {
        StubScript.program(bin.resolve(tool), "echo \"got $*\" >&2; exit 1");
        NodeLoader loader = NodeLoader.of(List.of(node(name, provider, label)), Map.of("PATH", bin + ":/usr/bin:/bin"));

        assertThatThrownBy(() -> loader.load(IMAGE)).hasMessageEndingWith("failed: got " + arguments + " /a b.tar");
    }

    @Test
    void usesContainerdOnlyOnRequestAndForSingleNode() throws IOException {
        Node node = node("n", "", "a");
        var environment = Map.of("CONTAINERD_ADDRESS", "/node.sock");

        assertThat(NodeLoader.of(List.of(node), environment).command()).startsWith("ctr", "--address=/node.sock");
        assertThatThrownBy(() -> NodeLoader.of(List.of(node), Map.of())).hasMessageStartingWith("--load needs");
        assertThatThrownBy(() -> NodeLoader.of(List.of(node, node), environment))
                .hasMessageStartingWith("--load needs");
    }

    @Core
    @Test
    void refusesMinikubeWithDockerAndNoticesItsSilentFailure(@TempDir Path bin) throws Exception {
        Function<String, List<Node>> running = runtime -> List.of(node("n", "", "minikube.k8s.io/name")
                .edit()
                .withNewStatus()
                .withNewNodeInfo()
                .withContainerRuntimeVersion(runtime)
                .endNodeInfo()
                .endStatus()
                .build());
        assertThatThrownBy(() -> NodeLoader.of(running.apply("docker://28.1.1"), Map.of()))
                .hasMessageEndingWith("node n runs docker://28.1.1");

        NodeLoader loader = NodeLoader.of(running.apply("containerd://2.1.0"), Map.of("PATH", bin + ":/usr/bin:/bin"));
        StubScript.program(bin.resolve("minikube"), "exit 0");
        assertThatThrownBy(() -> loader.load(IMAGE)).hasMessageContaining("does not list rekindle/cli:1");
        StubScript.program(bin.resolve("minikube"), "[ \"$*\" != 'image ls --profile=dev' ] || echo rekindle/cli:1");
        loader.load(IMAGE);
    }

    private static Node node(String name, String provider, String label) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels(label, "dev")
                .endMetadata()
                .withNewSpec()
                .withProviderID(provider)
                .endSpec()
                .build();
    }
}
