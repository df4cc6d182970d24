package dev.rekindle.api.internal;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import dev.rekindle.api.schema.RekindleResource;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** Records that a cluster is bootstrapped, so that a member without data joins it instead of starting an empty one. */
@Group("internal.rekindle.dev")
@Version("v1alpha1")
@JsonClassDescription(
        "BootstrapGuard records that an etcd cluster is bootstrapped, and lists its members. A member that lost its volume then starts with cluster state existing instead of bootstrapping an empty cluster. Only Rekindle's controller writes it; it is deleted with its cluster.")
@AdditionalPrinterColumn(name = "Owner", jsonPath = ".spec.owner.name", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Members",
        jsonPath = ".spec.initialCluster",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public final class BootstrapGuard extends RekindleResource<BootstrapGuardSpec, Void> implements Namespaced {
    private static final long serialVersionUID = 1;

    @Override
    protected @Nullable BootstrapGuardSpec initSpec() {
        return null;
    }
}
