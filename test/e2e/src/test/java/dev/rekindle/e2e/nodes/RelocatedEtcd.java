package dev.rekindle.e2e.nodes;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rewrites the paths and ports in texts about a node's etcd so that they address a second one. The test cluster may
 * have its own etcd at the original locations, which tests must not touch.
 */
final class RelocatedEtcd {
    /** The parent of all rewritten paths. */
    static final String ROOT = "/var/lib/rekindle/rehearsal";

    static final int CLIENT_PORT = 12379;

    private static final String ETCD = "rehearsal-etcd";
    private static final String CLIENT = "rehearsal-client";

    private static final Map<String, String> REPLACEMENTS = Map.ofEntries(
            Map.entry("/etc/kubernetes/manifests/etcd.yaml", "/etc/kubernetes/manifests/" + ETCD + ".yaml"),
            Map.entry("/etc/kubernetes/manifests/kube-apiserver.yaml", "/etc/kubernetes/manifests/" + CLIENT + ".yaml"),
            Map.entry("/etc/kubernetes/stopped/etcd.yaml", ROOT + "/stopped/" + ETCD + ".yaml"),
            Map.entry("/etc/kubernetes/stopped/kube-apiserver.yaml", ROOT + "/stopped/" + CLIENT + ".yaml"),
            Map.entry("/etc/kubernetes/stopped", ROOT + "/stopped"),
            Map.entry("/etc/kubernetes/pki/etcd", ROOT + "/pki"),
            Map.entry("/var/lib/rekindle", ROOT + "/backups"),
            Map.entry("/var/lib/rancher", ROOT + "/rancher"),
            Map.entry("/var/lib/etcd", ROOT + "/etcd"),
            Map.entry("10.0.0.1", "127.0.0.2"),
            // Only the initial backup runs, whatever the time of the test.
            Map.entry("17 * * * *", "@yearly"),
            Map.entry("2379", String.valueOf(CLIENT_PORT)),
            Map.entry("2380", "12380"),
            Map.entry("2381", "12381"),
            Map.entry("6443", "16443"));

    private static final Pattern PATTERN = Pattern.compile(REPLACEMENTS.keySet().stream()
            .sorted((a, b) -> b.length() - a.length())
            .map(Pattern::quote)
            .collect(Collectors.joining("|")));

    private RelocatedEtcd() {}

    /** Returns the names of a node's mirror pods. */
    static List<String> pods(String node) {
        return List.of(ETCD + "-" + node, CLIENT + "-" + node);
    }

    /** Replaces all paths and ports in one pass. */
    static String rewrite(String text) {
        return PATTERN.matcher(text).replaceAll(found -> Matcher.quoteReplacement(REPLACEMENTS.get(found.group())));
    }
}
