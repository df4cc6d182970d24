package dev.rekindle.api.internal;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import dev.rekindle.api.schema.RekindleResource;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** Instructs a mutating admission policy to add {@code restore-localize} to pods. Exists only during a restore. */
@Group("internal.rekindle.dev")
@Version("v1alpha1")
@JsonClassDescription(
        "RestoreInjection adds the restore-localize init container to the pods of one etcd. Only Rekindle's controller writes it, and deletes it as soon as the restored members are verified.")
@AdditionalPrinterColumn(name = "Restore", jsonPath = ".spec.restore", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Owner", jsonPath = ".spec.owner.name", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public final class RestoreInjection extends RekindleResource<RestoreInjectionSpec, Void> implements Namespaced {
    private static final long serialVersionUID = 1;

    @Override
    protected @Nullable RestoreInjectionSpec initSpec() {
        return null;
    }
}
