package dev.rekindle.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.Kubelet;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoveTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.1 | 10.0.0.9 | https://10.0.0.1:2380,https://10.0.0.10:2380 | https://10.0.0.9:2380,https://10.0.0.10:2380
            10.0.0.1 | 10.0.0.9 | 110.0.0.1 1.10.0.0.1 10x0x0x1 at 10.0.0.1.   | 110.0.0.1 1.10.0.0.1 10x0x0x1 at 10.0.0.9.
            fd00::1  | fd00::9  | https://[fd00::1]:6443 fd00::1:2 fd00::1a    | https://[fd00::9]:6443 fd00::1:2 fd00::1a
            """)
    void replacesOnlyTheWholeAddress(String old, String address, String before, String after) {
        assertThat(new Move("a", "a", old, address).withNewAddress(before)).isEqualTo(after);
    }

    @Test
    void keepsEditsAndRenamesOnlyInFlags() {
        FileArchive files = new FileArchive(new TreeMap<>())
                .with("/etcd.yaml", ByteString.copyFromUtf8("""
                        # master runs this
                        - --name=master
                        - --initial-cluster=master-2=https://10.0.0.2:2380,master=https://10.0.0.1:2380
                        """), 0600)
                .with(Kubelet.FLAGS_FILE, ByteString.copyFromUtf8("KUBELET_KUBEADM_ARGS=\"--node-ip=10.0.0.1\""), 0644)
                .with("/program", ByteString.copyFromUtf8("\0 10.0.0.1"), 0755);

        FileArchive moved = new Move("master", "cp", "10.0.0.1", "10.0.0.9").apply(files, true);

        assertThat(moved.changedSince(files).entries().values())
                .map(entry -> entry.content().toStringUtf8())
                .containsExactly("""
                        # master runs this
                        - --name=cp
                        - --initial-cluster=master-2=https://10.0.0.2:2380,cp=https://10.0.0.9:2380
                        """, "KUBELET_KUBEADM_ARGS=\"--hostname-override=cp --node-ip=10.0.0.9\"");
    }
}
