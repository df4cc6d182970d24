package dev.rekindle.console.restore;

import dev.rekindle.console.page.EtcdId;
import dev.rekindle.console.page.Links;
import dev.rekindle.console.page.Visit;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.view.Resource;
import dev.rekindle.kubectl.view.Scope;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A restore in a list.
 *
 * @param archiveBytes the size of the data that it has set aside and that still exists
 */
public record RestoreRow(
        String name,
        EtcdId target,
        boolean dryRun,
        String phase,
        Instant created,
        String source,
        String message,
        long archiveBytes) {

    /** Reads the restores of a namespace or of all, newest first. */
    static List<RestoreRow> read(Visit visit, Optional<String> namespace) {
        return visit.read("restores " + namespace, () -> list(visit, namespace));
    }

    public static List<RestoreRow> readOptional(Visit visit, Optional<String> namespace) {
        return visit.readOptional("the restores", "restores " + namespace, () -> list(visit, namespace))
                .orElse(List.of());
    }

    private static List<RestoreRow> list(Visit visit, Optional<String> namespace) {
        return new Scope(visit.cluster(), namespace)
                .list(Cluster.API, "etcdrestores", "", RestoreRow::of).stream()
                        .sorted(Comparator.comparing(RestoreRow::created).reversed())
                        .toList();
    }

    private static RestoreRow of(Resource resource) {
        var restore = new RestoreState(resource);
        return new RestoreRow(
                resource.name(),
                restore.target(),
                restore.isDryRun(),
                resource.phase(),
                resource.created(),
                resource.text("/status/source"),
                resource.message(),
                restore.keptArchiveBytes());
    }

    public String path() {
        return Links.restore(target.namespace(), name);
    }
}
