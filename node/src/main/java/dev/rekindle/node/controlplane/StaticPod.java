package dev.rekindle.node.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.snapshot.EtcdFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The manifest of a control plane's static pod.
 *
 * @param file where it is now: a pod is stopped by a dot before the name, because the kubelet ignores such files
 */
public record StaticPod(String file, JsonNode pod) {
    public static final String DIRECTORY = "/etc/kubernetes/manifests/";
    public static final String ETCD = "etcd";
    public static final String API_SERVER = "kube-apiserver";

    /** The pods that use etcd, or cache what they read from it. */
    public static final List<String> CLIENTS = List.of(API_SERVER, "kube-controller-manager", "kube-scheduler");

    /** Those that hold a lease. */
    public static final List<String> CONTROLLERS = CLIENTS.subList(1, CLIENTS.size());

    /** The pods that a restore stops, in that order. */
    public static final List<String> CONTROL_PLANE =
            Stream.concat(CLIENTS.stream(), Stream.of(ETCD)).toList();

    public static String runningFile(String name) {
        return DIRECTORY + name + ".yaml";
    }

    public static String stoppedFile(String name) {
        return DIRECTORY + "." + name + ".yaml";
    }

    /** Reads a running or stopped pod's manifest. */
    public static Optional<StaticPod> find(NodeRoot root, String name) throws IOException {
        for (String file : List.of(runningFile(name), stoppedFile(name))) {
            if (root.has(file)) {
                return Optional.of(new StaticPod(file, root.yaml(file)));
            }
        }
        return Optional.empty();
    }

    /** Reads all manifests. Like the kubelet, it skips what is no YAML. */
    static List<StaticPod> all(NodeRoot root) throws IOException {
        List<StaticPod> pods = new ArrayList<>();
        for (String file : root.filesIn(DIRECTORY)) {
            try {
                if (!file.startsWith(DIRECTORY + ".")
                        || CONTROL_PLANE.stream().map(StaticPod::stoppedFile).anyMatch(file::equals)) {
                    pods.add(new StaticPod(file, root.yaml(file)));
                }
            } catch (IOException _) {
                // It runs no pod.
            }
        }
        return pods;
    }

    private JsonNode container() {
        return pod.at("/spec/containers/0");
    }

    /** Returns the program and its arguments. */
    public List<String> command() {
        return Stream.concat(
                        container().path("command").valueStream(),
                        container().path("args").valueStream())
                .map(JsonNode::asText)
                .toList();
    }

    public EtcdFlags flags() {
        Map<String, String> variables = new HashMap<>();
        container()
                .path("env")
                .forEach(variable -> variables.put(
                        variable.path("name").asText(), variable.path("value").asText()));
        return new EtcdFlags(command(), variables);
    }

    public String image() {
        return container().path("image").asText();
    }

    /** Returns the image's tag, such as {@code v1.36.3}. */
    public Optional<String> tag() {
        String named = image().split("@", 2)[0];
        return named.lastIndexOf(':') > named.lastIndexOf('/')
                ? Optional.of(named.substring(named.lastIndexOf(':') + 1))
                : Optional.empty();
    }

    /** Returns the node's path for a path in the container, or empty if no hostPath volume has it. */
    public Optional<String> hostPath(String inContainer) {
        Path path = Path.of(inContainer).normalize();
        return container()
                .path("volumeMounts")
                .valueStream()
                .filter(mount -> path.startsWith(mount.path("mountPath").asText()))
                .max(Comparator.comparingInt(
                        mount -> mount.path("mountPath").asText().length()))
                .flatMap(mount -> pod.at("/spec/volumes")
                        .valueStream()
                        .filter(volume -> volume.path("name").equals(mount.path("name")) && volume.has("hostPath"))
                        .findFirst()
                        .map(volume -> Path.of(
                                        volume.at("/hostPath/path").asText(),
                                        mount.path("subPath").asText(),
                                        Path.of(mount.path("mountPath").asText())
                                                .relativize(path)
                                                .toString())
                                .toString()));
    }

    /** Returns the node's path for the file that a flag names. */
    public Optional<String> file(String flag) {
        return flags().get(flag).map(path -> hostPath(path).orElse(path));
    }

    /** Returns the node's paths of the keys, certificates and configuration files that its flags name. */
    List<String> namedFiles() {
        return command().stream()
                .filter(word -> word.matches("--[a-z-]+(file|config|key|certificate|authority)=/.*"))
                .flatMap(word -> hostPath(word.substring(word.indexOf('=') + 1)).stream())
                .toList();
    }

    /** Returns the manifest with these flags in place of those of the same names. */
    String withFlags(Map<String, String> replaced) throws IOException {
        JsonNode copy = pod.deepCopy();
        ArrayNode words = ((ObjectNode) copy.at("/spec/containers/0"))
                .withArrayProperty(container().has("args") ? "args" : "command");
        replaced.forEach((flag, value) -> {
            words.removeIf(word -> word.asText().startsWith("--" + flag + "="));
            words.add("--" + flag + "=" + value);
        });
        return NodeRoot.toYaml(copy);
    }
}
