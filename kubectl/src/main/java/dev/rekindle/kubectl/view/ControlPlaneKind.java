package dev.rekindle.kubectl.view;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.Predicate;

/** Where the cluster's own etcd runs, as far as its Nodes and the pods of kube-system show it. */
public enum ControlPlaneKind {
    KUBEADM("kubeadm"),
    KUBESPRAY("kubespray"),
    K3S("k3s"),
    RKE2("RKE2"),
    OPENSHIFT("OpenShift"),
    MANAGED("the provider holds this etcd"),
    TALOS("Talos gives snapshots through its own API; run: talosctl etcd snapshot"),
    K0S("k0s runs etcd outside the cluster; on each controller, run: rekindle keep --control-plane"),
    OTHER_DATASTORE(
            "no node runs etcd: the cluster uses SQLite, dqlite or an external datastore; back that up with its own tools"),
    EXTERNAL(
            "etcd runs outside the cluster; run rekindle keep on its hosts, and with --control-plane on the API hosts"),
    UNKNOWN("no node shows an etcd; unless a provider holds it, run rekindle keep on its hosts");

    private static final String ROLE = "node-role.kubernetes.io/";

    private final String description;

    ControlPlaneKind(String description) {
        this.description = description;
    }

    /** Detects the kind. Distributions come first, because some also have kubeadm's pods and labels. */
    public static ControlPlaneKind detect(List<JsonNode> nodes, List<JsonNode> kubeSystemPods) {
        if (reports(nodes, "osImage", "Talos")) {
            return TALOS;
        }
        if (reports(nodes, "kubeletVersion", "+k0s")) {
            return K0S;
        }
        if (hasLabel(nodes, "microk8s.io/cluster")) {
            return OTHER_DATASTORE;
        }
        boolean rke2 = reports(nodes, "kubeletVersion", "+rke2");
        if (hasLabel(nodes, K3S.nodeLabel()) && (rke2 || reports(nodes, "kubeletVersion", "+k3s"))) {
            return rke2 ? RKE2 : K3S;
        }
        if (hasLabel(nodes, "node.openshift.io/os_id")) {
            return hasLabel(nodes, OPENSHIFT.nodeLabel()) ? OPENSHIFT : MANAGED;
        }
        if (!hasLabel(nodes, KUBEADM.nodeLabel())) {
            boolean inCloud = reports(nodes, "kubeletVersion", "-eks-")
                    || reports(nodes, "kubeletVersion", "-gke.")
                    || nodes.stream()
                            .anyMatch(
                                    node -> node.at("/spec/providerID").asText().matches("(?!k3s:|rke2:|kind:).+"));
            return inCloud && !hasLabel(nodes, K3S.nodeLabel()) ? MANAGED : UNKNOWN;
        }
        return rke2 || reports(nodes, "kubeletVersion", "+k3s") ? OTHER_DATASTORE : ofStaticPods(kubeSystemPods);
    }

    private static ControlPlaneKind ofStaticPods(List<JsonNode> pods) {
        if (pods.stream().anyMatch(isComponent("etcd"))) {
            return KUBEADM;
        }
        List<JsonNode> servers =
                pods.stream().filter(isComponent("kube-apiserver")).toList();
        if (servers.isEmpty()) {
            return UNKNOWN;
        }
        return servers.stream().allMatch(ControlPlaneKind::usesLocalEtcdOfKubespray) ? KUBESPRAY : EXTERNAL;
    }

    private static boolean usesLocalEtcdOfKubespray(JsonNode apiServer) {
        String command = apiServer.at("/spec/containers/0/command").toString().replaceAll("[\\[\\]]", "");
        return command.contains("--etcd-cafile=/etc/ssl/etcd/")
                && command.contains("//" + apiServer.at("/status/hostIP").asText() + ":2379");
    }

    private static Predicate<JsonNode> isComponent(String name) {
        return pod -> pod.at("/metadata/labels/component").asText().equals(name);
    }

    private static boolean reports(List<JsonNode> nodes, String field, String text) {
        return nodes.stream()
                .anyMatch(node -> node.at("/status/nodeInfo/" + field).asText().contains(text));
    }

    private static boolean hasLabel(List<JsonNode> nodes, String key) {
        return nodes.stream().anyMatch(node -> node.at("/metadata/labels").has(key));
    }

    /** Returns whether the DaemonSet can back up this etcd. */
    public boolean isSupported() {
        return List.of(KUBEADM, KUBESPRAY, K3S, RKE2, OPENSHIFT).contains(this);
    }

    public boolean isManaged() {
        return this == MANAGED;
    }

    /** Returns the distribution's name if it is supported, and otherwise a clause that says what applies instead. */
    public String description() {
        return description;
    }

    /** Returns the key of the label that the nodes with etcd have. An upgraded OpenShift may have only the older one. */
    public String nodeLabel() {
        return ROLE
                + switch (this) {
                    case K3S, RKE2 -> "etcd";
                    case OPENSHIFT -> "master";
                    default -> "control-plane";
                };
    }
}
