package dev.rekindle.recovery.objects;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.rekindle.node.controlplane.EncryptionConfig;
import dev.rekindle.snapshot.Row;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds objects in a snapshot by their keys. It holds no values, and only the keys that were asked for. */
final class BackupObjects {
    static final int MAX_OBJECTS = 50_000;

    private static final String FIRST_NAMESPACE = "/namespaces/kube-system";

    /** What explains other objects is always loaded, which saves a pass over the file. */
    private static final Set<String> ALWAYS = Set.of(ObjectName.NAMESPACES, ObjectName.CRDS);

    /** Kubernetes' {@code SpecialDefaultResourcePrefixes}, in {@code pkg/kubeapiserver}. */
    private static final Map<String, String> STORED_AS = Map.of(
            "services/specs",
            "services",
            "services/endpoints",
            "endpoints",
            "minions",
            "nodes",
            "controllers",
            "replicationcontrollers",
            "ingress",
            "ingresses");

    /** Group, resource, namespace and name. Built-in resources have no group in their keys. */
    private static final Pattern KEY = Pattern.compile(
            "(?:([^/.]+\\.[^/]+)/)?(services/(?:specs|endpoints)|[^/.]+)/(?:([^/.]+)/)?(?!\\.\\.?$)([^/]+)");

    private final SnapshotFile file;
    private final EncryptionConfig keys;
    private final ResourceTypes types;
    private final Map<String, String> builtIn = new HashMap<>();
    private final Map<ObjectName, Row> rows = new TreeMap<>();
    private Predicate<ObjectName> loaded = _ -> false;
    private String root;

    /** Loads the keys of the wanted objects, and adds the resources that only the backup defines to {@code types}. */
    BackupObjects(
            SnapshotFile file,
            EncryptionConfig keys,
            ResourceTypes types,
            Optional<String> etcdPrefix,
            Predicate<ObjectName> wanted)
            throws IOException, CommandFailedException {
        this.file = file;
        this.keys = keys;
        this.types = types;
        Predicate<ObjectName> first = wanted.or(name -> ALWAYS.contains(name.resource()));
        root = ("/" + etcdPrefix.orElse("registry") + "/").replaceAll("/+", "/");
        load(first);
        if (rows.isEmpty()) {
            root = findRoot(etcdPrefix.isPresent());
            load(first);
        }
        for (ObjectName crd : names().filter(name -> name.is(ObjectName.CRDS) && !types.has(name.name()))
                .toList()) {
            find(crd).ifPresent(types::addDefined);
        }
    }

    private String findRoot(boolean wasGiven) throws IOException, CommandFailedException {
        List<String> roots = file.select(key -> new String(key, UTF_8).endsWith(FIRST_NAMESPACE), MAX_OBJECTS).stream()
                .map(row -> new String(row.keyBytes(), UTF_8).replace(FIRST_NAMESPACE, ""))
                .toList();
        if (roots.isEmpty()) {
            throw ErrorReport.usage(
                            "the snapshot holds no Kubernetes cluster", "for plain keys, run: rekindle recover --help")
                    .asException();
        }
        if (roots.size() > 1 || wasGiven) {
            throw ErrorReport.usage(
                            "the snapshot holds Kubernetes objects under " + String.join(", ", roots),
                            "choose one with --etcd-prefix")
                    .asException();
        }
        return roots.getFirst() + "/";
    }

    /** Makes these objects readable, if the backup has them. */
    void loadAll(Set<ObjectName> names) throws IOException, CommandFailedException {
        if (!names.stream().allMatch(loaded)) {
            load(Set.copyOf(names)::contains);
        }
    }

    /** Adds the keys of more objects, in one pass over the file. */
    void load(Predicate<ObjectName> wanted) throws IOException, CommandFailedException {
        List<Row> found = file.select(key -> nameOf(key).filter(wanted).isPresent(), MAX_OBJECTS + 1);
        if (found.size() > MAX_OBJECTS) {
            throw ErrorReport.usage(
                            "more than " + MAX_OBJECTS + " objects are chosen",
                            "name one type at a time, such as: configmaps")
                    .asException();
        }
        found.forEach(row -> rows.put(nameOf(row.keyBytes()).orElseThrow(), row));
        loaded = loaded.or(wanted);
    }

    private Optional<ObjectName> nameOf(byte[] key) {
        String text = new String(key, UTF_8);
        Matcher parts = KEY.matcher(text);
        if (!text.startsWith(root)
                || !parts.region(root.length(), text.length()).matches()) {
            return Optional.empty();
        }
        String resource = parts.group(1) != null
                ? parts.group(2) + "." + parts.group(1)
                : builtIn.computeIfAbsent(
                        STORED_AS.getOrDefault(parts.group(2), parts.group(2)),
                        plural -> types.called(plural)
                                .map(ResourceTypes.Type::resource)
                                .orElse(plural));
        return Optional.of(new ObjectName(resource, Objects.toString(parts.group(3), ""), parts.group(4)));
    }

    Stream<ObjectName> names() {
        return rows.keySet().stream();
    }

    boolean has(ObjectName name) {
        return rows.containsKey(name);
    }

    /** Returns the object if it is there and readable. */
    Optional<KubeObject> find(ObjectName name) {
        try {
            return has(name) ? Optional.of(read(name)) : Optional.empty();
        } catch (RefusedException _) {
            return Optional.empty();
        }
    }

    /** Returns whether the object's values must not be printed. */
    boolean isSecret(ObjectName name) {
        return name.is(ObjectName.SECRETS)
                || EncryptionConfig.keyOf(value(name)).isPresent();
    }

    KubeObject read(ObjectName name) throws RefusedException {
        ByteString value = value(name);
        KubeObject object = KubeObject.decode(
                name.resource(),
                keys.decrypt(row(name).keyBytes(), value)
                        .orElseThrow(
                                () -> lacksKey(EncryptionConfig.keyOf(value).orElseThrow())));
        if (!object.name().equals(name)) {
            throw new RefusedException("its key in etcd and its metadata name different objects");
        }
        StoredVersions.upgrade(object, types);
        return object;
    }

    private RefusedException lacksKey(String key) {
        String why = keys.has(key) ? "which has another secret here" : "which is not at hand";
        return new RefusedException(
                "it is encrypted with the key " + key + ", "
                        + (EncryptionConfig.isDecryptable(key)
                                ? why + "; pass the API server's file of that time with --encryption-config"
                                : "which only an API server with that provider can use; restore the backup on a spare control plane"));
    }

    private Row row(ObjectName name) {
        return Objects.requireNonNull(rows.get(name));
    }

    private ByteString value(ObjectName name) {
        try {
            return ByteString.copyFrom(file.value(row(name)).asByteBuffer());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
