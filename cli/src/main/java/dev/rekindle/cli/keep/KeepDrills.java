package dev.rekindle.cli.keep;

import dev.rekindle.backup.keep.AgentFiles;
import dev.rekindle.backup.keep.KeepPlan;
import dev.rekindle.backup.keep.KeptDrills;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.drill.Drill;
import dev.rekindle.drill.DrillFiles;
import dev.rekindle.drill.DrillOptions;
import dev.rekindle.drill.UserBackup;
import dev.rekindle.drill.UserSnapshotScenario;
import dev.rekindle.drill.check.DrillReport;
import dev.rekindle.drill.check.DrillStepResult;
import dev.rekindle.drill.check.DrillVerdict;
import dev.rekindle.drill.check.StoredReports;
import dev.rekindle.node.controlplane.ControlPlaneNode;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.NodePrograms;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.catalogue.SuspectMark;
import dev.rekindle.source.BackupFinder;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.Stores;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReports;
import dev.rekindle.timetable.Timetable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Drills the newest backup of a directory as the flags or the agent ask. It has its own thread, so no backup waits for it. */
final class KeepDrills implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /** For the programs' copies and etcd's WAL. */
    private static final long FIXED_BYTES = 512L << 20;

    private final KeepTask task;
    private final Optional<KeepPlan.Drills> flags;
    private final Console console;
    private final InstantSource clock;
    private final KeepLog log;
    private final AgentFiles files;
    private final Path work;
    private final Thread thread = Thread.ofVirtual().name("drills").unstarted(this::loop);
    private volatile boolean closed;
    private KeptDrills drills = KeptDrills.NONE;

    KeepDrills(KeepTask task, Optional<KeepPlan.Drills> flags, Console console, InstantSource clock) {
        this.task = task;
        this.flags = flags;
        this.console = console;
        this.clock = clock;
        this.log = new KeepLog(console, clock);
        this.files = new AgentFiles(Path.of(task.url().path()));
        this.work = files.directory().resolve(".rekindle-drill");
    }

    void start() throws IOException {
        if (flags.isPresent() || task.agent().isPresent()) {
            drills = files.drills();
            thread.start();
        }
    }

    private void loop() {
        try {
            for (String reported = ""; !closed; Thread.sleep(POLL_INTERVAL)) {
                try {
                    drillIfDue();
                } catch (IOException | CommandFailedException | RuntimeException e) {
                    String problem = KeepLog.describe(ErrorReports.of(e));
                    if (!closed && !problem.equals(reported)) {
                        console.note("warning: cannot drill: " + problem);
                    }
                    reported = problem;
                }
            }
        } catch (InterruptedException _) {
            // The command is ending.
        }
    }

    private void drillIfDue() throws IOException, CommandFailedException, InterruptedException {
        Instant now = clock.instant();
        if (drills.running().isPresent()) {
            // It is not repeated: it may have used up the memory, and would end the backups again and again.
            end(KeptDrills.Run.failed(
                    drills.running().get(),
                    now,
                    "Interrupted",
                    "rekindle keep ended during the drill; if it ran out of memory, raise its limit"));
        }
        Optional<KeepPlan.Drills> wanted = (task.agent().isPresent()
                        ? files.plan().drills().or(() -> flags)
                        : flags)
                .filter(plan -> isDue(plan, now));
        Optional<CatalogueEntry> newest = wanted.isPresent() ? newest() : Optional.empty();
        if (newest.isPresent()) {
            files.write(drills.started(now));
            drills = drills.started(now);
            KeptDrills.Run run;
            try {
                run = drill(wanted.orElseThrow(), newest.get(), now);
            } catch (IOException | RuntimeException e) {
                run = KeptDrills.Run.failed(now, clock.instant(), "DiskFailed", KeepLog.describe(ErrorReports.of(e)));
            } finally {
                DrillFiles.delete(work);
            }
            end(run);
        }
    }

    private boolean isDue(KeepPlan.Drills plan, Instant now) {
        return drills.last()
                .map(KeptDrills.Run::end)
                .filter(end -> !end.isAfter(clock.instant()))
                .map(end -> Timetable.of(plan.cron(), plan.zone())
                        .next(end)
                        .filter(now::isAfter)
                        .isPresent())
                .orElse(true);
    }

    private Optional<CatalogueEntry> newest() throws IOException, CommandFailedException {
        if (!Files.isDirectory(files.directory())) {
            return Optional.empty();
        }
        try (ObjectStore store = Stores.openDirectory(task.url(), console)) {
            return new CatalogueReader(store, Optional.empty())
                    .read(ObjectPrefix.ROOT).entries().stream()
                            .filter(CatalogueEntry::verified)
                            .findFirst();
        }
    }

    private void end(KeptDrills.Run run) throws IOException {
        DrillFiles.delete(work);
        drills = drills.ended(run);
        try {
            files.write(drills);
        } finally {
            log.drilled(run);
        }
    }

    private KeptDrills.Run drill(KeepPlan.Drills plan, CatalogueEntry newest, Instant start)
            throws IOException, InterruptedException, CommandFailedException {
        if (newest.key().name().endsWith(".enc")) {
            return KeptDrills.Run.failed(
                    start,
                    start,
                    "EncryptionKeyUnavailable",
                    "keep has no key for its encrypted backups; run rekindle drill --decrypt-key where the key is");
        }
        // Two copies, and the next backup.
        long bytes = 3 * newest.state().readManifest().orElseThrow().plain().size() + FIXED_BYTES;
        long missing =
                FreeSpaceCheck.of(files.directory(), task.freeSpace().minimum()).missing(bytes);
        if (missing > 0) {
            return KeptDrills.Run.failed(
                    start,
                    start,
                    "NoSpace",
                    "a drill would leave too little room for etcd and the next backup; free " + ByteSize.of(missing)
                            + " in " + files.directory());
        }
        NodeRoot node = task.job().node().orElse(null) instanceof ControlPlaneNode own
                ? own.root()
                : DrillOptions.DEFAULTS.node();
        Optional<Path> etcd = new NodePrograms(node).copy(StaticPod.ETCD, DurableFiles.privateDirectory(work));
        if (etcd.isEmpty()) {
            return KeptDrills.Run.failed(
                    start,
                    start,
                    "EtcdNotFound",
                    "this node has no program etcd in a static pod of containerd; install etcd in /usr/local/bin");
        }
        var backup = new UserBackup(task.url(), new KeyFiles(List.of(), List.of(), Optional.empty()), work, console);
        var options = new DrillOptions(task.job().connection().login(), plan.checks(), Optional.empty(), node, true);
        try (var scenario = new UserSnapshotScenario(etcd.get(), backup, work, options, "")) {
            DrillReport report = Drill.run(scenario, clock, _ -> {});
            Optional<BackupFinder.OpenBackup> found = backup.backup();
            Optional<String> failure = report.steps().stream()
                    .filter(step -> step.verdict() == DrillVerdict.FAILED)
                    .findFirst()
                    .map(DrillStepResult::message);
            boolean isSuspect = failure.isPresent() && found.isPresent() && markIfSuspect(found.get());
            String reason = report.exitCode() == ExitCode.SNAPSHOT ? "CheckFailed" : "BootFailed";
            return new KeptDrills.Run(
                    start,
                    clock.instant(),
                    failure.map(_ -> isSuspect ? "DigestMismatch" : reason),
                    failure.orElseGet(() -> "restored " + found.orElseThrow().key()
                            + scenario.whyNoApiServer()
                                    .map(why -> "; no API server was started: " + why)
                                    .orElse("")),
                    found.map(one -> new KeptDrills.Backup(
                            one.key().value(),
                            one.manifest().snapshot().revision(),
                            one.manifest().time().started())),
                    report.steps(),
                    scenario.recoveryTime(),
                    found.isEmpty()
                            ? Optional.empty()
                            : Optional.of(StoredReports.store(
                                            found.get().store(),
                                            task.backupOptions().signer(),
                                            found.get().key(),
                                            "keep",
                                            report)
                                    .value()));
        }
    }

    private static boolean markIfSuspect(BackupFinder.OpenBackup backup) throws IOException {
        Optional<SuspectMark> mark = SuspectMark.check(backup.store(), backup.entry());
        if (mark.isPresent()) {
            mark.get().write(backup.store());
        }
        return mark.isPresent();
    }

    /** Waits until a running drill has stopped its programs, also if a signal has interrupted this thread. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        boolean wasInterrupted = Thread.interrupted();
        try {
            thread.join();
        } catch (InterruptedException _) {
            wasInterrupted = true;
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
