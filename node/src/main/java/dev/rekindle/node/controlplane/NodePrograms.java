package dev.rekindle.node.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the programs of a node's control plane, which are usually only in containers. */
public record NodePrograms(NodeRoot root) {
    private static final List<String> CONTAINERD_STATES = List.of("/run/containerd", "/run/k3s/containerd");
    private static final List<String> DIRECTORIES = List.of("/usr/local/bin/", "/usr/bin/", "/var/lib/k0s/bin/");

    /** Returns the program of the running static pod with this name, or else the node's own. */
    public Optional<Path> find(String name) {
        return Stream.concat(
                        CONTAINERD_STATES.stream()
                                .flatMap(state ->
                                        Stream.ofNullable(root.resolve(state + "/io.containerd.runtime.v2.task/k8s.io")
                                                .toFile()
                                                .listFiles()))
                                .flatMap(Stream::of)
                                .map(bundle -> new NodeRoot(bundle.toPath()))
                                .filter(bundle -> isStaticPod(bundle, name))
                                .map(bundle -> new NodeRoot(bundle.resolve("/rootfs"))),
                        Stream.of(root))
                .flatMap(files -> DIRECTORIES.stream().map(directory -> files.resolve(directory + name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** The program will run as root, so no pod from the API may supply it. Only the kubelet's own UIDs have no dashes. */
    private static boolean isStaticPod(NodeRoot bundle, String name) {
        try {
            JsonNode annotations = bundle.yaml("/config.json").path("annotations");
            return annotations.path("io.kubernetes.cri.container-name").asText().equals(name)
                    && annotations
                            .path("io.kubernetes.cri.sandbox-namespace")
                            .asText()
                            .equals("kube-system")
                    && annotations
                            .path("io.kubernetes.cri.sandbox-uid")
                            .asText()
                            .matches("[0-9a-f]{32}");
        } catch (IOException _) {
            // The container has just ended.
            return false;
        }
    }

    /** Copies a program into a directory. In place, it would keep its container from being unmounted, and ask for its file's capabilities. */
    public Optional<Path> copy(String name, Path directory) throws IOException {
        Optional<Path> found = find(name);
        return found.isEmpty() ? found : Optional.of(Files.copy(found.get(), directory.resolve(name)));
    }
}
