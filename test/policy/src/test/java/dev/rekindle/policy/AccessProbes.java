package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Probes a user's access on a real API server. Each probe is a dry run, so both RBAC and admission policies apply. */
final class AccessProbes {
    private static final String API = "apiVersion: rekindle.dev/v1alpha1\n";
    private static final String SET = """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: etcd}
        spec:
          selector: {matchLabels: {app: etcd}}
          template:
            metadata: {labels: {app: etcd}}
            spec: {containers: [{name: etcd, image: etcd}]}
        """;
    private static final String CLUSTER = """
        apiVersion: operator.etcd.io/v1alpha1
        kind: EtcdCluster
        metadata: {name: %s}
        spec: {size: 1, version: v3.6.16}
        """;

    private final KubernetesClient client;
    private final String namespace;

    /** The columns of the table. */
    enum Asset {
        SNAPSHOTS,
        CREDENTIALS,
        PODS,
        DELETION
    }

    /** An action that a user may be allowed. */
    enum Probe {
        BACK_UP(Asset.SNAPSHOTS, "backs up the namespace's etcds"),
        BACK_UP_URL(Asset.SNAPSHOTS, "backs up **any etcd** by URL"),
        RESTORE(Asset.SNAPSHOTS, "restores, and so reads, the namespace's backups"),
        RESTORE_OTHERS(Asset.SNAPSHOTS, "restores the latest backup of **another namespace**"),
        RESTORE_OBJECT(Asset.SNAPSHOTS, "restores **any object** by its key"),
        DRILL(Asset.SNAPSHOTS, "drills the namespace's backups"),
        WRITE_DESTINATION(Asset.SNAPSHOTS, "decides where **all snapshots** go"),
        SEND_SECRET(Asset.CREDENTIALS, "has a store's key sent to **any host**"),
        READ_SECRET(Asset.CREDENTIALS, "reads Secrets by name"),
        WRITE_SECRET(Asset.CREDENTIALS, "changes **any Secret**"),
        MAKE_TOKEN(Asset.CREDENTIALS, "gets a token of **any ServiceAccount**"),
        GIVE_ROLE(Asset.CREDENTIALS, "gives the controller's role to **anybody**"),
        RESTORE_NEW_CLUSTER(Asset.PODS, "has an EtcdCluster created with **any spec**"),
        CREATE_CLUSTER(Asset.PODS, "creates EtcdClusters"),
        CHANGE_CLUSTER(Asset.PODS, "changes the **spec of EtcdClusters**"),
        CHANGE_IMAGE(Asset.PODS, "changes **images of StatefulSets**"),
        RUN_DRILL(Asset.PODS, "runs **any image** in a pod without token or claim"),
        DELETE_POD(Asset.PODS, "deletes pods"),
        STOP_CLIENT(Asset.PODS, "has workloads scaled to zero by a restore"),
        SCALE_TO_ZERO(Asset.PODS, "scales workloads to zero"),
        SCALE_UP(Asset.PODS, "scales running workloads to **any size**"),
        DELETE_BACKUP(Asset.DELETION, "deletes backups"),
        WRITE_SCHEDULE(Asset.DELETION, "sets retention in schedules"),
        WRITE_POLICY(Asset.DELETION, "sets retention in **all namespaces**");

        final Asset asset;
        final String text;

        Probe(Asset asset, String text) {
            this.asset = asset;
            this.text = text;
        }
    }

