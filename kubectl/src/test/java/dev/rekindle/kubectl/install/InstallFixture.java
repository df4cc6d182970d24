package dev.rekindle.kubectl.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.kubectl.PluginFixture;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** An API server without Rekindle. The tests play the controller and the kubelet. */
abstract class InstallFixture {
    static final String SYSTEM = "rekindle-system";
    static final ObjectKind VALIDATING_POLICY = new ObjectKind(ObjectKind.ADMISSION, "ValidatingAdmissionPolicy");

    final PluginFixture plugin;
    final ApiObjects api;
    final String namespace;

    InstallFixture(KubernetesApi server, TestNamespace namespace) {
        plugin = PluginFixture.bare(server, namespace);
        api = new ApiObjects(server.client());
        this.namespace = namespace.name();
    }

    @BeforeAll
    static void createRelease(@TempDir Path folder) throws IOException {
        TestRelease.activate(folder);
    }

    @AfterAll
    static void forgetRelease() {
        TestRelease.deactivate();
    }

    @AfterEach
    void reset() {
        for (ObjectKind kind : List.of(ObjectKind.DEPLOYMENT, ObjectKind.POD, ObjectKind.CLAIM, ObjectKind.SECRET)) {
            api.inSystemNamespace(kind).forEach(this::purge);
        }
        api.all(ObjectKind.RESTORE).forEach(this::purge);
        UninstallBlockers.etcdClusters(api).forEach(this::purge);
        Stream.of(ObjectKind.NODE, ObjectKind.DAEMON_SET, ObjectKind.POD)
                .flatMap(kind -> api.all(kind).stream())
                .forEach(this::purge);
        plugin.run("uninstall", "--definitions").orFail();
        Stream.of(ObjectId.SYSTEM_NAMESPACE, ObjectId.NODE_NAMESPACE)
                .flatMap(id -> api.get(id).stream())
                .forEach(this::finishDeletion);
    }

    /** Does for a deleted namespace what kube-controller-manager would. */
    void finishDeletion(ApiObject live) {
        api.client()
                .raw(
                        "/api/v1/namespaces/" + live.name() + "/finalize",
                        "PUT",
                        live.with(json -> json.remove("spec")).json().toString());
    }

    void purge(ApiObject object) {
        api.edit(object, live -> live.withoutItems("/metadata/finalizers", _ -> true));
        api.delete(object.id());
    }

    CommandResult install(String... more) {
        return plugin.run(Stream.concat(Stream.of("install", "--skip-images", "--wait=false"), Stream.of(more))
                .toArray(String[]::new));
    }

    void installProtected() {
        create(new ObjectKind("storage.k8s.io/v1", "StorageClass"), "{name: fast}", "provisioner: example.com/none");
        install("--protect", "--storage-class=fast").orFail();
    }

    ObjectId create(ObjectKind kind, String metadata, String rest) {
        String yaml = "apiVersion: %s\nkind: %s\nmetadata: %s\n%s\n"
                .formatted(kind.apiVersion(), kind.name(), metadata.replace("NS", namespace), rest);
        return api.apply(ReleaseFiles.parse(yaml).getFirst(), "test").id();
    }

    ObjectId createControllerPod() {
        return create(
                ObjectKind.POD,
                "{name: controller, namespace: rekindle-system, labels: {app.kubernetes.io/name: rekindle-controller}}",
                "spec: " + get(ObjectId.CONTROLLER).json().at("/spec/template/spec"));
    }

    void setStatus(ObjectId id, String yaml) {
        setStatus(id.kind().apiVersion().startsWith("rekindle") ? plugin.controller() : plugin.admin(), id, yaml);
    }

    void setStatus(KubernetesClient writer, ObjectId id, String yaml) {
        ObjectNode status = writer.getKubernetesSerialization().unmarshal("status: " + yaml, ObjectNode.class);
        writer.raw(
                id.kind().path(id.namespace()) + "/" + id.name() + "/status",
                "PUT",
                get(id).with(json -> json.setAll(status)).json().toString());
    }

    void markControllerReady() {
        setStatus(
                ObjectId.CONTROLLER,
                "{replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1, observedGeneration: "
                        + get(ObjectId.CONTROLLER).text("/metadata/generation") + "}");
    }

    void edit(ObjectId id, Consumer<ObjectNode> change) {
        api.edit(get(id), live -> live.with(change));
    }

    ApiObject get(ObjectId id) {
        return api.get(id).orElseThrow(() -> new AssertionError(id + " is missing"));
    }

    static void assertFails(CommandResult result, int exit, String... texts) {
        assertThat(result.err()).contains(texts);
        assertThat(result.exit()).isEqualTo(exit);
    }
}
