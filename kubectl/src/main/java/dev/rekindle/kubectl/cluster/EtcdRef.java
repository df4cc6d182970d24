package dev.rekindle.kubectl.cluster;

import dev.rekindle.api.KnownOwner;
import dev.rekindle.kubectl.failure.PluginException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An etcd in a namespace, written as {@code statefulset/etcd} or {@code etcdcluster/prod}. */
public record EtcdRef(Kind kind, String name) {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?");

    /** What runs the etcd. */
    public enum Kind {
        STATEFUL_SET("statefulset", "apps/v1", "statefulsets", null),
        ETCD_CLUSTER("etcdcluster", "operator.etcd.io/v1alpha1", "etcdclusters", null),
        DEPLOYMENT(KnownOwner.DEPLOYMENT),
        COZYSTACK(KnownOwner.COZYSTACK);

        private final String text;
        private final String apiVersion;
        private final String plural;
        private final @Nullable KnownOwner owner;

        Kind(KnownOwner owner) {
            this(owner.qualifiedKind().toLowerCase(Locale.ROOT), owner.apiVersion(), owner.plural(), owner);
        }

        Kind(String text, String apiVersion, String plural, @Nullable KnownOwner owner) {
            this.text = text;
            this.apiVersion = apiVersion;
            this.plural = plural;
            this.owner = owner;
        }

        /** Finds a kind as {@link #toString} writes it. */
        public static Optional<Kind> of(String text) {
            return Stream.of(values()).filter(kind -> kind.text.equals(text)).findFirst();
        }

        /** Finds the kind of a {@code source.owner} or {@code target.owner}. */
        public static Optional<Kind> ofOwner(String apiVersion, String kind) {
            return KnownOwner.of(apiVersion, kind)
                    .flatMap(known -> of(known.qualifiedKind().toLowerCase(Locale.ROOT)));
        }

        /** Returns the path of its API group and version. */
        public String api() {
            return "/apis/" + apiVersion;
        }

        public String group() {
            return apiVersion.substring(0, apiVersion.indexOf('/'));
        }

        public String plural() {
            return plural;
        }

        /** Returns the owner to name in a source or target; empty if the kind has a field of its own. */
        public Optional<KnownOwner> owner() {
            return Optional.ofNullable(owner);
        }

        @Override
        public String toString() {
            return text;
        }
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
            case "deploy", "deployment", "deployments", "deployment.apps", "deployments.apps" ->
                new EtcdRef(Kind.DEPLOYMENT, name);
            case "cozystack", "etcdcluster.etcd-operator.cozystack.io", "etcdclusters.etcd-operator.cozystack.io" ->
                new EtcdRef(Kind.COZYSTACK, name);
            default -> throw invalid(text);
        };
    }

    /** Returns the path of the object. */
    public String path(String namespace) {
        return kind.api() + "/namespaces/" + namespace + "/" + kind.plural() + "/" + name;
    }

    private static PluginException invalid(String text) {
        return PluginException.usage(
                "'" + text + "' is not statefulset/NAME, deployment/NAME, etcdcluster/NAME or cozystack/NAME",
                "kubectl rekindle status");
    }

    @Override
    public String toString() {
        return kind + "/" + name;
    }
}
