package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The controller may create the pod of a drill only with {@code config/drills}, and only in one shape. */
@ApiServer
class DrillPodIT {
    private static final String FLAGS = """
        --name=drill, --data-dir=/rekindle/data/etcd, '--listen-client-urls=URL:2379', '--advertise-client-urls=URL:2379', \
        '--listen-peer-urls=URL:2380', '--initial-advertise-peer-urls=URL:2380', '--initial-cluster=drill=URL:2380'""".replace("URL", "http://127.0.0.1");
    private static final String NEW_CLAIM =
            "ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, %s}}}";

    /** Each line has a text of the pod, its replacement, and a part of the refusal. */
    private static final String CHANGES = """
        kind: Pod, | kind: Unknown, | does not belong to one pod
        kind: Pod, | kind: Pod, blockOwnerDeletion: true, | does not belong to one pod
        labels: { | labels: {app: etcd, | or labels
        name: check | name: other | other containers
        rekindle/controller | other | other images
        rekindle/localize | other | other images
        [etcd] | [sh] | other commands
        [check-drill] | [] | other commands
        127.0.0.1 | 0.0.0.0 | other commands
        [etcd] | [etcd]~    envFrom: [{secretRef: {name: login}}] | other commands
        Token: false | Token: true | a token
        enableServiceLinks: false | serviceAccountName: etcd | an account
        secretName: prod | secretName: other | other volumes
        emptyDir: {} | persistentVolumeClaim: {claimName: data-etcd-0} | other volumes
        emptyDir: {} | hostPath: {path: /data} | other volumes
        mountPath: /tmp | mountPath: /app | mounts a volume
        Seconds: 1800 | Seconds: 21601 | could run for longer
        priorityClassName | hostname | displace
        enableServiceLinks: false | hostNetwork: true | has privileges
        runAsNonRoot: true | runAsNonRoot: false | has privileges
        RuntimeDefault | Unconfined | has privileges
        [ALL] | [ALL], add: [NET_RAW] | has privileges
        labels: { | annotations: {k8s.v1.cni.cncf.io/networks: storage}~  labels: { | has annotations
        enableServiceLinks: false | runtimeClassName: drill-test | has a runtime class
        """;

    private final AdmissionFixture policies;
    private final KubernetesClient controller;

    DrillPodIT(KubernetesApi api, TestNamespace namespace) {
        policies = AdmissionFixture.install(api, namespace);
        // The fixture's controller has every verb.
        controller = policies.as(api.user(
                AdmissionFixture.CONTROLLER,
                namespace,
                ScheduleAccessIT.rule("", "create", "pods", ""),
                ScheduleAccessIT.rule("", "create", "secrets", "")));
    }

    @Test
    void allowsOneShapeAndOnlyWithTheAddOn() {
        create(policies.admin(), "{apiVersion: v1, kind: ServiceAccount, metadata: {name: etcd}}");
        create(
                policies.admin(),
                "{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: drill-test}, handler: other}");
        String pod = pod(
                create(
                        policies.admin(),
                        "{apiVersion: v1, kind: Pod, metadata: {name: etcd-0}, spec: {containers: [{name: etcd, image: etcd}]}}"));

        policies.withDrills(() -> {
            awaitRefusal(pod.replace("image: etcd", "image: other"), "etcd-0 is no such pod");
            assertThat(CHANGES.lines().map(line -> line.split(" \\| ", 3)))
                    .allSatisfy(change -> assertThat(refusal(pod.replace(change[0], change[1].replace('~', '\n'))))
                            .contains(change[2]));
            for (String source :
                    List.of("volumeName: old", "dataSource: {kind: PersistentVolumeClaim, name: data-etcd-0}")) {
                assertThat(refusal(pod.replace("emptyDir: {}", NEW_CLAIM.formatted(source))))
                        .contains("other volumes");
            }
            assertThat(refusal(pod.replace("0a1b", "ffff")
                            .replace("emptyDir: {}", NEW_CLAIM.formatted("storageClassName: fast"))))
                    .isEmpty();
            assertThat(refusal(pod.replace("0a1b", "eeee")
                            .replace("labels: {", "annotations: {openshift.io/scc: restricted-v2}\n  labels: {")))
                    .isEmpty();
            runsOnlyListedImages(pod("invented"));
            awaitRefusal(pod(create(controller, pod)), "prod-drill-0a1b2c3d is no such pod");
            ResourceRequests.patch(
                    policies.admin().namespaces().withName(policies.namespace()),
                    "{\"metadata\": {\"labels\": {\"rekindle.dev/restore\": null}}}");
            awaitRefusal(pod, "only in namespaces with the label");
            return pod;
        });

        assertThat(refusal(pod)).contains("kubectl rekindle install --drills");
    }

    @Test
    void drillOwnsOnlyItsTicket() {
        String secret =
                "{apiVersion: v1, kind: Secret, metadata: {name: %s, ownerReferences: [{apiVersion: rekindle.dev/v1alpha1, kind: EtcdRestoreDrill, name: prod, uid: a}]}}";

        assertThat(refusal(secret.formatted("prod-drill-0a1b2c3d-ticket"))).isEmpty();
        assertThat(refusal(secret.formatted("prod-ticket"))).contains("writes only");
    }

    private void runsOnlyListedImages(String pod) {
        try {
            listImages("['etcd']");
            awaitRefusal(pod.replace("image: etcd", "image: other"), "drills may not run the image other");
            assertThat(refusal(pod.replace("0a1b", "dddd"))).isEmpty();
        } finally {
            listImages("[]");
        }
    }

    /** Uses kubectl's field manager, so that later installs do not conflict. */
    private void listImages(String images) {
        var policy = policies.admin()
                .admissionRegistration()
                .v1()
                .validatingAdmissionPolicies()
                .withName("controller-drill.rekindle.dev")
                .require();
        policy.getSpec().getVariables().stream()
                .filter(variable -> variable.getName().equals("etcdImages"))
                .forEach(variable -> variable.setExpression(images));
        policy.getMetadata().setManagedFields(List.of());
        policy.getMetadata().setResourceVersion(null);
        policies.admin()
                .resource(policy)
                .fieldManager("kubectl")
                .forceConflicts()
                .serverSideApply();
    }

    /** Admission reads pods, namespaces and PriorityClasses from caches. */
    private void awaitRefusal(String pod, String text) {
        Supplier<String> answer = () -> AdmissionFixture.rejection(() -> controller
                .resource(pod)
                .inNamespace(policies.namespace())
                .dryRun()
                .create());
        Await.pollSlowly(text, Duration.ofMinutes(1), () -> answer.get().contains(text), answer);
    }

    private String refusal(String yaml) {
        return AdmissionFixture.rejection(() -> create(controller, yaml));
    }

    /** Returns the UID. */
    private String create(KubernetesClient client, String yaml) {
        return client.resource("---\n" + yaml)
                .inNamespace(policies.namespace())
                .create()
                .getMetadata()
                .getUid();
    }

    static String pod(String ownerUid) {
        try {
            return Files.readString(Path.of("src/test/resources/pods/drill.yaml"))
                    .replace("OWNER", ownerUid)
                    .replace("FLAGS", FLAGS)
                    .replace("LOCALIZE", AdmissionFixture.IMAGE)
                    .replace("CONTROLLER", AdmissionFixture.IMAGE.replace("localize", "controller"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
