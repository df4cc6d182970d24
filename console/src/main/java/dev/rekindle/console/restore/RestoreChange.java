package dev.rekindle.console.restore;

import dev.rekindle.console.page.Display;
import dev.rekindle.console.page.Visit;
import dev.rekindle.console.session.Permission;
import dev.rekindle.kubectl.view.Resource;
import java.util.List;

/** What a user can do to an existing restore, when, and with which consequences. */
public enum RestoreChange {
    CANCEL("cancel", "Cancel the restore"),
    UNDO("undo", "Go back to the old data"),
    DELETE_ARCHIVES("delete-archives", "Delete the archives"),
    DELETE("delete", "Delete this record");

    private final String path;
    private final String label;

    RestoreChange(String path, String label) {
        this.path = path;
        this.label = label;
    }

    public String path() {
        return path;
    }

    public String label() {
        return label;
    }

    boolean appliesTo(RestoreState restore) {
        Resource resource = restore.resource();
        return switch (this) {
            case CANCEL -> !restore.isDryRun() && !resource.is("/status/terminal") && !resource.is("/spec/cancel");
            case UNDO ->
                !restore.isDeletingArchives()
                        && (restore.undoWasRefused()
                                ? !restore.keptArchives().isEmpty()
                                : resource.is("/status/undo/possible") && !resource.is("/spec/undo"));
            case DELETE_ARCHIVES ->
                restore.hasEnded() && !restore.keptArchives().isEmpty();
            case DELETE -> restore.isDryRun() || restore.hasEnded();
        };
    }

    boolean isAllowed(Visit visit, RestoreState restore) {
        Resource resource = restore.resource();
        return visit.may(Permission.of(
                        this == DELETE ? "delete" : "patch", "etcdrestores", resource.namespace(), resource.name()))
                && (!touchesData() || RestoreForm.mayRestoreInto(visit, restore.target()));
    }

    /** Returns whether the change replaces or deletes data, so that the user must type the etcd's name. */
    boolean touchesData() {
        return this == UNDO || this == DELETE_ARCHIVES;
    }

    List<String> consequences(RestoreState restore) {
        String etcd = restore.target() + " in namespace " + restore.target().namespace();
        return switch (this) {
            case CANCEL ->
                List.of(
                        "The restore of " + etcd
                                + " stops as soon as that is safe. Everything stays as it is at that moment.",
                        "Some members may then have the restored data and others the old. Cancelling does not bring the old data back; that is a separate step.");
            case UNDO ->
                List.of(
                        "This gives " + etcd + " the data that it had before the restore.",
                        restore.undoWasRefused()
                                ? "The last request was refused. If this one is accepted, all members restart, and what was written since the restore exists only in a new archive."
                                : Display.sentence(restore.resource().text("/status/undo/message")));
            case DELETE_ARCHIVES ->
                List.of(
                        "This deletes " + Display.count(restore.keptArchives().size(), "archive")
                                + (restore.keptArchiveBytes() > 0
                                        ? " (" + Display.size(restore.keptArchiveBytes()) + ")"
                                        : "")
                                + " from the volumes of " + etcd + " for good. etcd keeps running.",
                        "An archive is the only copy of the data that was replaced. Afterwards you cannot go back to it.");
            case DELETE ->
                restore.keptArchives().isEmpty()
                        ? List.of("Only this record is deleted. etcd's data is kept.")
                        : List.of(
                                "Only this record is deleted. etcd's data and the archives are kept.",
                                "Without the record, the console can neither go back to the archives nor delete them.");
        };
    }
}
