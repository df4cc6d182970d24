package dev.rekindle.kubectl.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.kubectl.view.ControlPlaneKind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControlPlaneKindTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        KUBEADM         | ROLE/control-plane                  | v1.36.3        | etcd           | aws:///i-1
        KUBESPRAY       | ROLE/control-plane                  | v1.36.3        | kube-apiserver | 10.0.0.1
        EXTERNAL        | ROLE/control-plane                  | v1.36.3        | kube-apiserver | 10.0.0.11
        K3S             | ROLE/etcd                           | v1.33.1+k3s1   | none           | k3s://m1
        RKE2            | ROLE/etcd ROLE/control-plane        | v1.33.1+rke2r1 | etcd           | ''
        OTHER_DATASTORE | ROLE/control-plane                  | v1.33.1+k3s1   | none           | k3s://m1
        OTHER_DATASTORE | microk8s.io/cluster                 | v1.33.1        | none           | ''
        OPENSHIFT       | ROLE/master node.openshift.io/os_id | v1.33.1        | none           | ''
        MANAGED         | node.openshift.io/os_id             | v1.33.1        | none           | ''
        MANAGED         | ROLE/worker                         | v1.33.1-eks-1  | none           | ''
        MANAGED         | ROLE/worker                         | v1.33.1        | none           | azure:///vm
        TALOS           | ROLE/control-plane                  | Talos (v1.10)  | kube-apiserver | ''
        K0S             | ROLE/worker                         | v1.33.1+k0s    | none           | aws:///i-1
        UNKNOWN         | ROLE/worker                         | v1.36.3        | none           | ''
        UNKNOWN         | ROLE/control-plane                  | v1.36.3        | none           | aws:///i-1
        """)
    void detects(ControlPlaneKind kind, String labels, String version, String component, String providerOrEtcdHost) {
        var json = new ObjectMapper();
        ObjectNode node = json.createObjectNode();
        Stream.of(labels.replace("ROLE", "node-role.kubernetes.io").split(" ", -1))
                .forEach(key -> node.withObject("/metadata/labels").put(key, ""));
        node.withObject("/status/nodeInfo").put("kubeletVersion", version).put("osImage", version);
        node.withObject("/spec").put("providerID", providerOrEtcdHost);
        ObjectNode pod = json.createObjectNode();
        pod.withObject("/metadata/labels").put("component", component);
        pod.withObject("/status").put("hostIP", "10.0.0.1");
        pod.withArray("/spec/containers/0/command")
                .add("--etcd-cafile=/etc/ssl/etcd/ssl/ca.pem")
                .add("--etcd-servers=https://" + providerOrEtcdHost + ":2379");

        assertThat(ControlPlaneKind.detect(List.of(node), List.of(pod))).isEqualTo(kind);
    }
}
