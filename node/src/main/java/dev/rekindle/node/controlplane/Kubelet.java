package dev.rekindle.node.controlplane;

import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings of a node's kubelet. */
public record Kubelet(NodeRoot root) {
    public static final String FLAGS_FILE = "/var/lib/kubelet/kubeadm-flags.env";
    private static final String KUBECONFIG = "/etc/kubernetes/kubelet.conf";
    private static final List<String> FLAG_FILES =
            List.of(FLAGS_FILE, "/etc/default/kubelet", "/etc/sysconfig/kubelet");
    private static final Pattern NODE_USER = Pattern.compile("CN=system:node:([^,]+)");

    /** Returns the value of a flag such as {@code --config}. */
    public Optional<String> flag(String name) throws IOException {
        return SystemdUnit.flag(new SystemdUnit(root, "kubelet").words(FLAG_FILES), name);
    }

    /** Returns its units, flags, configuration and certificates. Some may not exist. */
    List<String> paths() throws IOException {
        List<String> paths = new ArrayList<>(FLAG_FILES);
        paths.addAll(new SystemdUnit(root, "kubelet").paths());
        paths.addAll(List.of(configuration(), certificates(), "/var/lib/kubelet/instance-config.yaml"));
        for (String name : List.of("--config-dir", "--kubeconfig", "--image-credential-provider-config")) {
            flag(name).filter(path -> path.startsWith("/")).ifPresent(paths::add);
        }
        return paths;
    }

    private String configuration() throws IOException {
        return flag("--config").filter(path -> path.startsWith("/")).orElse("/var/lib/kubelet/config.yaml");
    }

    /** Returns the directory of its certificates. */
    public String certificates() throws IOException {
        return flag("--cert-dir").filter(path -> path.startsWith("/")).orElse("/var/lib/kubelet/pki");
    }

    /** Returns the link to its client certificate and key. */
    public String clientFile() throws IOException {
        return certificates() + "/kubelet-client-current.pem";
    }

    /** Returns the files without which it does not start, and that the node lacks. */
    List<String> missing() throws IOException {
        List<String> needed = new ArrayList<>(List.of(configuration()));
        // The kubelet of a host that runs only etcd has no API server.
        if (StaticPod.find(root, StaticPod.API_SERVER).isPresent()) {
            needed.add(KUBECONFIG);
            if (root.text(List.of(KUBECONFIG)).contains(clientFile())) {
                needed.add(clientFile());
            }
        }
        return needed.stream().filter(path -> !Files.exists(root.resolve(path))).toList();
    }

    /** Returns its client certificate, unless it has never had one. */
    public Optional<X509Certificate> certificate() throws IOException {
        return root.certificate(clientFile());
    }

    /** Returns the only Node that its certificate lets it register. */
    public Optional<String> certifiedName() throws IOException {
        return certificate()
                .map(certificate ->
                        NODE_USER.matcher(certificate.getSubjectX500Principal().getName()))
                .filter(Matcher::find)
                .map(user -> user.group(1));
    }

    /** Returns the Node that it registers at its next start. */
    public String nodeName() throws IOException {
        Optional<String> given = flag("--hostname-override");
        return given.isPresent() ? given.get().toLowerCase(Locale.ROOT) : root.hostname();
    }
}
