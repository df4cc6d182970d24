package dev.rekindle.kubectl.status;

import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.terminal.Console;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import dev.rekindle.kubectl.terminal.Table;
import dev.rekindle.kubectl.view.DestinationSummary;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Prints destinations. */
@Command(
        name = "destinations",
        header = "List the places where backups can be stored.",
        description = "With -n, or if you may not read destinations, it lists those that the namespace may use.",
        footerHeading = "%nExamples:%n",
        footer = {"  kubectl rekindle destinations", "  kubectl rekindle destinations -n team-a"})
public final class DestinationsCommand implements Subcommand {
    @Override
    public void run(Invocation invocation) {
        Cluster cluster = invocation.cluster();
        cluster.requireInstalled();
        Optional<List<DestinationSummary>> all =
                invocation.explicitNamespace().isPresent() ? Optional.empty() : DestinationSummary.listAll(cluster);
        List<DestinationSummary> destinations =
                all.orElseGet(() -> DestinationSummary.listOffered(cluster, cluster.namespace()));
        Console console = invocation.console();
        if (console.isStructured()) {
            console.document(Map.of("items", destinations));
        } else if (destinations.isEmpty()) {
            console.progress(
                    all.isPresent()
                            ? "There is no destination."
                            : "Namespace " + cluster.namespace() + " may use no destination.");
            console.next(
                    all.isPresent()
                            ? "kubectl rekindle install --help"
                            : "ask an administrator to add it to spec.namespaces of a destination");
        } else {
            console.line((all.isPresent() ? detailed(destinations) : brief(destinations)).toString());
            console.next(destinations.stream()
                    .filter(DestinationSummary::ready)
                    .findFirst()
                    .map(one -> "kubectl rekindle backup statefulset/NAME --to " + one.name() + " -n "
                            + cluster.namespace())
                    .orElse("kubectl rekindle status"));
        }
    }

    private static Table detailed(List<DestinationSummary> destinations) {
        var table = new Table("NAME", "READY", "LOCATION", "NAMESPACES", "TROUBLE");
        destinations.forEach(one -> table.row(
                one.name(),
                one.ready() ? "yes" : "no",
                one.location(),
                one.namespaces(),
                one.ready() ? "" : one.message()));
        return table;
    }

    private static Table brief(List<DestinationSummary> destinations) {
        var table = new Table("NAME", "READY");
        destinations.forEach(one -> table.row(one.name(), one.ready() ? "yes" : "no"));
        return table;
    }
}
