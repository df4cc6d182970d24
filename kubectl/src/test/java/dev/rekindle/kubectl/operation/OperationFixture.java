package dev.rekindle.kubectl.operation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.kubectl.PluginFixture;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A namespace with the destination {@code offsite}, and a user for each narrow role. */
final class OperationFixture {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    final PluginFixture plugin;
    final NamespaceClient namespace;
    private final KubernetesClient controller;
    private final Map<String, Map<String, String>> environments = new HashMap<>();

    OperationFixture(KubernetesApi api, TestNamespace testNamespace) {
        plugin = PluginFixture.installed(api, testNamespace);
        namespace = new NamespaceClient(plugin.admin(), plugin.namespace());
        controller = plugin.controller();
        offer("offsite: Ready");
    }

    void offer(String destinations) {
        plugin.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: rekindle-destinations}\ndata: {" + destinations
                + "}");
    }

    CommandResult admin(String command) {
        return plugin.run(command.split(" ", -1));
    }

    CommandResult run(String role, String command) {
        return start(role, command, "").join();
    }

    /** Starts a command as a user who has only the role {@code rekindle-ROLE}. */
    CompletableFuture<CommandResult> start(String role, String command, String typed) {
        Map<String, String> environment = environments.computeIfAbsent(role, this::login);
        return CompletableFuture.supplyAsync(
                        () -> PluginFixture.runWith(environment, typed, command.split(" ", -1)),
                        task -> Thread.ofPlatform().daemon().start(task))
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private Map<String, String> login(String role) {
        Map<String, String> environment = plugin.environment(plugin.tenant(role, "rekindle-" + role));
        var review = new SubjectAccessReviewBuilder()
                .withNewSpec()
                .withUser(role)
                .withNewResourceAttributes()
                .withNamespace(namespace.name())
                .withGroup("rekindle.dev")
                .withResource("etcdbackups")
                .withVerb("get")
                .endResourceAttributes()
                .endSpec()
                .build();
        Await.until(
                "the role to apply",
                TIMEOUT,
                () -> plugin.admin()
                        .authorization()
                        .v1()
                        .subjectAccessReview()
                        .create(review)
                        .getStatus()
                        .getAllowed());
        return environment;
    }

    <T extends HasMetadata> T await(Class<T> type, Predicate<T> condition) {
        Await.until(
                "an " + type.getSimpleName(),
                TIMEOUT,
                () -> namespace.visible(type).stream().anyMatch(condition));
        return namespace.visible(type).stream().filter(condition).findFirst().orElseThrow();
    }

    /** Gives the next unseen resource a final status with these fields in YAML, and returns it as it was. */
    <T extends HasMetadata> T finish(Class<T> type, Reason reason, String fields) {
        T resource = await(type, one -> !OperationState.of(one).observed());
        setStatus(
                resource, """
                terminal: true, message: the report, %s,
                conditions: [{type: Ready, status: '%s', reason: %s, message: '', lastTransitionTime: '2026-01-01T00:00:00Z'}]
                """.formatted(fields, reason.meaning() == Reason.Meaning.SUCCESS ? "True" : "False", reason));
        return resource;
    }

    void setStatus(HasMetadata resource, String fields) {
        JsonNode patch = parse("status: {observedGeneration: "
                + resource.getMetadata().getGeneration() + ", " + fields.replace('\n', ' ') + "}");
        ObjectNode updated = controller.getKubernetesSerialization().convertValue(resource, ObjectNode.class);
        controller
                .resource(updated.set("status", patch.get("status")).toString())
                .updateStatus();
    }

    /** Creates a completed backup of {@code statefulset/etcd}. */
    void completedBackup(String name, EtcdAccess access) {
        namespace.create(
                new BackupRequest(access.source(EtcdRef.parse("sts/etcd")), "offsite", List.of(), "1h")
                        .resource(namespace.name(), name, null),
                false);
        finish(EtcdBackup.class, Reason.COMPLETED, object(name));
    }

    void completedBackup(String name) {
        completedBackup(name, new EtcdAccess(null, null, null));
    }

    static String object(String name) {
        return "object: {destination: offsite, key: " + name + ".db, size: 1, sha256: abc}";
    }

    JsonNode parse(String document) {
        return plugin.admin().getKubernetesSerialization().unmarshal(document, JsonNode.class);
    }

    /** Returns the last line of a command that suggests these arguments. */
    String next(String arguments) {
        return "next: kubectl rekindle " + arguments + " -n " + namespace.name() + "\n";
    }

    static void assertFails(CommandResult result, int exit, String... texts) {
        assertThat(result.out() + result.err()).contains(texts);
        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
    }
}
