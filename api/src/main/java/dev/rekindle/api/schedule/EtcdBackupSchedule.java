package dev.rekindle.api.schedule;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import dev.rekindle.api.schema.RekindleResource;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** Backs up one etcd periodically, and deletes backups that are past retention. */
@Group("rekindle.dev")
@Version("v1alpha1")
@ShortNames("ebs")
@Categories("rekindle")
@ValidationRule(
        value = "self.metadata.name.size() <= 48",
        message = "the name must have at most 48 characters, because backup names append a timestamp to it",
        reason = "FieldValueInvalid")
@JsonClassDescription(
        "EtcdBackupSchedule backs up one etcd periodically, and deletes backups that are past retention. Deleting the schedule keeps its backups.")
@AdditionalPrinterColumn(name = "Schedule", jsonPath = ".spec.schedule", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Suspended", jsonPath = ".spec.suspend", type = AdditionalPrinterColumn.Type.BOOLEAN)
@AdditionalPrinterColumn(
        name = "Last",
        jsonPath = ".status.lastSuccess.completionTime",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
        name = "Next",
        jsonPath = ".status.nextScheduleTime",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Backups", jsonPath = ".status.completed", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "Ready",
        jsonPath = ".status.conditions[?(@.type==\"Ready\")].status",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
        name = "Time zone",
        jsonPath = ".spec.timeZone",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
@AdditionalPrinterColumn(
        name = "Destination",
        jsonPath = ".spec.template.destination.name",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
@AdditionalPrinterColumn(
        name = "Missed",
        jsonPath = ".status.missedRuns",
        type = AdditionalPrinterColumn.Type.INTEGER,
        priority = 1)
@AdditionalPrinterColumn(
        name = "Message",
        jsonPath = ".status.message",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
@AdditionalPrinterColumn(
        name = "Reason",
        jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason",
        type = AdditionalPrinterColumn.Type.STRING)
public final class EtcdBackupSchedule extends RekindleResource<EtcdBackupScheduleSpec, EtcdBackupScheduleStatus>
        implements Namespaced {
    private static final long serialVersionUID = 1;

    @Override
    protected @Nullable EtcdBackupScheduleSpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable EtcdBackupScheduleStatus initStatus() {
        return null;
    }
}
