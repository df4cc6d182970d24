package dev.rekindle.api.policy;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import dev.rekindle.api.schema.RekindleResource;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** Finds etcd clusters and creates a backup schedule for each. Administrators manage it. */
@Group("rekindle.dev")
@Version("v1alpha1")
@Plural("etcdbackuppolicies")
@ShortNames("ebpol")
@Categories("rekindle")
@ValidationRule(
        value = "self.metadata.name.size() <= 63",
        message = "the name must have at most 63 characters, because it is used in labels",
        reason = "FieldValueInvalid")
@JsonClassDescription(
        "EtcdBackupPolicy finds etcd clusters and creates an editable EtcdBackupSchedule for each one that has none. Administrators manage it. It skips an etcd with the annotation rekindle.dev/backup: disabled. Deleting a policy keeps its schedules and backups.")
@AdditionalPrinterColumn(name = "Found", jsonPath = ".status.found", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Backed up", jsonPath = ".status.backedUp", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Opted out", jsonPath = ".status.optedOut", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Troubled", jsonPath = ".status.troubled", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "Destination",
        jsonPath = ".spec.destination.name",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Ready",
        jsonPath = ".status.conditions[?(@.type==\"Ready\")].status",
        type = AdditionalPrinterColumn.Type.STRING)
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
public final class EtcdBackupPolicy extends RekindleResource<EtcdBackupPolicySpec, EtcdBackupPolicyStatus> {
    private static final long serialVersionUID = 1;

    @Override
    protected @Nullable EtcdBackupPolicySpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable EtcdBackupPolicyStatus initStatus() {
        return null;
    }
}
