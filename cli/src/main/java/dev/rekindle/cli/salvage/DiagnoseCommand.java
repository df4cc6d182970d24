package dev.rekindle.cli.salvage;

import dev.rekindle.cli.store.NodeRootOption;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.salvage.Diagnosis;
import dev.rekindle.salvage.Finding;
import dev.rekindle.salvage.Salvage;
import dev.rekindle.salvage.Survivors;
import dev.rekindle.snapshot.EtcdMinor;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rekindle diagnose}. */
@Command(
        name = "diagnose",
        header = "Says what is wrong with a stopped member's data directory, and what can be saved.",
        description = {
            "Stop etcd and whatever restarts it first: each failed start can destroy data. The directory is only read, and no backup is needed. With --from, the db is also compared with a backup and the WAL.",
            "",
            "The exit code is 0 for a sound directory, 20 for damage, and 30 if etcd does not work for another reason."
        },
        footer = "  rekindle diagnose /var/lib/etcd")
public final class DiagnoseCommand implements Subcommand {
    @Parameters(paramLabel = "DATA-DIR", description = "etcd's --data-dir, or a copy of it.")
    private Path directory = Path.of("");

    @Option(names = "--wal-dir", paramLabel = "DIR", description = "The WAL directory, if etcd has one.")
    private Optional<Path> walDir = Optional.empty();

    @Mixin
    private final BaseFlags from = new BaseFlags();

    @Option(
            names = "--target-version",
            paramLabel = "X.Y",
            description = "The etcd version that is to run on it (default: that of a control plane's node).")
    private Optional<String> targetVersion = Optional.empty();

    @Mixin
    private final NodeRootOption nodeRoot = new NodeRootOption();

    @Override
    public void run(Console console) throws Exception {
        Optional<LocalEtcd> node = controlPlane(nodeRoot.root(console));
        Optional<EtcdMinor> installed =
                targetVersion.isPresent() ? EtcdMinor.parse(targetVersion.get()) : node.flatMap(LocalEtcd::version);
        if (targetVersion.isPresent() && installed.isEmpty()) {
            throw ErrorReport.usage("--target-version is not of the form 3.6 or 3.6.4", "correct it")
                    .asException();
        }
        Optional<Path> wal =
                walDir.or(() -> node.flatMap(etcd -> etcd.path("wal-dir").map(etcd.root()::resolve)));
        Optional<Path> nodeBackups = node.map(etcd -> etcd.root().resolve(ControlPlaneNames.DIRECTORY))
                .filter(Files::isDirectory);
        ScratchSpace scratch = ScratchSpace.of(Optional.empty(), console);
        try (from;
                var opened =
                        DataDirectories.open(List.of(directory), wal.stream().toList());
                Salvage salvage = Salvage.plan(
                        Survivors.of(opened.members()),
                        new Salvage.Options(
                                Salvage.Purpose.ESTIMATE,
                                from.open(console, scratch, nodeBackups),
                                OptionalLong.empty(),
                                scratch.directory()))) {
            Diagnosis diagnosis = Diagnosis.of(salvage, installed);
            String operands = ShellWord.quote(directory.toString())
                    + wal.map(path -> " --wal-dir " + ShellWord.quote(path.toString()))
                            .orElse("");
            boolean suitsNodeRestore = node.isPresent() && !from.isUnsignedBucket();
            NextStep next = NextStep.of(
                    diagnosis,
                    salvage,
                    operands,
                    from.asTyped(),
                    node.filter(_ -> suitsNodeRestore)
                            .map(etcd -> etcd.root().directory())
                            .map(root -> root.getNameCount() == 0
                                    ? ""
                                    : " --node-root " + ShellWord.quote(root.toString())));
            console.result(new DiagnosisOutput(diagnosis, salvage.outcome(), salvage.notes(), next));
            Optional<Finding> worst = diagnosis.worst();
            if (worst.isPresent()) {
                Finding.Kind kind = worst.get().kind();
                throw new ErrorReport(
                                kind.exitCode(), kind.toString(), directory + " is not sound: " + kind, "", "", "")
                        .asException();
            }
        }
    }

    /** Returns the node's etcd, if this is its data directory. */
    private Optional<LocalEtcd> controlPlane(NodeRoot root) {
        try {
            Optional<LocalEtcd> etcd = LocalEtcd.find(root);
            Optional<Path> own = etcd.flatMap(found -> found.path("data-dir")).map(root::resolve);
            return own.isPresent() && Files.isSameFile(own.get(), directory) ? etcd : Optional.empty();
        } catch (IOException _) {
            // Whoever may not read the node's files gets the advice for any etcd.
            return Optional.empty();
        }
    }
}
