package dev.rekindle.policy;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/** An API server with {@code config/crd} and {@code config/policy}, and a namespace that has opted in. */
final class Policies {
    static final String IMAGE = "rekindle/localize:0.1.0-SNAPSHOT";
    static final String ROOT_IMAGE = IMAGE + "-root";
    static final String LOCALIZE = "restore-localize";
    static final String LOCK = "rekindle.dev/restore-lock";
    static final String CONTROLLER = "system:serviceaccount:rekindle-system:rekindle-controller";

    private static final Path CONFIG = Path.of("..", "..", "config");
    private static final Duration SOON = Duration.ofSeconds(60);

    private final KubernetesApi api;
    private final String namespace;
    private final KubernetesClient controller;

    private Policies(KubernetesApi api, String namespace) {
        this.api = api;
        this.namespace = namespace;
        // The name is what the policies look at; what its role allows is another matter.
        this.controller = api.server().client(api.user(CONTROLLER, "system:masters"));
    }

    /** Applies definitions and policies as their README says, and waits until they are in force. */
    static Policies install(KubernetesApi api, TestNamespace namespace) {
        var policies = new Policies(api, namespace.name());
        policies.optIn(namespace.name());
        if (!policies.areInForce()) {
            policies.kubectl(
                    "apply", "--server-side", "-k", CONFIG.resolve("crd").toString());
            policies.kubectl("wait", "--for=condition=Established", "crd", "--all", "--timeout=60s");
            policies.apply(policies.rendered(CONFIG.resolve("policy")));
            Await.until("the policies to be in force", SOON, policies::areInForce);
        }
        return policies;
    }

    /** Installs everything as {@code config/before-1.36} says, for one command after the definitions. */
    static Policies installBefore136(KubernetesApi api, TestNamespace namespace) {
        var policies = new Policies(api, namespace.name());
        policies.optIn(namespace.name());
        policies.kubectl("apply", "--server-side", "-k", CONFIG.resolve("crd").toString());
        policies.kubectl("wait", "--for=condition=Established", "crd", "--all", "--timeout=60s");
        policies.applyDirectory("before-1.36", "");
        Await.until("the policies to be in force", SOON, policies::areInForce);
        return policies;
    }

    /** Installs everything as {@code config/default} says, for one command. */
    static Policies installAll(KubernetesApi api, TestNamespace namespace) {
        Policies policies = install(api, namespace);
        policies.applyDirectory("default", "");
        return policies;
    }

    /** Applies a directory of {@code config} as the administrator, into a namespace where it names none itself. */
    void applyDirectory(String directory, String where) {
        kubectl(
                "apply",
                "--server-side",
                "-n",
                where,
                "-k",
                CONFIG.resolve(directory).toString());
    }

    /** Labels a namespace as its owner does who wants restores there. */
    void optIn(String name) {
        api.client()
                .namespaces()
                .withName(name)
                .edit(one -> new NamespaceBuilder(one)
                        .editMetadata()
                        .addToLabels("rekindle.dev/restore", "enabled")
                        .endMetadata()
                        .build());
    }

    /**
     * schedule-marks is the last one that kubectl applies, and the API server hears of them in that order. A pod is refused for as long as it has not found the
     * kinds that others of them read.
     */
    private boolean areInForce() {
        Map<String, Object> marked = Requests.with(
                Requests.backup(Requests.named("statefulSet", "etcd")),
                "metadata",
                Map.of("name", "in-force", "labels", Map.of("rekindle.dev/schedule", "x")));
        return refusal(() -> api.client().raw(collection(namespace, marked) + "?dryRun=All", "POST", marked))
                        .contains("are set by Rekindle")
                && refusal(Shape.PLAIN_FLAGS.pod()).isEmpty();
    }

    /**
     * Waits until the API server lets somebody do what a rule says: it hears of roles and bindings a moment after it has taken them.
     *
     * @param where a namespace; empty for all of them, and for what is in none
     */
    void awaitRight(ApiUser user, String where, PolicyRule rule) {
        var review = new SubjectAccessReviewBuilder()
                .withNewSpec()
                .withUser(user.name())
                .withNewResourceAttributes()
                .withNamespace(where)
                .withVerb(rule.getVerbs().getFirst())
                .withGroup(rule.getApiGroups().getFirst())
                .withResource(rule.getResources().getFirst())
                .withName(rule.getResourceNames().stream().findFirst().orElse(""))
                .endResourceAttributes()
                .endSpec()
                .build();
        Await.until(
                "the API server to know the rights of " + user.name(),
                SOON,
                () -> api.client().resource(review).create().getStatus().getAllowed());
    }

