package dev.rekindle.controller;

import dev.rekindle.testing.Await;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Installs the CRDs of Rekindle and EtcdCluster. Test classes share the API server, so a test that changes one must
 * restore it.
 */
public final class InstalledCrds {
    private static final Path OURS = Path.of("..", "config", "crd");
    private static final Path ETCD_CLUSTERS =
            Path.of("..", "test", "e2e", "src", "test", "resources", "etcdclusters.yaml");
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private InstalledCrds() {}

    /** Installs them where one is missing, and waits until all are served. */
    public static void install(KubernetesClient admin) {
        Await.pollSlowly(
                "definitions that are being deleted to be gone",
                PATIENCE,
                () -> all(admin).stream().allMatch(one -> one.getMetadata().getDeletionTimestamp() == null));
        Set<String> there =
                all(admin).stream().map(one -> one.getMetadata().getName()).collect(Collectors.toSet());
        if (!there.containsAll(names())) {
            apply(admin, UnaryOperator.identity());
        }
        awaitServed(admin);
    }

    /** Applies them as they are committed, or changed, whatever is there. */
    static void apply(KubernetesClient admin, UnaryOperator<String> change) {
        for (Path file : files()) {
            try {
                var yaml = new ByteArrayInputStream(
                        change.apply(Files.readString(file)).getBytes(StandardCharsets.UTF_8));
                admin.load(yaml)
                        .items()
                        .forEach(item -> admin.resource(item).forceConflicts().serverSideApply());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static List<Path> files() {
        try (Stream<Path> ours = Files.list(OURS)) {
            return Stream.concat(
                            ours.filter(file -> file.toString().contains("rekindle.dev_")), Stream.of(ETCD_CLUSTERS))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Such as {@code etcdbackups.rekindle.dev}, whose file is {@code rekindle.dev_etcdbackups.yaml}. */
    private static Set<String> names() {
        return files().stream()
                .map(file -> file.getFileName().toString().replaceAll("(.*)_(.*)\\.yaml", "$2.$1"))
                .map(name -> name.equals("etcdclusters.yaml") ? "etcdclusters.operator.etcd.io" : name)
                .collect(Collectors.toSet());
    }

    private static List<CustomResourceDefinition> all(KubernetesClient admin) {
        return admin.apiextensions().v1().customResourceDefinitions().list().getItems();
    }

    /** Returns those that are installed. */
    static List<CustomResourceDefinition> installed(KubernetesClient admin) {
        Set<String> names = names();
        return all(admin).stream()
                .filter(one -> names.contains(one.getMetadata().getName()))
                .toList();
    }

    /** Waits until all are served, which is shortly after they are Established. */
    public static void awaitServed(KubernetesClient admin) {
        Await.pollSlowly(
                "the definitions to be served",
                PATIENCE,
                () -> all(admin).stream().allMatch(one -> isServed(admin, one)));
    }

    private static boolean isServed(KubernetesClient admin, CustomResourceDefinition one) {
        String version = "/apis/" + one.getSpec().getGroup() + "/"
                + one.getSpec().getVersions().getFirst().getName();
        String plural = one.getSpec().getNames().getPlural();
        return admin.raw(version + "/" + plural + "?limit=1") != null
                // Clients that know a kind by its name alone look for it there.
                && String.valueOf(admin.raw(version)).contains("\"" + plural + "\"");
    }
}
