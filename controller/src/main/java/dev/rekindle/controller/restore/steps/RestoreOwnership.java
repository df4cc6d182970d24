package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.restore.EtcdRestore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;

/** Owner references to an EtcdRestore. */
final class RestoreOwnership {
    private RestoreOwnership() {}

    /** Builds metadata for an object that is garbage-collected with the restore, even without this controller. */
    static ObjectMeta metadata(EtcdRestore restore, String name) {
        return new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(restore.getMetadata().getNamespace())
                .addNewOwnerReference()
                .withApiVersion(restore.getApiVersion())
                .withKind(restore.getKind())
                .withName(restore.getMetadata().getName())
                .withUid(restore.getMetadata().getUid())
                .withController(true)
                .endOwnerReference()
                .build();
    }

    static boolean owns(EtcdRestore restore, HasMetadata object) {
        return object.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> owner.getUid().equals(restore.getMetadata().getUid()));
    }
}
