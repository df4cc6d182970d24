package dev.rekindle.console.destination;

import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.Visit;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.view.DestinationSummary;
import dev.rekindle.kubectl.view.Resource;
import dev.rekindle.kubectl.view.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The destinations, those that are not ready first.
 *
 * @param offeredTo the namespace whose short list is shown, if the user may not read the destinations themselves
 */
public record DestinationsPage(List<Row> rows, Optional<String> offeredTo) {

    /** A destination and its last probe. */
    public record Row(DestinationSummary summary, Optional<Instant> probed, List<Resource> findings) {}

    public static Response show(Visit visit) {
        Cluster cluster = visit.cluster();
        String namespace = visit.listedNamespace().orElseGet(cluster::namespace);
        DestinationsPage page = visit.read(
                "destinations " + namespace,
                () -> Scope.ifAllowed(() -> new DestinationsPage(readAll(cluster), Optional.empty()))
                        .orElseGet(() -> new DestinationsPage(
                                DestinationSummary.listOffered(cluster, namespace).stream()
                                        .map(summary -> new Row(summary, Optional.empty(), List.of()))
                                        .toList(),
                                Optional.of(namespace))));
        return visit.render("destinations", page, Duration.ofSeconds(15));
    }

    private static List<Row> readAll(Cluster cluster) {
        return Scope.all(cluster).list(Cluster.API, "etcdbackupdestinations").stream()
                .map(one -> new Row(
                        DestinationSummary.of(one),
                        one.time("/status/lastProbeTime"),
                        one.each("/status/findings").toList()))
                .sorted(Comparator.comparing(row -> row.summary().ready()))
                .toList();
    }
}
