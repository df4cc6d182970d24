package dev.rekindle.engine.crash;

import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.PrivateMount;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;

/** Restores to real volumes that are too small or read-only, then fixes the volume and retries. */
final class FullVolume {
    private static final long PLENTY = 256L << 20;

    private final CrashFixture fixture;

    FullVolume(CrashFixture fixture) {
        this.fixture = fixture;
    }

    /**
     * Runs one restore per amount of free space. tmpfs allocates whole pages and does a short write when they run out.
     */
    List<FaultOutcome> withFreeBytes(LongStream amounts) throws IOException {
        return FaultSweep.all(amounts.mapToObj(free -> (Callable<FaultOutcome>) () -> full(free)));
    }

    /** Runs one restore per file size limit. At the limit the kernel does a short write and then fails with EFBIG. */
    List<FaultOutcome> withFilesUpTo(LongStream limits) throws IOException {
        return FaultSweep.all(limits.mapToObj(limit -> (Callable<FaultOutcome>) () -> {
            var box = fixture.newSandbox();
            // Pipe the output, because the limit would also apply to an output file.
            var limited =
                    List.of("bash", "-c", "set -o pipefail; prlimit --fsize=" + limit + " -- \"$@\" | cat", "bash");
            var run = fixture.program().restoreInto(box).under(limited).run();
            return fixture.recover("files up to %d bytes".formatted(limit), run, box);
        }));
    }

    /** Restores to a read-only mount. */
    FaultOutcome readOnly() throws IOException {
        var box = fixture.newSandbox();
        try (var mount = PrivateMount.readOnly(box.root())) {
            var run = mount.inside(fixture.program().restoreInto(box)).run();
            return fixture.recover("read-only volume", run, box);
        }
    }

    /** Returns the file sizes of a restored member. */
    List<Long> fileSizes() throws IOException {
        var box = fixture.newSandbox();
        fixture.program().restoreInto(box).run().orFail();
        var sizes = new ArrayList<Long>();
        try (var files = Files.walk(box.member())) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                sizes.add(Files.size(file));
            }
        }
        Tree.delete(box.root());
        return sizes;
    }

    private FaultOutcome full(long free) throws IOException {
        var template = fixture.newSandbox();
        var volume = Files.createDirectory(template.root().resolve("volume"));
        var inside = new Sandbox(volume.resolve("box"));
        try (var mount = PrivateMount.tmpfs(volume, PLENTY)) {
            var outside = new Sandbox(Files.createDirectory(mount.view().resolve("box")));
            fixture.initialVolume().prepare(outside);
            mount.leaveFree(free);
            var run = mount.inside(fixture.program().restoreInto(inside)).run();
            var left = fixture.inspector().inspect(outside);
            mount.grow(PLENTY);
            CommandResult again =
                    mount.inside(fixture.program().restoreInto(inside)).run();
            return new FaultOutcome(
                    "%d bytes free".formatted(free),
                    run,
                    left,
                    again,
                    fixture.inspector().inspect(outside));
        } finally {
            Tree.delete(template.root());
        }
    }
}
