package dev.rekindle.cli.node;

import dev.rekindle.cli.snapshot.RollForwardFlags;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.node.NodeRequest;
import dev.rekindle.node.controlplane.Distribution;
import dev.rekindle.source.TypedPoint;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.flags.PointFlags;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rekindle node restore}. */
@Command(
        name = "restore",
        header = "Restores this node's etcd and control plane from a backup.",
        description = {
            "It verifies and stages the backup, checks CA and encryption keys, shows what is lost, and asks once. Only then does it stop the"
                    + " control plane. It keeps the old data, bumps the revision, and checks that the cluster works. If it does not, the exit code is 30.",
            "",
            "With several control-plane nodes, the first prints one command for the others, and waits for them. On an empty machine, the node's"
                    + " files come from the backup too. After an interruption, run the same command again.",
            "",
            "For k3s, RKE2, OpenShift, Talos and k0s, it writes what their own restore needs, and prints their commands."
        },
        footer = {
            "  rekindle node restore --latest --dry-run",
            "  rekindle node restore --recovery-file prod.recovery --latest --dry-run",
            "  rekindle node restore --latest --distribution talos --write-to restore-input"
        })
final class NodeRestoreCommand implements Subcommand {
    @Option(
            names = "--latest",
            description = "Restore the newest verified backup. Refused if etcd had lost its data by then.")
    private boolean latest;

    @Mixin
    private final PointFlags at = new PointFlags();

    @Mixin
    private final RollForwardFlags own = new RollForwardFlags();

    @Option(
            names = "--join",
            paramLabel = "TICKET",
            description = "Take part in the restore that another node has begun. That node prints this command.")
    private Optional<String> join = Optional.empty();

    @Mixin
    private final SourceOptions source = new SourceOptions();

    @Option(
            names = "--only-this-node",
            description = "Give up the other members. Refused while one of their machines runs etcd or a kubelet.")
    private boolean onlyThisNode;

    @Option(names = "--roll-back", description = "With --yes: also agree to roll back a cluster that works.")
    private boolean rollBack;

    @Option(
            names = "--distribution",
            paramLabel = "NAME",
            description = "One of ${COMPLETION-CANDIDATES} (default: this node's, or the backup's).")
    private Optional<Distribution> distribution = Optional.empty();

    @Option(
            names = "--write-to",
            paramLabel = "DIR",
            description = "The directory for a distribution's own restore (default: /var/lib/rekindle-restore).")
    private Optional<Path> directory = Optional.empty();

    @Mixin
    private final NodeOptions options = new NodeOptions();

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        Optional<TypedPoint> point = at.point(console);
        Optional<TypedPoint> before = TypedPoint.parseTime("--before", at.before(), console)
                .map(time ->
                        new TypedPoint(at.before(), Optional.of(time.toString()), Optional.empty(), Optional.empty()));
        own.check(point, at.before());
        boolean selects = latest || own.isGiven() || before.isPresent() || point.isPresent();
        if (join.isPresent() && (selects || onlyThisNode)) {
            throw ErrorReport.usage(
                            "--join cannot be combined with --latest, --before, --at, --roll-forward or --only-this-node",
                            "run the command as the first node has printed it")
                    .asException();
        }
        Optional<NodeRequest> request = selects || join.isPresent() || source.namesBackup()
                ? Optional.of(source.request(join, onlyThisNode, Optional.empty(), point, before, own))
                : Optional.empty();
        if (request.isEmpty() && (onlyThisNode || source.movesNode())) {
            throw ErrorReport.usage(
                            (onlyThisNode ? "--only-this-node names" : "--name and --address name") + " no backup",
                            "add --latest, --from or --roll-forward")
                    .asException();
        }
        options.run(console, rollBack, commands -> commands.restore(request, distribution, directory));
    }
}
