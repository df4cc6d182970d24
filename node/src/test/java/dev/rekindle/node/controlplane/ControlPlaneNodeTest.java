package dev.rekindle.node.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.repository.manifest.ControlPlane;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a node below a directory, as the DaemonSet does. */
class ControlPlaneNodeTest {
    private NodeRoot root;

    @BeforeEach
    void writeNode(@TempDir Path directory) throws IOException {
        root = new NodeRoot(directory);
        write("/etc/hostname", "m1");
        write(StaticPod.runningFile(StaticPod.API_SERVER), """
                spec:
                  containers:
                  - command: [kube-apiserver, --advertise-address=10.0.0.1, --client-ca-file=/etc/kubernetes/pki/ca.crt,
                      "--etcd-servers=https://10.0.1.1:2379,https://10.0.1.2:2379"]
                """);
        write("/etc/kubernetes/pki/ca.key", "key");
        write("/etc/kubernetes/kubelet.conf", "client-key: /var/lib/kubelet/pki/kubelet-client-current.pem");
        write("/etc/kubernetes/admin.conf", "clusters: [{cluster: {server: 'https://api:6443'}}]");
        write("/disk/kubelet/config.yaml", "kind: KubeletConfiguration");
        write("/disk/kubelet/pki/client-1.pem", "pem");
        link("/var/lib/kubelet", "/disk/kubelet");
        link("/disk/kubelet/pki/kubelet-client-current.pem", "/var/lib/kubelet/pki/client-1.pem");
    }

    @Test
    void savesTheKubeletsFilesThroughAnAbsoluteLink() throws Exception {
        write("/etc/systemd/system/kubelet.service.d/20-own.conf", "[Service]\nEnvironmentFile=-/opt/kubelet.env\n");
        write("/opt/kubelet.env", "KUBELET_EXTRA_ARGS=\"--config-dir=/opt/kubelet.d --hostname-override Node-1\"");
        write("/opt/kubelet.d/10.conf", "maxPods: 77");

        assertThat(node().files().entries())
                .containsKeys(
                        "/var/lib/kubelet/config.yaml",
                        "/var/lib/kubelet/pki/client-1.pem",
                        "/etc/systemd/system/kubelet.service.d/20-own.conf",
                        "/opt/kubelet.env",
                        "/opt/kubelet.d/10.conf");
        assertThat(new Kubelet(root).nodeName()).isEqualTo("node-1");
        assertThat(node().profile().endpoints()).hasSize(2);
        assertThat(describe().gaps()).isEmpty();
    }

    @Test
    void savesSmallMountsAndNamesTheOthers() throws Exception {
        write(StaticPod.DIRECTORY + "haproxy.yml", """
                spec:
                  volumes:
                  - hostPath: {path: /etc/haproxy/}
                  - hostPath: {path: /etc/ssl/certs}
                  - hostPath: {path: /srv/large}
                  - hostPath: {path: /var/log/audit}
                """);
        write(StaticPod.DIRECTORY + "notes.txt", "a: [");
        for (String file : List.of(
                "/etc/haproxy/haproxy.cfg", "/etc/haproxy/old.log.1", "/etc/ssl/certs/a.pem", "/var/log/audit/a")) {
            write(file, "x");
        }
        write("/srv/large/file", "x".repeat(2 << 20));
        byte[] archive = node().archive();

        assertThat(FileArchive.parse(archive).entries().keySet())
                .filteredOn(name -> !name.matches("/(etc/kubernetes|var/lib/kubelet)/.*"))
                .containsExactly("/etc/haproxy/haproxy.cfg");
        assertThat(describe().leftOut().orElseThrow())
                .containsExactly("/srv/large (more than 1 MiB or 500 files)", "/var/log/audit (logs)");
        write("/etc/haproxy/haproxy.cfg", "a pod has written this");
        assertThat(node().isCurrent(archive)).isTrue();
        write("/etc/kubernetes/pki/ca.key", "rotated");
        assertThat(node().isCurrent(archive)).isFalse();
    }

    @Test
    void saysWhatCannotComeBack() throws Exception {
        write("/etc/kubernetes/admin.conf", "clusters: [{cluster: {server: 'https://10.0.0.1:6443'}}]");
        assertThat(describe().gaps().orElseThrow()).singleElement().asString().contains("controlPlaneEndpoint");

        Files.delete(root.resolve("/etc/kubernetes/pki/ca.key"));
        Files.delete(root.resolve("/var/lib/kubelet/pki/client-1.pem"));
        assertThat(describe().gaps().orElseThrow())
                .satisfiesExactly(
                        gap -> assertThat(gap).contains("kubelet-client-current.pem cannot be found"),
                        gap -> assertThat(gap).contains("only at its old address", "ca.key"));
    }

    @Test
    void findsK3sByADropInAndByItsUnit() throws Exception {
        write("/etc/rancher/k3s/config.yaml", "data-dir: /replaced");
        write("/etc/rancher/k3s/config.yaml.d/10.yaml", "data-dir: /data");
        write("/data/server/tls/etcd/client.crt", "x");
        assertThat(Distribution.detect(root)).contains(Distribution.K3S);

        write("/etc/systemd/system/k3s.service", """
                EnvironmentFile=-/etc/systemd/system/%N.service.env
                ExecStart=/usr/local/bin/k3s \\
                    server \\
                \t'--data-dir' \\
                \t'/flag' \\

                """);
        write("/etc/systemd/system/k3s.service.env", "K3S_URL=x");
        assertThat(Distribution.K3S.profile(root).paths())
                .contains(
                        "/flag/server/token", "/etc/systemd/system/k3s.service", "/etc/systemd/system/k3s.service.env");
    }

    private ControlPlaneNode node() throws Exception {
        return ControlPlaneNode.detect(root, List.of());
    }

    private ControlPlane describe() throws Exception {
        return node().describe(Optional.empty(), 0);
    }

    private void write(String file, String text) throws IOException {
        DurableFiles.write(root.resolve(file), text.getBytes(StandardCharsets.UTF_8), 0644);
    }

    private void link(String link, String target) throws IOException {
        Files.createDirectories(root.locate(link).getParent());
        Files.createSymbolicLink(root.locate(link), Path.of(target));
    }
}
