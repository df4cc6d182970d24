package dev.rekindle.e2e.peer;

import dev.rekindle.testing.EtcdMember;
import dev.rekindle.testing.kubernetes.ForeignKind;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Stands in for etcd-operator's layout with EtcdMembers, which no release has yet. It follows that project's code and design document as
 * of September 2026, with one pass each second in place of ten. Each pass changes at most one thing.
 */
public final class MemberOperator implements AutoCloseable {
    private static final String API = "operator.etcd.io/v1alpha1";
    private static final String READY = "Ready";
    private static final String PROVISIONING = "Provisioning";
    private static final String RECREATING = "Recreating";
    private static final String REPLACING = "Replacing";
    private static final Duration POD_START_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_RECREATES = 3;

    private final KubernetesClient client;
    private final String namespace;
    private final Repair repair;
    private final ForeignKind kind;
    private final Map<String, Integer> recreates = new HashMap<>();
    private final List<String> deletions = new CopyOnWriteArrayList<>();
    private final Passes passes;

    /** What upstream has not settled. */
    public enum Repair {
        /** As its code: a Ready member is never repaired, and a new one may take any time to start. */
        AS_CODED,
        /** As its design: every member that does not answer gets new pods, and then a new volume. */
        AS_DESIGNED
    }

    /** Installs the kind EtcdMember, and runs until it is closed. */
    public MemberOperator(KubernetesClient client, String namespace, Repair repair) {
        this.client = client;
        this.namespace = namespace;
        this.repair = repair;
        PeerResources.install(client);
        this.kind = ForeignKind.install(client, API, "EtcdMember");
        this.passes = new Passes(() -> client.resources(EtcdCluster.class)
                .inNamespace(namespace)
                .list()
                .getItems()
                .forEach(this::reconcile));
    }

    /** Returns the pods and claims that it has deleted, in order. */
    public List<String> deletions() {
        return List.copyOf(deletions);
    }

