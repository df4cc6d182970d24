package dev.rekindle.api.restore;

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

/** Restores one snapshot into an etcd cluster. */
@Group("rekindle.dev")
@Version("v1alpha1")
@ShortNames("er")
@Categories("rekindle")
@ValidationRule(
        value = "self.metadata.name.size() <= 63",
        message = "the name must have at most 63 characters, because it is used in labels and other objects",
        reason = "FieldValueInvalid")
@ValidationRule(
        value = "!self.metadata.name.endsWith('-joiners') && !self.metadata.name.endsWith('-rollback')",
        message = "names that end in -joiners or -rollback are reserved for RestoreInjections",
        reason = "FieldValueInvalid")
@ValidationRule(
        value =
                "self.spec.?undo.orValue(false) || !oldSelf.spec.?undo.orValue(false) || oldSelf.?status.?undo.?refusalTime.hasValue()",
        message =
                "undo can be set back only after it was refused; to get the restored data again, create another EtcdRestore",
        reason = "FieldValueForbidden",
        fieldPath = ".spec.undo")
@ValidationRule(
        value = "!self.spec.?deleteArchives.orValue(false) || has(self.status)",
        message = "deleteArchives cannot be set on a new restore; set it when the restore has ended",
        reason = "FieldValueForbidden",
        fieldPath = ".spec.deleteArchives")
@ValidationRule(
        value =
                "!self.spec.?deleteArchives.orValue(false) || oldSelf.spec.?deleteArchives.orValue(false) || (oldSelf.?status.?terminal.orValue(false) && (!self.spec.?undo.orValue(false) || oldSelf.?status.?undo.?requestTime.hasValue() || oldSelf.?status.?undo.?refusalTime.hasValue()))",
        message = "deleteArchives needs a restore that has ended and has no pending undo; wait for status.terminal",
        reason = "FieldValueForbidden",
        fieldPath = ".spec.deleteArchives")
@ValidationRule(
        value =
                "self.spec.?deleteArchives.orValue(false) || !oldSelf.spec.?deleteArchives.orValue(false) || (oldSelf.?status.?archiveDeletionTime.hasValue() && has(oldSelf.status.archives) && oldSelf.status.archives.all(one, one.state != 'Deleting') && oldSelf.status.archives.exists(one, one.state != 'Deleted'))",
        message = "deleteArchives can be set back only after it was refused or has failed; see status.archives",
        reason = "FieldValueForbidden",
        fieldPath = ".spec.deleteArchives")
@JsonClassDescription(
        "EtcdRestore restores one snapshot into a new or existing etcd cluster. The target is not changed until all preflight checks pass.")
@AdditionalPrinterColumn(name = "Target", jsonPath = ".status.target", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Revision",
        jsonPath = ".status.snapshot.revision",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(name = "Message", jsonPath = ".status.message", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Source",
        jsonPath = ".status.source",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
public final class EtcdRestore extends RekindleResource<EtcdRestoreSpec, EtcdRestoreStatus> implements Namespaced {
    private static final long serialVersionUID = 1;

    @Override
    protected @Nullable EtcdRestoreSpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable EtcdRestoreStatus initStatus() {
        return null;
    }
}
