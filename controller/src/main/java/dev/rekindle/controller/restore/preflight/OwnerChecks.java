package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PausedOwner;
import dev.rekindle.api.restore.RestoreClient;
import dev.rekindle.api.restore.RestoreTarget.EtcdClusterTarget;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.restore.clients.PausableOwner;
import dev.rekindle.controller.restore.clients.Stoppable;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import dev.rekindle.controller.status.Problems.ApiRejection;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Checks that the clients can be stopped, and that no owner interferes with the restore. It sends only reads and dry runs. */
record OwnerChecks(KubernetesClient client, EtcdRestore restore, ObservedTarget target, PreflightFindings findings) {

    void run() {
        if (target.needsPodCreator(target.roles())
                && Optional.ofNullable(restore.getSpec().target().etcdCluster())
                        .map(EtcdClusterTarget::memberPod)
                        .isEmpty()) {
            findings.add(
                    target.reference().text(),
                    Reason.TARGET_UNKNOWN,
                    "etcd-operator does not create the pods of its EtcdMembers again, and the controller may not; restore with kubectl rekindle restore, as a user who may create pods, or into a new cluster");
        }
        if (target.layout() == OwnerLayout.OPERATOR_MEMBERS && target.exists()) {
            check(
                    PausableOwner.ofEtcdCluster(
                            client,
                            target.reference().namespace(),
                            target.reference().name()),
                    "repeat the install");
        }
        Stoppable.of(client, restore)
                .forEach(object -> check(
                        object,
                        "if the controller lacks the right, run: kubectl apply --server-side -k config/clients"));
        restore.getSpec().clients().forEach(this::checkOwner);
    }

    private void check(Stoppable object, String remedy) {
        if (object.text().equals(target.reference().text()) && !(object instanceof PausableOwner)) {
            findings.add(
                    object.text(),
                    Reason.BAD_REQUEST,
                    object.text() + " is the etcd that is restored; remove it from clients");
            return;
        }
        try {
            OptionalInt replicas = object.replicas();
            if (replicas.isEmpty()) {
                findings.add(
                        object.text(),
                        Reason.BAD_REQUEST,
                        "there is no " + object.text() + " to stop; correct its name");
            } else if (replicas.getAsInt() == 0) {
                findings.warn(object.text() + " is stopped already, and stays so after the restore");
            } else {
                object.scale(0, true);
            }
        } catch (KubernetesClientException e) {
            if (!ApiRejection.needsUserAction(e)) {
                throw e;
            }
            findings.add(
                    object.text(),
                    Reason.BAD_REQUEST,
                    object.text() + " cannot be stopped: " + ApiRejection.message(e) + "; " + remedy);
        }
    }

    private void checkOwner(RestoreClient workload) {
        String namespace = target.reference().namespace();
        List<OwnerReference> owners = Stream.<HasMetadata>concat(
                        PodOwners.read(client, "apps/v1", workload.kind(), namespace, workload.name()).stream(),
                        Stream.ofNullable(
                                client.namespaces().withName(namespace).get()))
                .flatMap(object -> object.getMetadata().getOwnerReferences().stream())
                .toList();
        PausedOwner.of(namespace, owners)
                .filter(owner -> !restore.getSpec().pause().contains(owner))
                .ifPresent(owner -> findings.add(
                        workload.kind() + "/" + workload.name(),
                        Reason.BAD_REQUEST,
                        owner.kind() + " " + owner.name() + " would scale the clients up again; set pause: ["
                                + Serialization.asJson(owner) + "]"));
    }
}
