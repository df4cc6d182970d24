package dev.rekindle.controller.drill;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.drill.DrillReason;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus.Pinned;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.common.names.EtcdContainers;
import dev.rekindle.common.ticket.TicketFile;
import dev.rekindle.controller.etcd.EtcdContainer;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.kube.PodStartProblem;
import dev.rekindle.controller.kube.RestrictedPod;
import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.injection.TicketSecret;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.EtcdPassword;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.restore.source.SourceRequest;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.trial.TrialMessages;
import dev.rekindle.controller.restore.trial.TrialPod;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems.ApiRejection;
import dev.rekindle.snapshot.EtcdMinor;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Creates and deletes the pod and the Secret of a run. */
record DrillPods(
        KubernetesClient client,
        Install install,
        Optional<LocalizeImages> images,
        SnapshotSources sources,
        Clock clock) {

    /** The pod cannot be created until something else changes. */
    static final class BlockedException extends Exception {
        private static final long serialVersionUID = 1;
        final DrillReason reason;

        BlockedException(DrillReason reason, String message) {
            super(message);
            this.reason = reason;
        }
    }

    PodResource resource(SourceRequest run) {
        return client.pods().inNamespace(run.namespace()).withName(run.name());
    }

    Pod build(EtcdRestoreDrill drill) throws BlockedException, ProblemException {
        Pinned pinned = requireNonNull(drill.getStatus().pinned());
        return new DrillPod(
                        drill,
                        SourceRequest.of(drill).name(),
                        pinned.token(),
                        requireNonNull(pinned.snapshot()).size(),
                        members(drill),
                        images.orElseThrow(() ->
                                        new BlockedException(DrillReason.DRILLS_NOT_INSTALLED, TrialMessages.NO_IMAGES))
                                .nonRoot(),
                        install.pods().requiredImage(),
                        install.pods(),
                        RestrictedPod.usersAreAssigned(
                                client, drill.getMetadata().getNamespace()))
                .build();
    }

    private List<EtcdContainer> members(EtcdRestoreDrill drill) throws BlockedException {
        String named = drill.getSpec().imageOfPod();
        String cluster = drill.getStatus().cluster();
        String namespace = drill.getMetadata().getNamespace();
        List<EtcdContainer> members = PagedList.of(client.pods().inNamespace(namespace))
                .filter(pod -> named == null
                        ? cluster != null && PodOwners.belongsToNamed(pod, cluster)
                        : named.equals(pod.getMetadata().getName()))
                .filter(pod -> !pod.isMarkedForDeletion() && !PodStartProblem.hasEnded(pod))
                .map(pod -> new EtcdContainer(
                        pod,
                        Collections.min(pod.getSpec().getContainers(), Comparator.comparingInt(DrillPods::rank)),
                        _ -> Optional.empty()))
                .sorted(Comparator.<EtcdContainer>comparingInt(etcd -> rank(etcd.container()))
                        .thenComparing(
                                etcd -> !"Running".equals(etcd.pod().getStatus().getPhase())))
                .toList();
        if (members.isEmpty()) {
            throw new BlockedException(
                    DrillReason.ETCD_NOT_FOUND,
                    "a drill runs the image of an etcd pod, but namespace " + namespace + " has no pod "
                            + requireNonNullElse(
                                    named, "of " + requireNonNullElse(cluster, "the etcd that was backed up"))
                            + "; start it, or name another etcd pod in spec.imageOfPod");
        }
        return members;
    }

    /** Puts etcd before sidecars, and before an application of the same name. */
    private static int rank(Container container) {
        if (container.getName().equals(DrillPod.ETCD)) {
            return 0;
        }
        return EtcdContainers.isPlain(container.getImage())
                ? 1
                : EtcdContainers.isVariant(container.getImage()) ? 2 : 3;
    }

    void create(Pod pod, boolean dryRun) throws BlockedException {
        try {
            client.resource(pod).dryRun(dryRun).create();
        } catch (KubernetesClientException e) {
            if (!ApiRejection.needsUserAction(e)) {
                throw e;
            }
            String rejection = ApiRejection.message(e);
            throw rejection.contains("no PriorityClass")
                            || rejection.contains("config/drills")
                            || TrialMessages.isByOurPolicy(rejection)
                    ? new BlockedException(
                            DrillReason.DRILLS_NOT_INSTALLED,
                            "drills are an add-on; run: kubectl rekindle install --drills; or set the chart's drills.enabled, or apply config/drills")
                    : new BlockedException(
                            DrillReason.POD_REFUSED,
                            "the API server rejects the drill's pod: " + rejection + "; allow pods with the label "
                                    + TrialPod.LABEL + "=" + DrillPod.APP + ", and inject no sidecar into them");
        }
    }

    static String image(Pod pod) {
        return pod.getSpec().getContainers().getFirst().getImage();
    }

    /** Creates or renews the Secret. */
    void ensureTicket(EtcdRestoreDrill drill, Pod pod) throws ProblemException {
        SourceRequest run = SourceRequest.of(drill);
        TicketSecret.ensure(
                client,
                run,
                clock.instant(),
                life -> sources.ticket(run, 0, ExistingData.REFUSE, life).with(files(drill, run, image(pod))));
    }

    private Map<String, String> files(EtcdRestoreDrill drill, SourceRequest run, String image) {
        SnapshotReport snapshot = requireNonNull(run.snapshot());
        // A renewal keeps the password, which the restored data may have already.
        CheckProcess.Request request = Optional.ofNullable(client.secrets()
                        .inNamespace(run.namespace())
                        .withName(TicketSecret.nameOf(run.name()))
                        .get())
                .map(secret -> secret.getData().get(TicketFile.DRILL))
                .map(data -> CheckProcess.Request.parse(
                        new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8)))
                .orElseGet(() -> new CheckProcess.Request(
                        snapshot.revision() == 0 ? 0 : EtcdState.revisionOf(snapshot),
                        drill.getSpec().checks(),
                        Boolean.TRUE.equals(snapshot.authEnabled())
                                ? UUID.randomUUID().toString()
                                : null));
        var files = new HashMap<>(Map.of(TicketFile.DRILL, Serialization.asJson(request)));
        EtcdMinor.ofImage(image)
                .ifPresent(version -> files.put(TicketFile.TARGET_VERSION.fileName(), version.toString()));
        if (request.password() != null) {
            files.put(TicketFile.LOGIN_USER.fileName(), CheckProcess.USER);
            files.put(
                    TicketFile.LOGIN_HASH.fileName(),
                    EtcdPassword.hash(request.password(), requireNonNull(run.token())));
        }
        return files;
    }

    /** Deletes both, and returns whether the pod is gone. */
    boolean delete(EtcdRestoreDrill drill) {
        SourceRequest run = SourceRequest.of(drill);
        Pod pod = resource(run).get();
        boolean exists = pod != null && InjectedPod.hasToken(pod, requireNonNull(run.token()));
        if (exists) {
            resource(run).delete();
        }
        TicketSecret.remove(client, run);
        return !exists || resource(run).get() == null;
    }
}
