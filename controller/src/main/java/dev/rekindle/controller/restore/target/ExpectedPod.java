package dev.rekindle.controller.restore.target;

import dev.rekindle.api.internal.LiftedProbe;
import dev.rekindle.api.internal.PodOwner;
import dev.rekindle.controller.kube.PodOwners;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the pod that a target's owner would create, for checks and dry runs. */
public final class ExpectedPod {
    /** The init container that the admission policy adds, and the volume with its ticket (config/policy). */
    private static final String LOCALIZE = "restore-localize";

    private static final String TICKET = "rekindle-ticket";

    /**
     * The placeholder for an owner that does not exist yet. The API server rejects an owner reference without a UID.
     */
    private static final String NO_UID = "00000000-0000-0000-0000-000000000000";

    private ExpectedPod() {}

    /** Returns a StatefulSet's pod without what a restore has added to the template. */
    static Pod of(StatefulSet set, int ordinal) {
        return withoutInjection(fromTemplate(set, ordinal));
    }

    /**
     * Returns the pod that the StatefulSet controller creates for an ordinal (kubernetes pkg/controller/statefulset,
     * {@code newVersionedStatefulSetPod}).
     */
    public static Pod fromTemplate(StatefulSet set, int ordinal) {
        String name = set.getMetadata().getName() + "-" + ordinal;
        return new PodBuilder()
                .withMetadata(new ObjectMetaBuilder(set.getSpec().getTemplate().getMetadata())
                        .withName(name)
                        .withNamespace(set.getMetadata().getNamespace())
                        .withGenerateName(set.getMetadata().getName() + "-")
                        .addToLabels("apps.kubernetes.io/pod-index", String.valueOf(ordinal))
                        .addToLabels("statefulset.kubernetes.io/pod-name", name)
                        .withOwnerReferences(owner(
                                "apps/v1",
                                new PodOwner(
                                        "StatefulSet",
                                        set.getMetadata().getName(),
                                        set.getMetadata().getUid())))
                        .build())
                .withSpec(withClaims(set, name))
                .build();
    }

    /** Returns a pod of a Deployment, under the Deployment's name and with a ReplicaSet that does not exist. */
    static Pod of(Deployment deployment) {
        String name = deployment.getMetadata().getName();
        String hash = "0";
        return new PodBuilder()
                .withMetadata(new ObjectMetaBuilder(
                                deployment.getSpec().getTemplate().getMetadata())
                        .withName(name)
                        .withNamespace(deployment.getMetadata().getNamespace())
                        .addToLabels(PodOwners.TEMPLATE_HASH, hash)
                        .withOwnerReferences(owner("apps/v1", new PodOwner("ReplicaSet", name + "-" + hash, null)))
                        .build())
                .withSpec(deployment.getSpec().getTemplate().getSpec())
                .build();
    }

    private static PodSpec withClaims(StatefulSet set, String pod) {
        var spec = new PodSpecBuilder(set.getSpec().getTemplate().getSpec())
                .withHostname(pod)
                .withSubdomain(set.getSpec().getServiceName());
        for (PersistentVolumeClaim claim : set.getSpec().getVolumeClaimTemplates()) {
            String volume = claim.getMetadata().getName();
            spec.removeMatchingFromVolumes(one -> one.getName().equals(volume))
                    .addNewVolume()
                    .withName(volume)
                    .withNewPersistentVolumeClaim(volume + "-" + pod, false)
                    .endVolume();
        }
        return spec.build();
    }

    /** Reconstructs an existing pod as it was submitted, without what an earlier restore has added. */
    static Pod of(Pod existing) {
        var spec = new PodSpecBuilder(existing.getSpec())
                .withNodeName(null)
                .withEphemeralContainers()
                .build();
        return withoutInjection(new PodBuilder()
                .withMetadata(new ObjectMetaBuilder()
                        .withName(existing.getMetadata().getName())
                        .withNamespace(existing.getMetadata().getNamespace())
                        .withGenerateName(existing.getMetadata().getGenerateName())
                        .withLabels(existing.getMetadata().getLabels())
                        .withAnnotations(existing.getMetadata().getAnnotations())
                        .withOwnerReferences(existing.getMetadata().getOwnerReferences())
                        .build())
                .withSpec(spec)
                .build());
    }

