package dev.rekindle.controller.policy;

import static java.util.Objects.requireNonNull;

import dev.rekindle.api.Condition;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.ApiFixture;
import dev.rekindle.controller.InstalledCrds;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.kubernetes.CrashingClient;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Policies for one namespace on a real API server. The test triggers each pass and simulates schedule statuses. */
final class PolicyFixture implements AutoCloseable {
    private static final int MOST_LOOKS = 8;

    final ApiFixture site;
    private final KubernetesApi api;
    private final InstalledApi installed;
    private final Install install;
    private final KubernetesClient client;
    private final List<String> policies = new ArrayList<>();
    private final List<String> destinations = new ArrayList<>();
    private final LoopbackPort silent = LoopbackPort.reserve();

    PolicyFixture(KubernetesApi api, TestNamespace namespace) {
        this.api = api;
        this.site = ApiFixture.of(api, namespace);
        this.installed = new InstalledApi(api, namespace.name());
        // Retry for one second instead of twenty.
        this.client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(api.server().config(installed.user()))
                        .withRequestRetryBackoffLimit(3)
                        .build())
                .build();
        this.install = new Install(
                "rekindle-system",
                new Install.Directories(Path.of("/no/work"), Path.of("/no/token")),
                Install.Pods.ofCluster(Optional.empty(), Map.of()),
                AddressPolicy.Loopback.REFUSED,
                List.of());
    }

    /** Returns a client with the controller's identity, which admission policies check. */
    KubernetesClient client() {
        return client;
    }

    /** Makes a name unique in the cluster. */
    private String uniqueName(String name) {
        String whole = name + "-" + site.namespace();
        return whole.substring(0, Math.min(63, whole.length())).replaceAll("-+$", "");
    }

    /** Creates a ready destination for all namespaces. */
    String destination(String name) {
        return destination(name, "{from: All}");
    }

    String destination(String name, String namespaces) {
        String uniqueName = absentDestination(name);
        site.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: %s}
                spec: {pvc: {claimName: any}, namespaces: %s}
                """.formatted(uniqueName, namespaces));
        setReady(uniqueName, "True");
        return uniqueName;
    }

    /** Returns the name of a destination that does not exist. */
    String absentDestination(String name) {
        destinations.add(uniqueName(name));
        return uniqueName(name);
    }

    /** Sets a destination's Ready condition. */
    void setReady(String destination, String ready) {
        EtcdBackupDestination found = client().resources(EtcdBackupDestination.class)
                .withName(destination)
                .require();
        EtcdBackupDestination said = Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: any}
                spec: {pvc: {claimName: any}, namespaces: {from: All}}
                status:
                  message: as played
                  conditions:
                  - {type: Ready, status: "%s", lastTransitionTime: "2026-11-27T03:16:00Z", reason: Available, message: as played}
                """.formatted(ready), EtcdBackupDestination.class);
        said.setMetadata(found.getMetadata());
        said.setSpec(found.getSpec());
        client().resource(said).updateStatus();
    }

    /** Creates a policy for the test's namespace, with additional spec lines. */
    String policy(String name, String destination, String... lines) {
        return policyFor("{from: Names, names: [" + site.namespace() + "]}", name, destination, lines);
    }

    String policyFor(String namespaces, String name, String destination, String... lines) {
        String uniqueName = uniqueName(name);
        policies.add(uniqueName);
        site.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupPolicy
                metadata: {name: %s}
                spec:
                  namespaces: %s
                  destination: {name: %s}
                """.formatted(uniqueName, namespaces, destination)
                + String.join("\n", lines).indent(2));
        return uniqueName;
    }

    /** Creates a StatefulSet with an etcd label. */
    void statefulSet(String name, String... annotations) {
        statefulSet(name, "app.kubernetes.io/name: etcd", List.of(annotations));
    }

    /** Creates a StatefulSet as the controller, since only it may set the restore lock. */
    void statefulSet(String name, String labels, List<String> annotations) {
        StatefulSet set = Serialization.unmarshal(
                """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: %1$s, namespace: %2$s, labels: {%3$s}, annotations: {%4$s}}
                spec:
                  replicas: 1
                  serviceName: %1$s
                  selector: {matchLabels: {set: %1$s}}
                  template:
                    metadata: {labels: {set: %1$s}}
                    spec:
                      containers:
                      - {name: exporter, image: example.com/exporter}
                      - {name: server, image: "quay.io/coreos/etcd:v3.6.16"}
                """.formatted(name, site.namespace(), labels, String.join(", ", annotations)), StatefulSet.class);
        client().resource(set).create();
    }

    StatefulSet set(String name) {
        return client().resources(StatefulSet.class)
                .inNamespace(site.namespace())
                .withName(name)
                .require();
    }

    /** Creates the mirror pod of a kubeadm etcd. */
    void staticPod(String name) {
        site.apply("""
                apiVersion: v1
                kind: Pod
                metadata:
                  name: %s
                  namespace: kube-system
                  labels: {component: etcd, tier: control-plane}
                  annotations: {kubernetes.io/config.mirror: any}
                spec: {nodeName: none, containers: [{name: etcd, image: etcd}]}
                """.formatted(name));
    }

    /** Applies a JSON merge patch to a StatefulSet. */
    void changeSet(String name, String patch) {
        client().resources(StatefulSet.class)
                .inNamespace(site.namespace())
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    /** Scales a StatefulSet as a user, since the controller may not. */
    void scale(String name, int replicas) {
        site.client()
                .resources(StatefulSet.class)
                .inNamespace(site.namespace())
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"replicas\": " + replicas + "}}");
    }

    /** Applies a JSON merge patch to a schedule, as a user. */
    void edit(String schedule, String patch) {
        site.client()
                .resources(EtcdBackupSchedule.class)
                .inNamespace(site.namespace())
                .withName(schedule)
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    /** Reconciles until nothing changes, and returns the status. */
    EtcdBackupPolicyStatus reconcile(String policy) {
        String before = "";
        for (int i = 0; i < MOST_LOOKS; i++) {
            EtcdBackupPolicyStatus status = reconcileOnce(policy);
            String now = versions() + policy(policy).getMetadata().getResourceVersion();
            if (now.equals(before)) {
                return status;
            }
            before = now;
        }
        throw new AssertionError("it never comes to rest: " + before);
    }

    /** Reconciles once, and returns the status. */
    EtcdBackupPolicyStatus reconcileOnce(String policy) {
        new PolicyReconciler(client(), install, InstantSource.system()).runPass(policy);
        return requireNonNull(policy(policy).getStatus());
    }

    /** Registers an unreachable webhook for this schedule, so that the API server returns 500. */
    void refuseSchedule(String name) {
        site.apply("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {name: %1$s}
                webhooks:
                - name: dead.example.com
                  clientConfig: {url: "https://%4$s/"}
                  rules: [{apiGroups: [rekindle.dev], apiVersions: ["*"], operations: [CREATE], resources: [etcdbackupschedules]}]
                  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %2$s}}
                  matchConditions: [{name: this-one, expression: "object.metadata.name == '%3$s'"}]
                  failurePolicy: Fail
                  sideEffects: None
                  admissionReviewVersions: [v1]
                """.formatted(uniqueName("dead"), site.namespace(), name, silent));
        EtcdBackupSchedule wanted =
                Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: %s, namespace: %s}
                spec: {schedule: "@daily", template: {source: {statefulSet: {name: any}}, destination: {name: any}}}
                """.formatted(name, site.namespace()), EtcdBackupSchedule.class);
        Await.pollSlowly("the webhook to be asked", Duration.ofMinutes(1), () -> isRefused(wanted));
    }

    private boolean isRefused(EtcdBackupSchedule wanted) {
        try {
            client.resource(wanted).dryRun().create();
            return false;
        } catch (KubernetesClientException e) {
            return e.getCode() == HttpURLConnection.HTTP_INTERNAL_ERROR;
        }
    }

    /** Reconciles with a simulated crash after this many writes. Returns whether the crash happened. */
    boolean reconcileAndCrash(String policy, int writes) {
        try (CrashingClient mortal = CrashingClient.of(api.server().config(installed.user()), writes)) {
            new PolicyReconciler(mortal.client(), install, InstantSource.system()).runPass(policy);
            return false;
        } catch (RuntimeException e) {
            if (CrashingClient.isKilled(e)) {
                return true;
            }
            throw e;
        }
    }

    private String versions() {
        return schedules().stream()
                .map(schedule -> schedule.getMetadata().getResourceVersion())
                .toList()
                .toString();
    }

    EtcdBackupPolicy policy(String name) {
        return client().resources(EtcdBackupPolicy.class).withName(name).require();
    }

    List<EtcdBackupSchedule> schedules() {
        return client().resources(EtcdBackupSchedule.class)
                .inNamespace(site.namespace())
                .list()
                .getItems();
    }

    EtcdBackupSchedule schedule(String name) {
        return client().resources(EtcdBackupSchedule.class)
                .inNamespace(site.namespace())
                .withName(name)
                .require();
    }

    /** Creates a user's schedule for a StatefulSet. */
    void userSchedule(String name, String statefulSet) {
        site.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: %s, namespace: %s}
                spec:
                  schedule: "0 3 * * *"
                  template: {source: {statefulSet: {name: %s}}, destination: {name: elsewhere}}
                """.formatted(name, site.namespace(), statefulSet));
    }

    void delete(String schedule) {
        client().resources(EtcdBackupSchedule.class)
                .inNamespace(site.namespace())
                .withName(schedule)
                .delete();
    }

    /** Records a backup that has just completed in the schedule's status. */
    void succeeds(String schedule) {
        succeeds(schedule, Instant.now());
    }

    /** Records a completed backup with this scheduled time. */
    void succeeds(String schedule, Instant due) {
        play(
                schedule,
                "Ready",
                "Scheduled",
                "backups are taken",
                "lastSuccess: {backup: b-1, scheduledTime: \"" + due.truncatedTo(ChronoUnit.SECONDS) + "\"}");
    }

    /** Records a failed backup in the schedule's status. */
    void fails(String schedule) {
        play(
                schedule,
                "Reconciling",
                "LastRunFailed",
                "the newest backup failed: etcd refuses the login",
                "lastFailure: {backup: b-2, scheduledTime: \"2026-11-27T03:16:00Z\", reason: SourceNotPermitted}");
    }

    private void play(String schedule, String holds, String reason, String message, String run) {
        EtcdBackupSchedule found = schedule(schedule);
        EtcdBackupSchedule played =
                Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: any}
                status:
                  conditions:
                  - {type: %s, status: "True", lastTransitionTime: "2026-11-27T03:16:00Z", reason: %s, message: "%s"}
                  %s
                """.formatted(holds, reason, message, run), EtcdBackupSchedule.class);
        played.setMetadata(found.getMetadata());
        played.setSpec(found.getSpec());
        client().resource(played).updateStatus();
    }

    /** Returns the reason of the condition that is true. */
    static String reason(EtcdBackupPolicyStatus status) {
        return status.conditions().stream()
                .filter(condition -> ApiFixture.isTrue(List.of(condition), condition.type()))
                .map(Condition::reason)
                .findFirst()
                .orElse("");
    }

    /** Restores the EtcdCluster CRD and removes the webhook, because tests share the API server. */
    @Override
    public void close() {
        InstalledCrds.install(api.client());
        policies.forEach(name ->
                client().resources(EtcdBackupPolicy.class).withName(name).delete());
        destinations.forEach(name ->
                client().resources(EtcdBackupDestination.class).withName(name).delete());
        api.client()
                .admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withName(uniqueName("dead"))
                .delete();
        api.client()
                .pods()
                .inNamespace("kube-system")
                .withLabel("component", "etcd")
                .withGracePeriod(0)
                .delete();
        schedules().forEach(schedule -> client().resource(schedule).delete());
        client.close();
        site.close();
        silent.close();
    }
}
