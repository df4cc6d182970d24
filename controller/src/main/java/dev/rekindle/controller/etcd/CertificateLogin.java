package dev.rekindle.controller.etcd;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/** Whether etcd accepts the common name of a client certificate as a login ({@code --client-cert-auth}). */
public enum CertificateLogin {
    ON,
    OFF,
    /** The pod spec does not show all settings. */
    UNKNOWN;

    /** Reads the setting from a pod's container. */
    public static CertificateLogin of(Pod pod, String container) {
        Optional<EtcdContainer> etcd = EtcdContainer.named(pod, container);
        Optional<String> flag = etcd.flatMap(found -> found.setting("client-cert-auth"));
        if (flag.isPresent()) {
            return flag.get().equalsIgnoreCase("true") || flag.get().equals("1") ? ON : OFF;
        }
        return etcd.filter(CertificateLogin::showsSettings).isPresent() ? OFF : UNKNOWN;
    }

    /**
     * Returns true if the flags are in the container spec itself, rather than in a file, a ConfigMap or a script. Every
     * etcd that serves clients needs {@code --listen-client-urls}, so that flag shows where they are.
     */
    private static boolean showsSettings(EtcdContainer etcd) {
        return etcd.setting("listen-client-urls").isPresent()
                && etcd.setting("config-file").isEmpty()
                && etcd.container().getEnvFrom().isEmpty();
    }
}