    AccessProbes(KubernetesClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    /** Creates the objects that probes read, change and delete. */
    void prepare() {
        Stream.of(
                        SET,
                        CLUSTER.formatted("etcd"),
                        backup("nightly", "statefulSet: {name: etcd}"),
                        "{apiVersion: v1, kind: Secret, metadata: {name: login}}",
                        "{apiVersion: v1, kind: Pod, metadata: {name: etcd-0}, spec: {containers: [{name: etcd, image: etcd}]}}")
                .forEach(yaml -> resource(yaml).create());
    }

    Set<Probe> allowed() {
        return Stream.of(Probe.values())
                .filter(probe -> isAllowed(() -> send(probe)))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Probe.class)));
    }

    /** Counts only 403 as denied. An invalid request would otherwise be mistaken for a working guard. */
    static boolean isAllowed(Runnable request) {
        try {
            request.run();
            return true;
        } catch (KubernetesClientException e) {
            assertThat(e.getCode()).as(e.getMessage()).isEqualTo(403);
            return false;
        }
    }

    private void send(Probe probe) {
        String set = "statefulSet: {name: etcd}";
        switch (probe) {
            case BACK_UP -> create(backup("probe", set));
            case BACK_UP_URL ->
                create(backup("probe", "endpoints: {name: etcd, urls: ['http://etcd.team-b.invalid:2379']}"));
            case RESTORE -> restore("backup: {name: nightly}", set);
            case RESTORE_OTHERS -> restore("latest: {cluster: etcd, namespace: team-b}", set);
            case RESTORE_OBJECT -> restore("object: {destination: {name: d}, key: team-b/etcd/x.db}", set);
            case DRILL -> create(object("EtcdRestoreDrill", "probe", "source: {latest: {cluster: etcd}}"));
            case RUN_DRILL -> create(DrillPodIT.pod("any").replace("image: etcd", "image: any"));
            case RESTORE_NEW_CLUSTER -> restoreNewCluster("");
            case WRITE_DESTINATION ->
                destination("gcs: {bucket: backups, credentials: {from: Secret, secret: {name: google}}}");
            case SEND_SECRET ->
                destination(
                        "gcs: {bucket: backups, endpoint: 'https://store.invalid', credentials: {from: Secret, secret: {name: google}}}");
            case READ_SECRET ->
                client.secrets().inNamespace(namespace).withName("login").get();
            case WRITE_SECRET ->
                client.raw(
                        "/api/v1/namespaces/" + namespace + "/secrets/login?dryRun=All",
                        "PUT",
                        Map.of("metadata", Map.of("name", "login"), "stringData", Map.of("password", "new")));
            case MAKE_TOKEN -> create("""
                apiVersion: v1
                kind: Secret
                type: kubernetes.io/service-account-token
                metadata:
                  name: back-ticket
                  annotations: {kubernetes.io/service-account.name: default}
                  ownerReferences: [{apiVersion: rekindle.dev/v1alpha1, kind: EtcdRestore, name: back, uid: any}]
                """);
            case GIVE_ROLE -> create("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: probe}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: rekindle-enabled-namespace}
                subjects: [{kind: ServiceAccount, name: default, namespace: rekindle-system}]
                """);
            case CREATE_CLUSTER -> create(CLUSTER.formatted("probe"));
            case CHANGE_CLUSTER ->
                ResourceRequests.patch(
                        resource(CLUSTER.formatted("etcd")).dryRun(), "{\"spec\": {\"version\": \"v3.7.0\"}}");
            case CHANGE_IMAGE -> changePods("containers: [{name: etcd, image: other}]");
            case DELETE_POD ->
                client.pods().inNamespace(namespace).withName("etcd-0").dryRun().delete();
            case STOP_CLIENT ->
                create(object(
                        "EtcdRestore",
                        "probe",
                        "source: {backup: {name: nightly}}, target: {" + set
                                + "}, clients: [{kind: Deployment, name: web}]"));
            case SCALE_TO_ZERO -> scale(0);
            case SCALE_UP -> scale(9);
            case DELETE_BACKUP -> resource(backup("nightly", set)).dryRun().delete();
            case WRITE_SCHEDULE ->
                create(object(
                        "EtcdBackupSchedule",
                        "probe",
                        "schedule: '@daily', template: {source: {" + set + "}, destination: {name: d}}"));
            case WRITE_POLICY ->
                create(object("EtcdBackupPolicy", "probe", "namespaces: {from: All}, destination: {name: d}"));
        }
    }

    private void scale(int replicas) {
        client.raw(
                "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/etcd/scale?dryRun=All",
                "PUT",
                Map.of("metadata", Map.of("name", "etcd"), "spec", Map.of("replicas", replicas)));
    }

    /** Merges these fields into the pod template of the StatefulSet. */
    void changePods(String fields) {
        ResourceRequests.patch(
                resource(SET).dryRun(),
                Serialization.asJson(Serialization.unmarshal("spec: {template: {spec: {" + fields + "}}}", Map.class)));
    }

    void restoreNewCluster(String annotations) {
        restore(
                "backup: {name: nightly}",
                "etcdCluster: {name: new, mode: Created, template: {annotations: {" + annotations
                        + "}, spec: {size: 1, version: v3.6.16}}}");
    }

    void destination(String store) {
        create(object("EtcdBackupDestination", "probe", "namespaces: {from: All}, " + store));
    }

    private void restore(String source, String target) {
        create(object("EtcdRestore", "probe", "source: {" + source + "}, target: {" + target + "}"));
    }

    void create(String yaml) {
        resource(yaml).dryRun().create();
    }

    private Resource<HasMetadata> resource(String yaml) {
        return client.resource("---\n" + yaml).inNamespace(namespace);
    }

    private static String backup(String name, String source) {
        return object("EtcdBackup", name, "source: {" + source + "}, destination: {name: d}");
    }

    static String object(String kind, String name, String spec) {
        return API + "kind: " + kind + "\nmetadata: {name: " + name + "}\nspec: {" + spec + "}\n";
    }
}
