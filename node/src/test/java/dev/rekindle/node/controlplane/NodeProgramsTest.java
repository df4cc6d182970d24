package dev.rekindle.node.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProgramsTest {
    private static final String STATIC_UID = "0123456789abcdef0123456789abcdef";

    @TempDir
    Path directory;

    @Test
    void prefersStaticPodToHost() throws IOException {
        program(directory);
        Path inPod = container("a", "etcd", "kube-system", STATIC_UID);

        assertThat(programs().find("etcd")).contains(inPod);
    }

    @Test
    void ignoresOtherAndEndedContainers() throws IOException {
        container("ordinary", "etcd", "kube-system", "01234567-89ab-cdef-0123-456789abcdef");
        container("tenant", "etcd", "default", STATIC_UID);
        container("sidecar", "metrics", "kube-system", STATIC_UID);
        program(bundle("ended").resolve("rootfs"));

        assertThat(programs().find("etcd")).isEmpty();
    }

    @Test
    void copiesProgramOfHost() throws IOException {
        Path onHost = program(directory);

        assertThat(programs().copy("etcd", directory).orElseThrow())
                .isEqualTo(directory.resolve("etcd"))
                .isExecutable()
                .hasSameBinaryContentAs(onHost);
        assertThat(programs().copy("kube-apiserver", directory)).isEmpty();
    }

    private NodePrograms programs() {
        return new NodePrograms(new NodeRoot(directory));
    }

    private Path bundle(String id) {
        return directory.resolve("run/containerd/io.containerd.runtime.v2.task/k8s.io/" + id);
    }

    private Path container(String id, String name, String namespace, String uid) throws IOException {
        Path program = program(bundle(id).resolve("rootfs"));
        Files.writeString(bundle(id).resolve("config.json"), """
                {"annotations": {"io.kubernetes.cri.container-name": "%s",
                  "io.kubernetes.cri.sandbox-namespace": "%s", "io.kubernetes.cri.sandbox-uid": "%s"}}
                """.formatted(name, namespace, uid));
        return program;
    }

    private static Path program(Path root) throws IOException {
        Path file = root.resolve("usr/local/bin/etcd");
        DurableFiles.write(file, new byte[] {1}, 0755);
        return file;
    }
}