    /** What kubectl makes of a directory with a kustomization. */
    String rendered(Path directory) {
        return kubectl("kustomize", directory.toString());
    }

    /** Applies a text of objects as the administrator. */
    void apply(String yaml) {
        try {
            Path file = Files.writeString(Files.createTempFile(Path.of("target"), "apply", ".yaml"), yaml);
            kubectl("apply", "--server-side", "-f", file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The warnings that kubectl prints when it applies a file in a dry run. */
    String warnings(Path file) {
        return run("apply", "--dry-run=server", "-n", namespace, "-f", file.toString())
                .err();
    }

    private String kubectl(String... arguments) {
        return run(arguments).out();
    }

    private CommandResult run(String... arguments) {
        return Command.of(TestCache.binary("kube-api", "kubectl"), arguments)
                .environment(
                        "KUBECACHEDIR",
                        Path.of("target", "kubectl", namespace).toAbsolutePath().toString())
                .environment("KUBECONFIG", api.server().kubeconfig(api.admin()).toString())
                .within(Duration.ofMinutes(2))
                .run()
                .orFail();
    }

    String namespace() {
        return namespace;
    }

    KubernetesClient admin() {
        return api.client();
    }

    KubernetesClient controller() {
        return controller;
    }

    KubernetesClient as(ApiUser user) {
        return api.server().client(user);
    }

    /** Writes an order as the controller, and waits until the API server acts on it. */
    void order(Order order, Shape shape) {
        order(order);
        Await.until(
                "order " + order.name() + " to be acted on",
                SOON,
                () -> isInjected(order, shape) && isGated(order, shape));
    }

    /** Writes an order as the controller. */
    void order(Order order) {
        create(controller, namespace, order.json());
    }

    /** Takes an order away as the controller, and waits until the API server has heard of it. */
    void withdraw(Order order, Shape shape) {
        delete(controller, "internal.rekindle.dev/v1alpha1", "RestoreInjection", order.name());
        Await.until(
                "order " + order.name() + " to be forgotten",
                SOON,
                () -> refusal(probe(order, shape)).isEmpty() && !isInjected(order, shape));
    }

    /** The handshake: what becomes of a pod that is never made. */
    private boolean isInjected(Order order, Shape shape) {
        try {
            return tried(probe(order, shape)).getSpec().getInitContainers().stream()
                    .anyMatch(one ->
                            one.getName().equals(LOCALIZE) && one.getArgs().contains("--token=" + order.token()));
        } catch (KubernetesClientException refusedByTheGate) {
            return false;
        }
    }

    /** Policies that validate hear of an order by themselves, before those that mutate or after them. */
    private boolean isGated(Order order, Shape shape) {
        Pod forged = new PodBuilder(probe(order, shape))
                .editSpec()
                .addNewInitContainer()
                .withName(LOCALIZE)
                .withImage("x")
                .endInitContainer()
                .endSpec()
                .build();
        return refusal(forged).contains("is wanted by EtcdRestore " + order.name());
    }

    private static Pod probe(Order order, Shape shape) {
        return new PodBuilder(shape.pod())
                .editMetadata()
                .withName(order.pods().getLast())
                .endMetadata()
                .build();
    }

    /** What the API server would make of a pod in the namespace of the test. */
    Pod tried(Pod pod) {
        return tried(namespace, pod);
    }

    /** What the API server would make of a pod. */
    Pod tried(String where, Pod pod) {
        return api.client().resource(pod).inNamespace(where).dryRun().create();
    }

    /** What the API server says to a pod that it does not take; empty where it takes it. */
    String refusal(Pod pod) {
        return refusal(() -> tried(pod));
    }

    /** What the API server says to a request that it does not fulfil; empty where it does. */
    static String refusal(Callable<?> request) {
        try {
            request.call();
            return "";
        } catch (KubernetesClientException refused) {
            return String.valueOf(refused.getMessage());
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** Creates an object of ours. */
    static void create(KubernetesClient client, String where, Map<String, Object> object) {
        client.raw(collection(where, object), "POST", object);
    }

    /** Takes an object of the namespace away, or one that has none. */
    void delete(KubernetesClient client, String apiVersion, String kind, String name) {
        client.genericKubernetesResources(apiVersion, kind)
                .inNamespace(namespace)
                .withName(name)
                .delete();
    }

    /** Where objects of this kind are, as a path. */
    static String collection(String where, Map<String, Object> object) {
        String plural = object.getOrDefault("kind", "").toString().toLowerCase(Locale.ROOT) + "s";
        return "/apis/" + object.get("apiVersion") + "/namespaces/" + where + "/" + plural;
    }
}
