package dev.rekindle.engine.crash;

import dev.rekindle.testing.Sample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Injects a fault at each point of a fixture, two runs at a time. */
final class FaultSweep {
    /** Two runs keep two cores busy during fsync without starving other work. */
    private static final int AT_A_TIME = 2;

    /** Exit codes above this are 128 + the signal number. */
    private static final int FIRST_SIGNAL = 128;

    private FaultSweep() {}

    /**
     * Kills at every sampled point. strace counts per thread and cannot target a call that is first in its thread but
     * not on its file, so such a point is reached by dying right after the previous change. Unreached points have no
     * outcome; in Go programs, calls move between threads and some cannot be reached.
     */
    static List<FaultOutcome> kill(CrashFixture fixture, Sample sample) throws IOException {
        var points = fixture.points();
        var taken = sample.of(points);
        var outcomes = new LinkedHashMap<FaultPoint, FaultOutcome>();
        for (var kill : all(taken.stream().map(point -> (Callable<Kill>) () -> killBefore(fixture, point)))) {
            kill.reached.ifPresent(point -> outcomes.put(point, kill.outcome));
        }
        var missed = IntStream.range(1, points.size())
                .filter(i -> taken.contains(points.get(i)) && !outcomes.containsKey(points.get(i)));
        for (var kill : all(missed.mapToObj(
                i -> (Callable<Kill>) () -> killAfter(fixture, points.get(i - 1), points.get(i))))) {
            kill.reached.ifPresent(point -> outcomes.put(point, kill.outcome));
        }
        return List.copyOf(outcomes.values());
    }

    /** Kills at every n-th point and skips those that the first attempt misses. Not exhaustive. */
    static List<FaultOutcome> sample(CrashFixture fixture, int n) throws IOException {
        var points = fixture.points();
        return all(IntStream.iterate(n - 1, i -> i < points.size(), i -> i + n)
                        .mapToObj(i -> (Callable<Kill>) () -> killBefore(fixture, points.get(i))))
                .stream()
                .filter(kill -> kill.reached.isPresent())
                .map(kill -> kill.outcome)
                .toList();
    }

    /** Injects an error at every sampled point at which it is possible. */
    static List<FaultOutcome> fail(CrashFixture fixture, Fault fault, Sample sample) throws IOException {
        var possible = fixture.points().stream().filter(fault::canHappenAt).toList();
        return all(sample.of(possible).stream().map(point -> (Callable<FaultOutcome>) () -> {
            var box = fixture.newSandbox();
            var run = Strace.inject(fixture.program().restoreInto(box), box, point, fault);
            return fixture.recover(fault + " at " + point, run.result(), box);
        }));
    }

    /** Runs tasks two at a time; the first failure ends the sweep. */
    static <T> List<T> all(Stream<Callable<T>> tasks) throws IOException {
        try (var workers = Executors.newFixedThreadPool(AT_A_TIME)) {
            var futures = workers.invokeAll(tasks.toList());
            var results = new ArrayList<T>();
            for (var future : futures) {
                results.add(future.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw new IOException("a run of the sweep failed: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted during the sweep", e);
        }
    }

    /**
     * @param reached the point at which the run was killed, if it was
     */
    private record Kill(Optional<FaultPoint> reached, FaultOutcome outcome) {}

    private static Kill killBefore(CrashFixture fixture, FaultPoint point) throws IOException {
        var box = fixture.newSandbox();
        var run = Strace.inject(fixture.program().restoreInto(box), box, point, Fault.KILL);
        var reached = run.trace().interrupted();
        var where = "killed before " + reached.map(FaultPoint::toString).orElse("nothing");
        return new Kill(reached, fixture.recover(where, run.result(), box));
    }

    private static Kill killAfter(CrashFixture fixture, FaultPoint before, FaultPoint point) throws IOException {
        var box = fixture.newSandbox();
        var run = Strace.inject(fixture.program().restoreInto(box), box, before, Fault.DIE_AFTER);
        var diedThere = run.result().exit() > FIRST_SIGNAL
                && before.equals(run.trace().changes().getLast());
        return new Kill(
                diedThere ? Optional.of(point) : Optional.empty(),
                fixture.recover("died after " + before, run.result(), box));
    }
}
