package dev.rekindle.console.activity;

import dev.rekindle.kubectl.view.Resource;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** One event, as a line for an incident's notes. */
public record ActivityLine(Instant time, String namespace, String text) {

    /** Returns the events that a backup, schedule or restore records. */
    static List<ActivityLine> of(Resource resource) {
        if (resource.is("/spec/dryRun")) {
            return List.of();
        }
        String subject = switch (resource.text("/kind")) {
            case "EtcdBackup" -> "backup/" + resource.name() + " (" + resource.etcd("/spec/source") + ")";
            case "EtcdRestore" -> "restore/" + resource.name() + " (" + resource.etcd("/spec/target") + ")";
            default -> "schedule/" + resource.name() + " (" + resource.etcd("/spec/template/source") + ")";
        };
        var lines = new ArrayList<ActivityLine>();
        if (Action.CREATE.author(resource).isEmpty()) {
            lines.add(new ActivityLine(
                    resource.created(), resource.namespace(), subject + " was created" + tool(resource)));
        }
        for (Action action : Action.values()) {
            action.author(resource)
                    .map(author -> new ActivityLine(
                            action == Action.CREATE ? resource.created() : author.time(),
                            resource.namespace(),
                            author.user() + " " + action.verb() + " " + subject))
                    .ifPresent(lines::add);
        }
        resource.time("/status/completionTime")
                .ifPresent(time -> lines.add(new ActivityLine(
                        time,
                        resource.namespace(),
                        subject + " ended as " + resource.phase() + ": " + resource.message())));
        resource.time("/status/lastFailure/completionTime")
                .ifPresent(time -> lines.add(new ActivityLine(
                        time,
                        resource.namespace(),
                        "a backup of " + subject + " failed: " + resource.text("/status/lastFailure/message"))));
        return lines;
    }

    /** Kubernetes records which program wrote a resource, but not which user. */
    private static String tool(Resource resource) {
        return resource.each("/metadata/managedFields")
                .filter(entry -> entry.has("/fieldsV1/f:spec"))
                .findFirst()
                .map(entry -> " with " + entry.text("/manager"))
                .orElse("");
    }

    /** A line break in a message must not look like another event. */
    @Override
    public String toString() {
        return time.truncatedTo(ChronoUnit.SECONDS) + " " + namespace + ": " + text.replaceAll("\\s*\\R\\s*", " ");
    }
}
