package dev.rekindle.kubectl.cluster;

import dev.rekindle.kubectl.failure.PluginException;
import java.util.Locale;
import java.util.regex.Pattern;

/** An etcd in a namespace, written as {@code statefulset/etcd} or {@code etcdcluster/prod}. */
public record EtcdRef(Kind kind, String name) {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?");

    /** What runs the etcd. */
    public enum Kind {
        STATEFUL_SET,
        ETCD_CLUSTER
    }

    /** Parses the spellings that kubectl accepts, such as {@code sts/etcd} and {@code statefulset.apps/etcd}. */
    public static EtcdRef parse(String text) {
        int slash = text.indexOf('/');
        String name = text.substring(slash + 1);
        if (slash < 0 || !NAME.matcher(name).matches()) {
            throw invalid(text);
        }
        return switch (text.substring(0, slash).toLowerCase(Locale.ROOT)) {
            case "sts", "statefulset", "statefulsets", "statefulset.apps", "statefulsets.apps" ->
                new EtcdRef(Kind.STATEFUL_SET, name);
            case "etcdcluster", "etcdclusters", "etcdcluster.operator.etcd.io", "etcdclusters.operator.etcd.io" ->
                new EtcdRef(Kind.ETCD_CLUSTER, name);
            default -> throw invalid(text);
        };
    }

    private static PluginException invalid(String text) {
        return PluginException.usage(
                "'" + text + "' is not statefulset/NAME or etcdcluster/NAME", "kubectl rekindle status");
    }

    @Override
    public String toString() {
        return (kind == Kind.STATEFUL_SET ? "statefulset/" : "etcdcluster/") + name;
    }
}
