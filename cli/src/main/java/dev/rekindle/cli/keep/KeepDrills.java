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
import dev.rekindle.drill.UserSnapshot;
import dev.rekindle.drill.UserSnapshotScenario;
import dev.rekindle.drill.check.DrillReport;
import dev.rekindle.drill.check.DrillStepResult;
import dev.rekindle.drill.check.DrillVerdict;
import dev.rekindle.drill.check.StoredReports;
import dev.rekindle.node.NodeHistory;
import dev.rekindle.node.controlplane.ControlPlaneNode;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.NodePrograms;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.SuspectMark;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.Place;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.Source;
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
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        if (wanted.isEmpty() || !Files.isDirectory(files.directory())) {
            return;
        }
        try (var source = new Source(
                Place.of(task.url(), KeyFiles.trusting(task.verifier())).asDirectory(), console)) {
            if (source.repository().catalogue().entries().stream().noneMatch(CatalogueEntry::verified)) {
                return;
            }
            files.write(drills.started(now));
            drills = drills.started(now);
            KeptDrills.Run run;
            try {
                run = drill(wanted.orElseThrow(), source, now);
            } catch (CommandFailedException e) {
                run = KeptDrills.Run.failed(now, clock.instant(), e.error().reason(), KeepLog.describe(e.error()));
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

    private void end(KeptDrills.Run run) throws IOException {
        DrillFiles.delete(work);
        drills = drills.ended(run);
        try {
            files.write(drills);
        } finally {
            log.drilled(run);
        }
    }

    private KeptDrills.Run drill(KeepPlan.Drills plan, Source source, Instant start)
            throws IOException, InterruptedException, CommandFailedException {
        NodeRoot node = task.job().node().orElse(null) instanceof ControlPlaneNode own
                ? own.root()
                : DrillOptions.DEFAULTS.node();
        source.repository().knowing(NodeHistory.read(node));
        SelectedSnapshot selected = source.advising("rekindle drill").select(Selector.LATEST, Set.of());
        Chosen newest = selected.chosen().orElseThrow();
        if (newest.manifest()
                .encoding()
                .flatMap(encoding -> encoding.encryption())
                .isPresent()) {
            return KeptDrills.Run.failed(
                    start,
                    start,
                    "EncryptionKeyUnavailable",
                    "keep has no key for its encrypted backups; run rekindle drill --decrypt-key where the key is");
        }
        // Two copies, and the next backup.
        long bytes = 3 * newest.manifest().plain().size() + FIXED_BYTES;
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
        Optional<Path> etcd = new NodePrograms(node).copy(StaticPod.ETCD, DurableFiles.privateDirectory(work));
        if (etcd.isEmpty()) {
            return KeptDrills.Run.failed(
                    start,
                    start,
                    "EtcdNotFound",
                    "this node has no program etcd in a static pod of containerd; install etcd in /usr/local/bin");
        }
        var backup = UserSnapshot.ofBackup(source, Selector.LATEST, () -> selected, work);
        var options = new DrillOptions(task.job().connection().login(), plan.checks(), Optional.empty(), node, true);
        try (var scenario = new UserSnapshotScenario(etcd.get(), backup, work, options, "")) {
            DrillReport report = Drill.run(scenario, clock, _ -> {});
            ObjectKey key = newest.backup().key();
            Optional<String> failure = report.steps().stream()
                    .filter(step -> step.verdict() == DrillVerdict.FAILED)
                    .findFirst()
                    .map(DrillStepResult::message);
            boolean isSuspect = failure.isPresent() && markIfSuspect(source.store(), newest.backup());
            String reason = report.exitCode() == ExitCode.SNAPSHOT ? "CheckFailed" : "BootFailed";
            String message = failure.orElseGet(() -> "restored " + key
                    + scenario.whyNoApiServer()
                            .map(why -> "; no API server was started: " + why)
                            .orElse(""));
            ObjectKey page =
                    StoredReports.store(source.store(), task.backupOptions().signer(), key, "keep", report);
            return new KeptDrills.Run(
                    start,
                    clock.instant(),
                    failure.map(_ -> isSuspect ? "DigestMismatch" : reason),
                    Stream.of(
                                    List.of(message),
                                    newest.warnings(),
                                    newest.newerChanges().stream().toList())
                            .flatMap(List::stream)
                            .collect(Collectors.joining("; ")),
                    Optional.of(new KeptDrills.Backup(
                            key.value(), newest.manifest().snapshot().revision(), newest.time())),
                    report.steps(),
                    scenario.recoveryTime(),
                    Optional.of(page.value()));
        }
    }

    private static boolean markIfSuspect(ObjectStore store, CatalogueEntry backup) throws IOException {
        Optional<SuspectMark> mark = SuspectMark.check(store, backup);
        if (mark.isPresent()) {
            mark.get().write(store);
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
