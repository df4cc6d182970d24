package dev.rekindle.controller;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.RunningApiServer;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.S3Bucket;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * An API server with everything that {@code config/default} installs, and a namespace that is enabled as {@code config/namespace} says. The controller has
 * its account there, and no other right. People's objects are made by an administrator.
 */
final class Installation implements AutoCloseable {
    static final String SYSTEM = "rekindle-system";
    static final String ACCOUNT = "system:serviceaccount:" + SYSTEM + ":rekindle-controller";

    private static final Path CONFIG = Path.of("..", "config");
    private static final String PROTECTION =
            CONFIG.resolve("protection").resolve("role.yaml").toString();
    private static final Path ETCD_CLUSTERS =
            Path.of("..", "test", "e2e", "src", "test", "resources", "etcdclusters.yaml");
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final KubernetesApi api;
    private final RunningApiServer server;
    private final String namespace;
    private final ApiUser account;
    private final List<String> destinations = new ArrayList<>();
    private final List<String> policies = new ArrayList<>();

    private Installation(KubernetesApi api, RunningApiServer server, String namespace) {
        this.api = api;
        this.server = server;
        this.namespace = namespace;
        this.account = api.serviceAccount(SYSTEM, "rekindle-controller");
    }

    /** Installs what is missing, waits until all of it is in force, and removes what earlier tests have left. */
    static Installation of(KubernetesApi api, TestNamespace namespace) {
        var installation = new Installation(api, api.server(), namespace.name());
        installation.install();
        Leftovers.remove(installation.admin());
        return installation;
    }

    private void install() {
        if (admin().namespaces().withName(SYSTEM).get() == null) {
            kubectl("apply", "--server-side", "-k", CONFIG.resolve("crd").toString());
            kubectl("apply", "--server-side", "-f", ETCD_CLUSTERS.toString());
            InstalledCrds.awaitServed(admin());
            kubectl("apply", "--server-side", "-k", CONFIG.resolve("default").toString());
        }
        enable(namespace);
        // One right of each bound role. The controller cannot start without the first.
        awaitRight("list", "rekindle.dev", "etcdbackups", "");
        awaitRight("get", "", "secrets", SYSTEM);
        awaitRight("list", "discovery.k8s.io", "endpointslices", "default");
        Await.until("the policies to be in force", TIMEOUT, this::isInForce);
    }

    /** Deletes Rekindle's resources and CRDs. Namespaces, their labels, RoleBindings and Secrets stay. */
    void loseEverything() {
        close();
        destinations.clear();
        List<String> definitions = admin().apiextensions().v1().customResourceDefinitions().list().getItems().stream()
                .filter(one -> one.getSpec().getGroup().endsWith("rekindle.dev"))
                .map(one -> one.getMetadata().getName())
                .toList();
        definitions.forEach(name -> kubectl("delete", "crd", name, "--timeout=4m"));
    }

    /** Installs what {@link #loseEverything} has taken. */
    void installAgain() {
        kubectl("apply", "--server-side", "-k", CONFIG.resolve("crd").toString());
        InstalledCrds.awaitServed(admin());
        kubectl("apply", "--server-side", "-k", CONFIG.resolve("default").toString());
        Await.until("the policies to be in force", TIMEOUT, this::isInForce);
    }

    /** Lets Rekindle look for etcds, as {@code config/protection} does. */
    void allowProtection() {
        kubectl("apply", "--server-side", "-f", PROTECTION);
        awaitRight("list", "apps", "statefulsets", "");
    }

