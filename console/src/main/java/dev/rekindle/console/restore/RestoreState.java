package dev.rekindle.console.restore;

import dev.rekindle.console.page.Display;
import dev.rekindle.console.page.EtcdId;
import dev.rekindle.console.page.Links;
import dev.rekindle.kubectl.view.Resource;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an EtcdRestore says, in the terms that the pages need. */
public record RestoreState(Resource resource) {

    public EtcdId target() {
        return EtcdId.of(resource.namespace(), resource.etcd("/spec/target"));
    }

    public String path() {
        return Links.restore(resource.namespace(), resource.name());
    }

    public boolean isDryRun() {
        return resource.is("/spec/dryRun");
    }

    /** Returns whether the controller has nothing more to do, also for the user's latest change. */
    public boolean hasEnded() {
        boolean undoPending =
                resource.is("/spec/undo") && !resource.has("/status/undo/requestTime") && !undoWasRefused();
        return resource.is("/status/terminal") && !undoPending && !isDeletingArchives();
    }

    public boolean undoWasRefused() {
        return resource.has("/status/undo/refusalTime");
    }

    public boolean isDeletingArchives() {
        return (resource.is("/spec/deleteArchives") && !resource.has("/status/archiveDeletionTime"))
                || keptArchives().stream()
                        .anyMatch(archive -> archive.text("/state").equals("Deleting"));
    }

    /** Returns the controller's message, without its pointer to a field that the page shows anyway. */
    public String message() {
        return resource.message().isEmpty()
                ? "Waiting for the controller."
                : Display.sentence(resource.message().replace("; see status.aftermath for the next steps", ""));
    }

    public boolean succeeded() {
        return resource.condition("Ready", "True").isPresent();
    }

    public boolean createsTarget() {
        return resource.text("/spec/target/etcdCluster/mode").equals("Created");
    }

    public List<Resource> list(String pointer) {
        return resource.each(pointer).toList();
    }

    public List<Resource> keptArchives() {
        return resource.each("/status/archives")
                .filter(archive -> !archive.text("/state").equals("Deleted"))
                .toList();
    }

    public long keptArchiveBytes() {
        return keptArchives().stream()
                .mapToLong(archive -> archive.number("/bytes"))
                .sum();
    }

    /** Returns the pods that the restore restarts. */
    public String pods() {
        return resource.each("/status/preflight/roles")
                .map(role -> role.text("/pod"))
                .collect(Collectors.joining(", "));
    }

    /** Says which data a member has. */
    public static String dataOf(Resource member) {
        return switch (member.text("/data")) {
            case "Old" -> "Old data";
            case "New" -> "Restored data";
            case "None" -> "No data";
            default -> "Not known";
        };
    }

    public static String stateOf(Resource member) {
        return member.text("/state").equals("Proved") ? "Verified" : member.text("/state");
    }

    /** Lists the owners and clients that the restore stops. */
    public String stoppedObjects() {
        return Stream.concat(resource.each("/spec/pause"), resource.each("/spec/clients"))
                .map(one -> one.text("/kind") + "/" + one.text("/name"))
                .collect(Collectors.joining(", "));
    }
}
