package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import dev.rekindle.api.schema.RekindleResource;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** A storage location for backups. Administrators manage it; other users refer to it by name. */
@Group("rekindle.dev")
@Version("v1alpha1")
@ShortNames("ebd")
@Categories("rekindle")
@ValidationRule(
        value = "self.metadata.name.size() <= 63",
        message = "the name must have at most 63 characters, because it is used in labels and other objects",
        reason = "FieldValueInvalid")
@JsonClassDescription(
        "EtcdBackupDestination is a bucket or volume for backups, with its connection settings and the namespaces that may use it. Administrators manage it, because a snapshot contains every Secret of its cluster.")
@AdditionalPrinterColumn(
        name = "Ready",
        jsonPath = ".status.conditions[?(@.type==\"Ready\")].status",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Location", jsonPath = ".status.location", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Checked", jsonPath = ".status.lastProbeTime", type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
        name = "Message",
        jsonPath = ".status.message",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
@AdditionalPrinterColumn(
        name = "Reason",
        jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason",
        type = AdditionalPrinterColumn.Type.STRING)
public final class EtcdBackupDestination
        extends RekindleResource<EtcdBackupDestinationSpec, EtcdBackupDestinationStatus> {
    private static final long serialVersionUID = 1;

    @Override
    protected @Nullable EtcdBackupDestinationSpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable EtcdBackupDestinationStatus initStatus() {
        return null;
    }
}