    private static Pod withoutInjection(Pod pod) {
        return pod.edit()
                .editSpec()
                .removeMatchingFromInitContainers(one -> LOCALIZE.equals(one.getName()))
                .removeMatchingFromVolumes(one -> TICKET.equals(one.getName()))
                .endSpec()
                .build();
    }

    /**
     * Returns a placeholder for a pod that does not exist yet. Only the fields that an injection matches are real:
     * name, owner and container name. The image is never pulled.
     */
    static Pod placeholder(
            String namespace, String name, String apiVersion, PodOwner owner, String container, String image) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .withOwnerReferences(owner(apiVersion, owner))
                .endMetadata()
                .withNewSpec()
                .withContainers(placeholderContainer(container, image))
                .endSpec()
                .build();
    }

    /** Returns a container that passes every Pod Security level. It sets no user, which OpenShift would reject. */
    public static Container placeholderContainer(String name, String image) {
        return new ContainerBuilder()
                .withName(name)
                .withImage(image)
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withRunAsNonRoot(true)
                .withNewCapabilities()
                .addToDrop("ALL")
                .endCapabilities()
                .withNewSeccompProfile(null, "RuntimeDefault")
                .endSecurityContext()
                .build();
    }

    /** Returns true for a container without command, arguments and mounts. */
    public static boolean isPlaceholder(Container container) {
        return Stream.of(container.getCommand(), container.getArgs(), container.getVolumeMounts())
                .allMatch(List::isEmpty);
    }

    private static OwnerReference owner(String apiVersion, PodOwner owner) {
        return new OwnerReferenceBuilder()
                .withApiVersion(apiVersion)
                .withKind(owner.kind())
                .withName(owner.name())
                .withUid(owner.uid() == null ? NO_UID : owner.uid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build();
    }

    /**
     * A probe that fails without a quorum.
     *
     * @param text for messages, such as {@code readinessProbe GET /health}
     */
    public record QuorumProbe(LiftedProbe probe, String text) {

        /**
         * Returns the readiness and startup probes that are known to need a quorum. {@code /health} and {@code /readyz} do
         * a linearizable read by default (etcd server/etcdserver/api/etcdhttp/health.go), as does {@code etcdctl endpoint
         * health}.
         */
        static List<QuorumProbe> of(Container etcd) {
            return Stream.of(LiftedProbe.values())
                    .flatMap(probe -> find(etcd, probe)
                            .flatMap(QuorumProbe::describeIfQuorumNeeded)
                            .map(how -> new QuorumProbe(probe, name(probe) + " " + how))
                            .stream())
                    .toList();
        }

        static Optional<Probe> find(Container etcd, LiftedProbe probe) {
            return Optional.ofNullable(
                    switch (probe) {
                        case READINESS -> etcd.getReadinessProbe();
                        case STARTUP -> etcd.getStartupProbe();
                    });
        }

        private static String name(LiftedProbe probe) {
            return switch (probe) {
                case READINESS -> "readinessProbe";
                case STARTUP -> "startupProbe";
            };
        }

        private static Optional<String> describeIfQuorumNeeded(Probe probe) {
            if (probe.getHttpGet() != null) {
                return needsQuorum(probe.getHttpGet())
                        ? Optional.of("GET " + probe.getHttpGet().getPath())
                        : Optional.empty();
            }
            List<String> command =
                    probe.getExec() == null ? List.of() : probe.getExec().getCommand();
            String line = String.join(" ", command);
            return line.contains("etcdctl") && line.contains("endpoint health") ? Optional.of(line) : Optional.empty();
        }

        private static boolean needsQuorum(HTTPGetAction get) {
            String path = get.getPath() == null ? "/" : get.getPath();
            int query = path.indexOf('?');
            String before = query < 0 ? path : path.substring(0, query);
            String after = query < 0 ? "" : path.substring(query + 1);
            return switch (before) {
                case "/health" -> !after.contains("serializable=true");
                case "/readyz" -> !after.contains("exclude=linearizable_read");
                case "/readyz/linearizable_read" -> true;
                default -> false;
            };
        }
    }
}
