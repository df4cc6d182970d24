package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.KnownOwner;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import dev.rekindle.controller.status.Problems.ApiRejection;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.Optional;

/**
 * Clears the member IDs that cozystack's operator has recorded, so that it looks them up again. A restore changes them, and the operator
 * would never finish removing a member under its old ID.
 */
public record CozystackMemberIds(KubernetesClient client) {

    /** Clears them for a restore that is about to be written as ended, if it has recreated pods. */
    public void clear(EtcdRestore restore, RestoreStatusDraft draft) {
        TargetReference target = Targets.reference(restore);
        if (!KnownOwner.of(target.apiVersion(), target.kind()).equals(Optional.of(KnownOwner.COZYSTACK))) {
            return;
        }
        for (RestoredMember member : draft.status().members()) {
            var owner = new GenericKubernetesResource();
            owner.setMetadata(new ObjectMetaBuilder().withName(member.pod()).build());
            try {
                client.genericKubernetesResources(
                                PodOwners.resource(target.apiVersion(), PodOwners.ETCD_MEMBER, "etcdmembers", true))
                        .inNamespace(target.namespace())
                        .resource(owner)
                        .subresource("status")
                        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\":{\"memberID\":null}}");
            } catch (KubernetesClientException e) {
                if (ApiRejection.needsUserAction(e)) {
                    draft.warn("remove status.memberID from EtcdMember " + member.pod()
                            + ", or its operator can never remove it: " + ApiRejection.message(e));
                } else if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                    throw e;
                }
            }
        }
    }
}