    private void reconcile(EtcdCluster cluster) {
        var resource = client.genericKubernetesResources(API, "EtcdCluster")
                .inNamespace(namespace)
                .withName(cluster.getMetadata().getName());
        GenericKubernetesResource live = resource.require();
        resource.subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\":{\"observedGeneration\":"
                                + live.getMetadata().getGeneration() + "}}");
        if (Boolean.TRUE.equals(live.<Object>get("spec", "paused"))) {
            return;
        }
        var pass = new Pass(cluster, Names.of(cluster, "http"));
        PeerReconciler.ensureService(client, cluster, pass.names, null);
        pass.run();
    }

    private final class Pass {
        private final EtcdCluster cluster;
        private final Names names;
        private final Membership etcd;
        private final List<GenericKubernetesResource> members;

        Pass(EtcdCluster cluster, Names names) {
            this.cluster = cluster;
            this.names = names;
            this.etcd = new ForwardedMembership(client, names, Optional.empty());
            this.members =
                    client
                            .genericKubernetesResources(API, "EtcdMember")
                            .inNamespace(namespace)
                            .list()
                            .getItems()
                            .stream()
                            .filter(member -> member.hasOwnerReferenceFor(cluster))
                            .toList();
        }

        void run() {
            for (int ordinal = 0; ordinal < members.size(); ordinal++) {
                if (!phase(ordinal).equals(READY)) {
                    advance(ordinal);
                    return;
                }
            }
            for (int ordinal = 0; repair == Repair.AS_DESIGNED && ordinal < members.size(); ordinal++) {
                if (!answers(ordinal)) {
                    setPhase(ordinal, RECREATING);
                    return;
                }
            }
            if (members.size() < cluster.getSpec().size()) {
                var member = new GenericKubernetesResource();
                member.setApiVersion(API);
                member.setKind("EtcdMember");
                member.setMetadata(Names.owned(cluster, names.pod(members.size())));
                client.resource(member).create();
            }
        }

        private void advance(int ordinal) {
            Pod pod = pod(ordinal).get();
            if (phase(ordinal).equals(REPLACING)) {
                replace(ordinal);
            } else if (pod == null) {
                start(ordinal);
            } else if (answers(ordinal)) {
                listed(ordinal)
                        .filter(member -> member.role() == EtcdMember.Role.LEARNER)
                        .ifPresent(learner -> etcd.promote(other(ordinal), learner.id()));
                setPhase(ordinal, READY);
            } else if ((repair == Repair.AS_DESIGNED || phase(ordinal).equals(RECREATING))
                    && !pod.isMarkedForDeletion()
                    && Instant.parse(pod.getMetadata().getCreationTimestamp())
                            .plus(POD_START_TIMEOUT)
                            .isBefore(Instant.now())) {
                if (recreates.getOrDefault(names.pod(ordinal), 0) >= MAX_RECREATES) {
                    setPhase(ordinal, REPLACING);
                } else {
                    delete(pod);
                }
            }
        }

        private void start(int ordinal) {
            boolean founds = members.size() == 1 && phase(ordinal).equals(PROVISIONING);
            if (!founds
                    && phase(ordinal).equals(PROVISIONING)
                    && listed(ordinal).isEmpty()) {
                etcd.addLearner(other(ordinal), names.peerUrl(ordinal));
            }
            HasMetadata member = members.get(ordinal);
            if (claim(ordinal).get() == null) {
                client.resource(new PersistentVolumeClaimBuilder()
                                .withMetadata(Names.owned(member, names.claim(ordinal)))
                                .withSpec(Volumes.claim(
                                        Objects.requireNonNull(cluster.getSpec().storageSpec())))
                                .build())
                        .create();
            }
            client.resource(BarePodLayout.pod(cluster, member, ordinal, founds ? "new" : "existing", members.size()))
                    .create();
            recreates.merge(names.pod(ordinal), 1, Integer::sum);
        }

        /** Fails before it deletes anything if the others have no quorum. */
        private void replace(int ordinal) {
            listed(ordinal).ifPresent(member -> etcd.remove(other(ordinal), member.id()));
            List<HasMetadata> left = Stream.<HasMetadata>concat(
                            Stream.ofNullable(pod(ordinal).get()),
                            Stream.ofNullable(claim(ordinal).get()))
                    .toList();
            left.stream().filter(object -> !object.isMarkedForDeletion()).forEach(this::delete);
            if (left.isEmpty()) {
                setPhase(ordinal, PROVISIONING);
            }
        }

        private void delete(HasMetadata object) {
            deletions.add(object.getMetadata().getName());
            client.resource(object).delete();
        }

        private Optional<EtcdMember> listed(int ordinal) {
            return etcd.members(other(ordinal)).stream()
                    .filter(member -> member.peerUrls().contains(names.peerUrl(ordinal)))
                    .findFirst();
        }

        private int other(int ordinal) {
            return ordinal == 0 && members.size() > 1 ? 1 : 0;
        }

        private boolean answers(int ordinal) {
            try {
                return etcd.status(ordinal).leader() != 0;
            } catch (MemberUnreachableException _) {
                return false;
            }
        }

        private String phase(int ordinal) {
            return Objects.requireNonNullElse(members.get(ordinal).<String>get("status", "phase"), PROVISIONING);
        }

        private void setPhase(int ordinal, String phase) {
            recreates.remove(names.pod(ordinal));
            client.resource(members.get(ordinal))
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\":{\"phase\":\"" + phase + "\"}}");
        }

        private Resource<Pod> pod(int ordinal) {
            return client.pods().inNamespace(namespace).withName(names.pod(ordinal));
        }

        private Resource<PersistentVolumeClaim> claim(int ordinal) {
            return client.persistentVolumeClaims().inNamespace(namespace).withName(names.claim(ordinal));
        }
    }

    @Override
    public void close() {
        passes.close();
        kind.close();
    }
}