    /** A policy for the etcds of the namespace, and of the one that has the cluster's own, with these lines in its spec. */
    String policy(String destination, String lines) {
        String name = destination.replaceFirst("^d", "p");
        policies.add(name);
        apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupPolicy
                metadata: {name: %s}
                spec:
                  namespaces: {from: Names, names: [%s, kube-system]}
                  destination: {name: %s}
                """.formatted(name, namespace, destination) + lines.indent(2));
        return name;
    }

    /** Lets Rekindle work in a namespace, as its owner does. */
    void enable(String name) {
        kubectl(
                "apply",
                "--server-side",
                "-n",
                name,
                "-k",
                CONFIG.resolve("namespace").toString());
        admin().namespaces()
                .withName(name)
                .edit(one -> new NamespaceBuilder(one)
                        .editMetadata()
                        .addToLabels("rekindle.dev/restore", "enabled")
                        .endMetadata()
                        .build());
        awaitRight("get", "", "secrets", name);
    }

    /** Deletes the namespace's RoleBinding, and keeps its label. */
    void disable() {
        kubectl("delete", "-n", namespace, "-k", CONFIG.resolve("namespace").toString());
        Await.until("the right to be gone", TIMEOUT, () -> !isAllowed("get", "", "secrets", namespace));
    }

    /** RBAC changes take effect after a moment. An empty namespace means cluster-wide. */
    private void awaitRight(String verb, String group, String resource, String where) {
        Await.until(
                "the right to " + verb + " " + resource + " in '" + where + "'",
                TIMEOUT,
                () -> isAllowed(verb, group, resource, where));
    }

    private boolean isAllowed(String verb, String group, String resource, String where) {
        var review = new SubjectAccessReviewBuilder()
                .withNewSpec()
                .withUser(ACCOUNT)
                .withNewResourceAttributes()
                .withVerb(verb)
                .withGroup(group)
                .withResource(resource)
                .withNamespace(where)
                .endResourceAttributes()
                .endSpec()
                .build();
        return admin().resource(review).create().getStatus().getAllowed();
    }

    /**
     * Checks the lock's policy, which is applied late; the gate, which rejects all pods until its cache is filled; and
     * mutating policies, which have their own watch.
     */
    private boolean isInForce() {
        String pod = """
                apiVersion: v1
                kind: Pod
                metadata: {name: in-force, namespace: %s, labels: {%s}}
                spec: {containers: [{name: none, image: none}]}
                """;
        return isRefused(pod.formatted(namespace, "rekindle.dev/restore-gate: none"))
                && !isRefused(pod.formatted(namespace, ""))
                && isMarked(pod.formatted(namespace, "rekindle.dev/restore-trial: none"))
                && isRefused("""
                        apiVersion: apps/v1
                        kind: StatefulSet
                        metadata: {name: in-force, namespace: %s, annotations: {rekindle.dev/restore-lock: x}}
                        spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: none, image: none}]}}}
                        """.formatted(namespace));
    }

    private boolean isMarked(String yaml) {
        return dryRun(yaml)
                .map(one -> one.getMetadata().getAnnotations())
                .filter(annotations -> annotations.containsKey("rekindle.dev/restore-trial"))
                .isPresent();
    }

    private boolean isRefused(String yaml) {
        return dryRun(yaml).isEmpty();
    }

    /** Creates the object in a dry run; empty if it is rejected. */
    private Optional<HasMetadata> dryRun(String yaml) {
        try {
            return Optional.of(admin().resource(yaml).dryRun().create());
        } catch (KubernetesClientException refused) {
            return Optional.empty();
        }
    }

    KubernetesClient admin() {
        return server.client(api.admin());
    }

    KubernetesClient as(ApiUser user) {
        return server.client(user);
    }

    /** Returns the client configuration for the controller's ServiceAccount. */
    Config controller() {
        return server.config(account);
    }

    /** The same for a process. */
    Path kubeconfig() {
        return server.kubeconfig(account);
    }

    String namespace() {
        return namespace;
    }

    /** Applies documents of YAML as an administrator. */
    List<HasMetadata> apply(String yaml) {
        return admin().load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8))).items().stream()
                .<HasMetadata>map(item -> admin().resource(item).serverSideApply())
                .toList();
    }

    /** A destination that every namespace may use, with these lines in its spec. */
    String destination(String spec) {
        String name = "d" + destinations.size() + "-" + namespace;
        String fitting = name.substring(0, Math.min(63, name.length())).replaceAll("-+$", "");
        destinations.add(fitting);
        apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: %s}
                spec:
                  namespaces: {from: All}
                """.formatted(fitting) + spec.indent(2));
        return fitting;
    }

    /** A destination below {@code production/} in a bucket, with the server's keys. */
    String store(S3Bucket bucket) {
        return store(bucket, "");
    }

    /** The same with this line in the destination's spec. */
    String store(S3Bucket bucket, String more) {
        apply("""
                apiVersion: v1
                kind: Secret
                metadata: {name: store-keys, namespace: %s}
                stringData: {accessKeyID: %s, secretAccessKey: %s}
                """.formatted(SYSTEM, bucket.server().accessKey(), bucket.server().secretKey()));
        return destination("""
                s3:
                  bucket: %s
                  prefix: production/
                  endpoint: %s
                  plainHttp: Allowed
                  privateNetworks: Allowed
                  credentials: {from: Secret, secret: {name: store-keys}}
                %s
                """.formatted(bucket.name(), bucket.server().endpoint(), more));
    }

    /** A backup with these lines in its spec. */
    void backup(String name, String spec) {
        apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: %s, namespace: %s}
                spec:
                """.formatted(name, namespace) + spec.indent(2));
    }

    /** A restore with these lines in its spec. */
    void restore(String name, String spec) {
        apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: %s, namespace: %s}
                spec:
                """.formatted(name, namespace) + spec.indent(2));
    }

    /** Waits until an object of the namespace matches, and returns it. */
    <T extends HasMetadata> T await(Class<T> type, String name, String what, Predicate<T> wanted) {
        return await(type, name, what, wanted, () -> "");
    }

    /** The same, with details for the timeout message. */
    <T extends HasMetadata> T await(
            Class<T> type, String name, String what, Predicate<T> wanted, Supplier<String> details) {
        var find = new AtomicReference<Optional<T>>(Optional.empty());
        Await.pollSlowly(
                type.getSimpleName() + "/" + name + " to be " + what,
                TIMEOUT,
                () -> {
                    find.set(find(type, name).filter(wanted));
                    return find.get().isPresent();
                },
                () -> "; it is " + find(type, name) + details.get());
        return find.get().orElseThrow(); // as it was then; by now it may be something else
    }

    /** Asks for an object's deletion, and waits until it is gone. */
    <T extends HasMetadata> void delete(Class<T> type, String name) {
        admin().resources(type).inNamespace(namespace).withName(name).delete();
        Await.pollSlowly(
                type.getSimpleName() + "/" + name + " to be gone",
                TIMEOUT,
                () -> find(type, name).isEmpty(),
                () -> "; it is " + find(type, name));
    }

    /** An object of the namespace as it is now. */
    <T extends HasMetadata> Optional<T> find(Class<T> type, String name) {
        return Optional.ofNullable(
                admin().resources(type).inNamespace(namespace).withName(name).get());
    }

    /** Runs kubectl as the administrator, and returns its output. */
    String kubectl(String... arguments) {
        return asAdministrator(Command.of(TestCache.binary("kube-api", "kubectl"), arguments))
                .run()
                .orFail()
                .out();
    }

    /** Runs lines in the folder of the project, as a person pastes them into a shell. */
    CommandResult shell(String lines) {
        Path kubectl = TestCache.binary("kube-api", "kubectl");
        return asAdministrator(Command.of(
                        Path.of("/bin/sh"), "-ec", "cd ..; PATH=\"" + kubectl.getParent() + ":$PATH\"\n" + lines))
                .run();
    }

    private Command asAdministrator(Command command) {
        return command.environment(
                        "KUBECACHEDIR",
                        Path.of("target", "kubectl", namespace).toAbsolutePath().toString())
                .environment(
                        "KUBECONFIG",
                        server.kubeconfig(api.admin()).toAbsolutePath().toString())
                .within(Duration.ofMinutes(5));
    }

    /** Deletes what the controllers of later tests would reconcile. */
    @Override
    public void close() {
        if (!policies.isEmpty()) {
            policies.forEach(name ->
                    admin().resources(EtcdBackupPolicy.class).withName(name).delete());
            kubectl("delete", "--ignore-not-found", "-f", PROTECTION);
        }
        for (var type : List.of(EtcdBackupSchedule.class, EtcdBackup.class, EtcdRestore.class)) {
            for (HasMetadata left :
                    admin().resources(type).inNamespace(namespace).list().getItems()) {
                left.getMetadata().setFinalizers(List.of());
                admin().resource(left).patch();
                admin().resource(left).delete();
            }
        }
        destinations.forEach(name ->
                admin().resources(EtcdBackupDestination.class).withName(name).delete());
    }
}
