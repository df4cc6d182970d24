package dev.rekindle.node.controlplane;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The table of Kubernetes distributions. A node is of the first one whose sign it has. */
public enum Distribution {
    OPENSHIFT(root -> root.has(StaticPod.runningFile("etcd-pod")), Profile::openShift),
    RKE2(root -> root.has(Profile.rancherServer(root, "rke2") + "/tls/etcd"), root -> Profile.rancher(root, "rke2")),
    K3S(root -> root.has(Profile.rancherServer(root, "k3s") + "/tls/etcd"), root -> Profile.rancher(root, "k3s")),
    K0S(root -> root.has("/var/lib/k0s/pki/etcd"), Profile::k0s),
    /** Also a host with an API server whose etcd runs elsewhere. */
    KUBEADM(
            root -> StaticPod.find(root, StaticPod.ETCD).isPresent()
                    || (!root.has(LocalEtcd.ENVIRONMENT_FILE)
                            && StaticPod.find(root, StaticPod.API_SERVER).isPresent()),
            Profile::kubeadm),
    KUBESPRAY(root -> root.has(LocalEtcd.ENVIRONMENT_FILE), Profile::kubeadm),
    /** Runs no program of ours on its nodes. Only its restore can be prepared. */
    TALOS(_ -> false, _ -> {
        throw new IllegalStateException("Talos is never detected");
    });

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final Reader<Boolean> sign;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Reader<Profile> profile;

    private interface Reader<T> {
        T read(NodeRoot root) throws IOException;
    }

    Distribution(Reader<Boolean> sign, Reader<Profile> profile) {
        this.sign = sign;
        this.profile = profile;
    }

    /** Returns empty for a machine that runs no control plane's etcd. */
    public static Optional<Distribution> detect(NodeRoot root) throws IOException {
        for (Distribution distribution : values()) {
            if (distribution.sign.read(root)) {
                return Optional.of(distribution);
            }
        }
        return Optional.empty();
    }

    /** Returns the distribution that a manifest names, or empty for one of a later release. */
    public static Optional<Distribution> named(String name) {
        return Stream.of(values())
                .filter(distribution -> distribution.toString().equals(name))
                .findFirst();
    }

    /** Reads the settings of a node of this distribution. */
    public Profile profile(NodeRoot root) throws IOException {
        return profile.read(root);
    }

    /** Returns whether Rekindle restores its nodes itself. */
    public boolean isRestoredHere() {
        return this == KUBEADM || this == KUBESPRAY;
    }

    /** Returns the name in manifests. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
