package dev.rekindle.controller.restore.state;

import dev.rekindle.api.Condition;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.kube.FinalizerPatch;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads restores live and writes their status with optimistic locking. If two controllers race, one gets a conflict and
 * retries.
 */
public final class RestoreStatusStore {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreStatusStore.class);

    private static final String LATER_RELEASE_MESSAGE =
            "a later version of Rekindle started this restore with settings that this version does not know, so it is left as it is;"
                    + " run that version again, or set spec.cancel: true";

    private final KubernetesClient client;

    /** Creates the store. The caller keeps ownership of the client. */
    public RestoreStatusStore(KubernetesClient client) {
        this.client = client;
    }

    /** Returns whether a restore has ended, successfully or not. */
    public static boolean isTerminal(EtcdRestore restore) {
        return restore.getStatus() != null
                && Boolean.TRUE.equals(restore.getStatus().terminal());
    }

    /** Reads a restore from the API server. Empty if it does not exist. */
    public Optional<EtcdRestore> read(String namespace, String name) {
        return Optional.ofNullable(client.resources(EtcdRestore.class)
                .inNamespace(namespace)
                .withName(name)
                .get());
    }

    /** Writes the status if it changed and returns the updated restore. Fails with 409 on a concurrent change. */
    public EtcdRestore write(EtcdRestore restore, RestoreStatusDraft draft) {
        EtcdRestoreStatus before = restore.getStatus();
        EtcdRestoreStatus status = draft.build();
        if (status.equals(before)) {
            return restore;
        }
        var next = new EtcdRestore();
        next.setMetadata(new ObjectMetaBuilder(restore.getMetadata()).build());
        next.setSpec(restore.getSpec());
        next.setStatus(status);
        EtcdRestore written = client.resource(next).updateStatus();
        logTransition(restore, before, status);
        return written;
    }

    /** Adds or removes the finalizer, if necessary. Returns empty if the restore has changed since it was read. */
    public Optional<EtcdRestore> setFinalizer(EtcdRestore read, boolean present) {
        if (read.hasFinalizer(MetadataKeys.RESTORE_FINALIZER) == present) {
            return Optional.of(read);
        }
        try {
            return Optional.ofNullable(FinalizerPatch.apply(client, read, MetadataKeys.RESTORE_FINALIZER, present));
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /**
     * Sets a message on a restore that a later release started. Keeps the rest of the status, including unknown fields.
     */
    public void reportLaterRelease(EtcdRestore restore) {
        if (LATER_RELEASE_MESSAGE.equals(restore.getStatus().message())) {
            return;
        }
        var resources = client.genericKubernetesResources(ResourceDefinitionContext.fromResourceType(EtcdRestore.class))
                .inNamespace(restore.getMetadata().getNamespace());
        GenericKubernetesResource live =
                resources.withName(restore.getMetadata().getName()).get();
        if (live != null && live.getAdditionalProperties().get("status") instanceof Map<?, ?> status) {
            var next = new LinkedHashMap<Object, Object>(status);
            next.put("message", LATER_RELEASE_MESSAGE);
            live.setAdditionalProperty("status", next);
            resources.resource(live).updateStatus();
            LOG.warn(
                    "restore {}/{}: {}",
                    live.getMetadata().getNamespace(),
                    live.getMetadata().getName(),
                    LATER_RELEASE_MESSAGE);
        }
    }

    /** Logs one line when the phase or reason changes. */
    private static void logTransition(EtcdRestore restore, EtcdRestoreStatus before, EtcdRestoreStatus status) {
        String reason = reason(status);
        if (before == null
                || before.phase() != status.phase()
                || !reason(before).equals(reason)) {
            LOG.info(
                    "restore {}/{}: {}, {}: {}",
                    restore.getMetadata().getNamespace(),
                    restore.getMetadata().getName(),
                    status.phase(),
                    reason,
                    status.message());
        }
    }

    private static String reason(EtcdRestoreStatus status) {
        return status.conditions().stream().findFirst().map(Condition::reason).orElse("");
    }
}
