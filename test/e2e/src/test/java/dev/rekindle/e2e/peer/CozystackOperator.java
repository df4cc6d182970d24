package dev.rekindle.e2e.peer;

import dev.rekindle.testing.kubernetes.ForeignKind;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for cozystack's operator with one formed cluster, {@code tenant}. Its members have random names and a recorded ID. A deleted
 * pod comes back at once, and lists only the members that had joined before it.
 */
public final class CozystackOperator implements AutoCloseable {
    /** The names of the members, in the order in which they joined. */
    public static final List<String> MEMBERS = List.of("tenant-x7k2p", "tenant-4qd9m", "tenant-hb5wz");

    private static final String API = "etcd-operator.cozystack.io/v1alpha2";

    private final KubernetesClient client;
    private final String namespace;
    private final List<ForeignKind> kinds;
    private final Passes passes;

    /** Installs the kinds, creates the cluster, and runs until it is closed. */
    public CozystackOperator(KubernetesClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
        this.kinds = Stream.of("EtcdCluster", "EtcdMember")
                .map(kind -> ForeignKind.install(client, API, kind))
                .toList();
        HasMetadata cluster = create(
                "{apiVersion: " + API + ", kind: EtcdCluster, metadata: {name: tenant}, spec: {replicas: 3}}", null);
        create(
                "{apiVersion: v1, kind: Service, metadata: {name: tenant}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {etcd-operator.cozystack.io/cluster: tenant}}}",
                cluster);
        for (String name : MEMBERS) {
            HasMetadata member =
                    create("{apiVersion: " + API + ", kind: EtcdMember, metadata: {name: " + name + "}}", cluster);
            member(name)
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\":{\"memberID\":\"old\"}}");
            create(
                    "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-" + name
                            + "}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}}",
                    member);
            createPod(name, "new", MEMBERS);
        }
        this.passes = new Passes(() -> MEMBERS.stream()
                .filter(name ->
                        client.pods().inNamespace(namespace).withName(name).get() == null)
                .forEach(name -> createPod(name, "existing", MEMBERS.subList(0, MEMBERS.indexOf(name) + 1))));
    }

    /** Returns the member IDs that it still has from before a restore. */
    public List<Object> recordedIds() {
        return MEMBERS.stream()
                .flatMap(name -> Stream.ofNullable(member(name).require().<Object>get("status", "memberID")))
                .toList();
    }

    private void createPod(String name, String state, List<String> listed) {
        UnaryOperator<String> host = member -> "http://" + member + ".tenant." + namespace + ".svc";
        create(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: %1$s, labels: {etcd-operator.cozystack.io/cluster: tenant}}
                spec:
                  hostname: %1$s
                  subdomain: tenant
                  securityContext: {runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, runAsNonRoot: true}
                  containers:
                  - name: etcd
                    image: gcr.io/etcd-development/etcd:v3.6.16
                    command: [etcd, --name=%1$s, --data-dir=/var/lib/etcd, "--listen-peer-urls=http://0.0.0.0:2380", "--listen-client-urls=http://0.0.0.0:2379",
                      "--advertise-client-urls=%2$s:2379", "--initial-advertise-peer-urls=%2$s:2380", "--initial-cluster=%3$s", --initial-cluster-state=%4$s]
                    readinessProbe: {httpGet: {path: /health, port: 2379}, periodSeconds: 1}
                    volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: data-%1$s}}]
                """.formatted(
                                name,
                                host.apply(name),
                                listed.stream()
                                        .map(member -> member + "=" + host.apply(member) + ":2380")
                                        .collect(Collectors.joining(",")),
                                state),
                member(name).require());
    }

    private HasMetadata create(String yaml, @Nullable HasMetadata owner) {
        HasMetadata object = client.resource("---\n" + yaml).item();
        if (owner != null) {
            object.getMetadata().setOwnerReferences(Names.owned(owner, "").getOwnerReferences());
        }
        return client.resource(object).inNamespace(namespace).create();
    }

    private Resource<GenericKubernetesResource> member(String name) {
        return client.genericKubernetesResources(API, "EtcdMember")
                .inNamespace(namespace)
                .withName(name);
    }

    @Override
    public void close() {
        passes.close();
        kinds.forEach(ForeignKind::close);
    }
}
