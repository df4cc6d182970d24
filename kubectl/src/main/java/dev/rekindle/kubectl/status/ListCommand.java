package dev.rekindle.kubectl.status;

import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.terminal.Console;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import dev.rekindle.kubectl.terminal.Table;
import dev.rekindle.kubectl.terminal.Text;
import dev.rekindle.kubectl.view.BackupSummary;
import dev.rekindle.kubectl.view.ContinuousStatus;
import dev.rekindle.kubectl.view.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints backups. */
@Command(
        name = "list",
        header = "List backups, and the times that can be restored.",
        description =
                "The newest backup comes last. One that was discovered in a store is not verified yet; a restore always verifies it.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  kubectl rekindle list statefulset/etcd -n team-a",
            "  kubectl rekindle list control-plane",
            "  kubectl rekindle list -A -o json"
        })
public final class ListCommand implements Subcommand {
    @Parameters(arity = "0..1", paramLabel = "ETCD", description = "Only the backups of this etcd, as status names it.")
    private @Nullable String etcd;

    @Option(
            names = {"-A", "--all-namespaces"},
            description = "List the backups of all namespaces.")
    private boolean allNamespaces;

    @Override
    public void run(Invocation invocation) {
        Optional<String> name = Optional.ofNullable(etcd)
                .map(text -> text.replaceFirst("^endpoints/", ""))
                .map(text -> text.contains("/") ? EtcdRef.parse(text).name() : text);
        Cluster cluster = invocation.cluster();
        var scope = new Scope(cluster, allNamespaces ? Optional.empty() : Optional.of(cluster.namespace()));
        List<BackupSummary> backups = BackupSummary.list(cluster, scope.namespace()).stream()
                .filter(backup -> name.map(backup::belongsTo).orElse(true)
                        || backup.etcd().equals(etcd))
                .toList();
        // An etcd of this name in the user's own namespace comes first.
        if (backups.isEmpty()
                && ControlPlaneNames.ETCD.equals(etcd)
                && invocation.explicitNamespace().isEmpty()) {
            backups = Scope.ifAllowed(() -> BackupSummary.listOfNodes(cluster)).orElse(List.of());
            scope = Scope.ofNodes(cluster);
        }
        List<ContinuousStatus> logs = logs(scope, name);
        Console console = invocation.console();
        if (console.isStructured()) {
            console.document(logs.isEmpty() ? Map.of("items", backups) : Map.of("items", backups, "continuous", logs));
            return;
        }
        if (backups.isEmpty()) {
            console.progress("No backups" + (etcd == null ? "" : " of " + etcd) + " in "
                    + (allNamespaces ? "any namespace" : "namespace " + cluster.namespace()) + ".");
        } else {
            console.line(table(backups, Instant.now()).toString());
        }
        logs.forEach(log -> console.line("\n" + log.describe(Text::ago)));
        console.next(backups.reversed().stream()
                .filter(backup -> backup.phase().equals("Completed"))
                .findFirst()
                .map(ListCommand::restore)
                .orElse("kubectl rekindle status"));
    }

    private List<ContinuousStatus> logs(Scope scope, Optional<String> name) {
        return ContinuousStatus.of(Scope.ifAllowed(() -> scope.list(Cluster.API, "etcdbackupschedules"))
                        .orElse(List.of()))
                .stream()
                .filter(log -> name.isEmpty()
                        || log.etcd().endsWith("/" + name.get())
                        || log.etcd().equals(etcd))
                .toList();
    }

    private Table table(List<BackupSummary> backups, Instant now) {
        var table = new Table(
                cells("NAMESPACE", "NAME", "ETCD", "PHASE", "VERIFIED", "REVISION", "SIZE", "DESTINATION", "AGE"));
        for (BackupSummary backup : backups) {
            table.row(cells(
                    backup.namespace(),
                    backup.name(),
                    backup.etcd(),
                    backup.phase(),
                    backup.verified() ? "yes" : "no",
                    backup.revision() == 0 ? "" : Long.toString(backup.revision()),
                    backup.displaySize(),
                    backup.place(),
                    Text.age(Duration.between(backup.time(), now))));
        }
        return table;
    }

    /** Drops the first cell, the namespace, if only one namespace is listed. */
    private String[] cells(String... cells) {
        return Arrays.copyOfRange(cells, allNamespaces ? 0 : 1, cells.length);
    }

    private static String restore(BackupSummary backup) {
        String target = backup.etcd().startsWith("endpoints/") ? "statefulset/NAME" : backup.etcd();
        return "kubectl rekindle restore " + backup.name() + " --into " + target + " -n " + backup.namespace()
                + " --dry-run";
    }
}
