package dev.rekindle.kubectl;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.terminal.Streams;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Runs the plugin in this JVM against the API server of a class with {@code @ApiServer}. No controller runs. */
public final class PluginFixture {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final KubernetesApi api;
    private final String namespace;

    private PluginFixture(KubernetesApi api, String namespace) {
        this.api = api;
        this.namespace = namespace;
    }

    /** Uses the server as it is. */
    public static PluginFixture bare(KubernetesApi api, TestNamespace namespace) {
        return new PluginFixture(api, namespace.name());
    }

    /** Applies {@code config/default} and the CRD of EtcdCluster if they are missing. The namespace is not enabled. */
    public static PluginFixture installed(KubernetesApi api, TestNamespace namespace) {
        PluginFixture fixture = bare(api, namespace);
        if (api.client().raw("/apis/apps/v1/namespaces/rekindle-system/deployments/rekindle-controller") == null
                || api.client().raw("/apis/operator.etcd.io/v1alpha1") == null) {
            fixture.kubectl("apply", "--server-side", "--force-conflicts", "-k", "../config/crd");
            fixture.kubectl("apply", "--server-side", "-f", "../test/e2e/src/test/resources/etcdclusters.yaml");
            Await.until(
                    "the CRDs to be served",
                    TIMEOUT,
                    () -> api.client().raw("/apis/operator.etcd.io/v1alpha1") != null);
            fixture.kubectl("apply", "--server-side", "--force-conflicts", "-k", "../config/default");
        }
        return fixture;
    }

    public String namespace() {
        return namespace;
    }

    public KubernetesClient admin() {
        return api.client();
    }

    /** Returns a client with the controller's account, which may write the status of resources. */
    public KubernetesClient controller() {
        return api.server().client(api.serviceAccount(Cluster.SYSTEM_NAMESPACE, "rekindle-controller"));
    }

    /** Returns a user who has these ClusterRoles in the test's namespace only. */
    public ApiUser tenant(String name, String... roles) {
        for (String role : roles) {
            apply("""
                    apiVersion: rbac.authorization.k8s.io/v1
                    kind: RoleBinding
                    metadata: {name: %1$s-%2$s}
                    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %2$s}
                    subjects: [{kind: User, name: %1$s}]
                    """.formatted(name, role));
        }
        return api.user(name);
    }

    /** Applies YAML documents as the administrator, by default in the test's namespace. */
    public void apply(String yaml) {
        for (HasMetadata item :
                admin().load(new ByteArrayInputStream(yaml.getBytes(UTF_8))).items()) {
            admin().resource(item)
                    .inNamespace(
                            yaml.contains(" namespace: ")
                                    ? Objects.requireNonNullElse(
                                            item.getMetadata().getNamespace(), namespace)
                                    : namespace)
                    .serverSideApply();
        }
    }

    /** Runs the plugin as the administrator. The context's namespace is the test's. */
    public CommandResult run(String... args) {
        return runAs(api.admin(), args);
    }

    public CommandResult runAs(ApiUser user, String... args) {
        return runWith(environment(user), "", args);
    }

    /** Runs the plugin with this environment. If {@code typed} is not empty, a user types it at a terminal. */
    public static CommandResult runWith(Map<String, String> environment, String typed, String... args) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        long start = System.nanoTime();
        int exit = KubectlRekindle.run(
                List.of(args),
                new Streams(new ByteArrayInputStream(typed.getBytes(UTF_8)), out, err, environment, !typed.isEmpty()));
        return new CommandResult(
                List.of(args),
                exit,
                out.toString(UTF_8),
                err.toString(UTF_8),
                Duration.ofNanos(System.nanoTime() - start));
    }

    /** Returns a KUBECONFIG for the user, whose context has the test's namespace. */
    public Map<String, String> environment(ApiUser user) {
        return Map.of("KUBECONFIG", kubeconfig(user, _ -> {}).toString());
    }

    /** Writes an edited kubeconfig for the user. */
    public Path kubeconfig(ApiUser user, Consumer<ObjectNode> edit) {
        try {
            Path original = api.server().kubeconfig(user);
            ObjectNode config =
                    admin().getKubernetesSerialization().unmarshal(Files.readString(original), ObjectNode.class);
            config.withObject("/contexts/0/context").put("namespace", namespace);
            edit.accept(config);
            return Files.writeString(
                    Files.createTempFile(original.getParent(), "plugin", ".yaml"),
                    admin().getKubernetesSerialization().asYaml(config));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs kubectl as the administrator, without a namespace, and returns its output. */
    public String kubectl(String... args) {
        return Command.of(TestCache.binary("kube-api", "kubectl"), args)
                .environment(
                        "KUBECACHEDIR",
                        Path.of("target", "kubectl", namespace).toAbsolutePath().toString())
                .environment("KUBECONFIG", api.server().kubeconfig(api.admin()).toString())
                .within(TIMEOUT)
                .run()
                .orFail()
                .out();
    }
}
