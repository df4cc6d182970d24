package dev.rekindle.engine.crash;

import dev.rekindle.testing.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A restore program and an initial volume state, for repeated fault injection.
 *
 * <p>The constructor runs the program once under strace without a fault. That result is the reference for all later
 * runs, and it must boot and pass verification.
 */
final class CrashFixture implements AutoCloseable {
    private final RestoreProgram program;
    private final InitialVolume initialVolume;
    private final Path work;
    private final AtomicInteger boxes = new AtomicInteger();
    private final List<FaultPoint> points;
    private final StateInspector inspector;

    private CrashFixture(RestoreProgram program, InitialVolume initialVolume, Path work, BootCheck bootCheck)
            throws IOException {
        this.program = program;
        this.initialVolume = initialVolume;
        this.work = work;
        var box = newSandbox();
        var before = Tree.read(box.member(), path -> false);
        var run = Strace.trace(program.restoreInto(box), box);
        if (run.result().exit() != 0) {
            throw new AssertionError("%s fails even undisturbed: %s".formatted(program.name(), run.result()));
        }
        points = run.trace().changes();
        inspector = new StateInspector(before, Tree.read(box.member(), program::varies), program::varies, bootCheck);
        var state = inspector.inspect(box);
        if (state.visible() != VisibleData.NEW || state.boot() != BootResult.VERIFIED) {
            throw new AssertionError("%s, undisturbed, leaves %s".formatted(program.name(), state));
        }
        Tree.delete(box.root());
    }

    static CrashFixture of(RestoreProgram program, InitialVolume initialVolume, BootCheck bootCheck)
            throws IOException {
        Strace.require();
        var work = Files.createTempDirectory("rekindle-crash").toRealPath();
        return new CrashFixture(program, initialVolume, work, bootCheck);
    }

    InitialVolume initialVolume() {
        return initialVolume;
    }

    /** Summarizes a sweep and adds it to the report. */
    SweepSummary summary(String faults, int planned, List<FaultOutcome> outcomes) throws IOException {
        var summary = new SweepSummary(program.name(), initialVolume.name(), faults, planned, outcomes);
        CrashReport.add(summary);
        return summary;
    }

    /** Returns the calls of a fault-free run that change the disk. */
    List<FaultPoint> points() {
        return points;
    }

    StateInspector inspector() {
        return inspector;
    }

    RestoreProgram program() {
        return program;
    }

    /** Creates a sandbox in the initial state. The caller deletes it. */
    Sandbox newSandbox() throws IOException {
        var box = new Sandbox(Files.createDirectory(work.resolve("box-" + boxes.incrementAndGet())));
        initialVolume.prepare(box);
        return box;
    }

    /** Inspects the state after a fault, reruns the command, inspects again and deletes the sandbox. */
    FaultOutcome recover(String where, CommandResult disturbed, Sandbox box) throws IOException {
        var left = inspector.inspect(box);
        var again = program.restoreInto(box).run();
        var outcome = new FaultOutcome(where, disturbed, left, again, inspector.inspect(box));
        Tree.delete(box.root());
        return outcome;
    }

    @Override
    public void close() throws IOException {
        Tree.delete(work);
    }
}
