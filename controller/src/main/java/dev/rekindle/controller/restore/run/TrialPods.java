package dev.rekindle.controller.restore.run;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
import dev.rekindle.controller.status.Refusal;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Creates, lists and deletes trial pods. They are found by label and owner, whichever controller created them. */
final class TrialPods {
    private final KubernetesClient client;
    private final PodRemoval removal;

    TrialPods(KubernetesClient client, PodRemoval removal) {
        this.client = client;
        this.removal = removal;
    }

    List<Pod> of(EtcdRestore restore) {
        return client
                .pods()
                .inNamespace(restore.getMetadata().getNamespace())
                .withLabel(TrialPod.LABEL, TrialPod.APP)
                .list()
                .getItems()
                .stream()
                .filter(pod -> Owned.isOf(restore, pod))
                .toList();
    }

    Map<String, Pod> byName(EtcdRestore restore) {
        return of(restore).stream()
                .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), Function.identity()));
    }

    /** Creates the pod unless another controller already has. */
    TrialState create(TrialPod trial) {
        try {
            client.resource(trial.object()).create();
        } catch (KubernetesClientException e) {
            if (Refusal.isForAPerson(e)) {
                return new TrialState.Refused(Refusal.said(e));
            }
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
        return new TrialState.Underway("its pod is being created");
    }

    void remove(EtcdRestore restore) {
        of(restore).forEach(pod -> removal.remove(pod, Haste.AT_ONCE));
    }
}
