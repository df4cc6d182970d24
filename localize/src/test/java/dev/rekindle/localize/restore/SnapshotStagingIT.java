package dev.rekindle.localize.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.localize.DelegatingDisk;
import dev.rekindle.localize.SmallSnapshot;
import dev.rekindle.localize.datadir.CrashHook;
import dev.rekindle.localize.datadir.DiskSteps;
import dev.rekindle.localize.datadir.StagedDirectory;
import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.request.Acceptance;
import dev.rekindle.localize.request.Content;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.testing.Core;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests the staging below the command line. */
@ExtendWith(SmallSnapshot.Resolver.class)
@Core
class SnapshotStagingIT {
    @TempDir
    private Path root;

    @Test
    void restoresWithTheReportOfTheScan(SmallSnapshot snapshot) throws Exception {
        SnapshotReport scanned = staging(new PosixDisk()).run("tok", CrashScenario.content(snapshot));

        var restored = (RestoreResult.Restored) Restore.runForComparison(
                CrashScenario.FRESH.request(root, "tok", snapshot), new PosixDisk(), Progress.SILENT);

        assertThat(restored.staged()).isTrue();
        assertThat(restored.report()).isEqualTo(scanned);
    }

    @Test
    void deletesItsFileWhenSpaceRunsShort(SmallSnapshot snapshot) throws Exception {
        Path file = root.resolve("padded.db");
        byte[] plain = Files.readAllBytes(snapshot.file());
        Files.write(file, Arrays.copyOf(Arrays.copyOf(plain, plain.length - 32), 1 << 20));
        var bare = new Acceptance(
                Expectations.NONE, TrailerPolicy.IGNORED, Acceptance.EmptyKeyspace.REFUSED, Optional.empty());
        var content = new Content.FromSnapshot(
                new FileSource(file), CrashScenario.content(snapshot).member(), bare, OptionalLong.empty());
        var checks = new AtomicInteger();
        Disk filling = new DelegatingDisk(new PosixDisk()) {
            @Override
            public long usableSpace(Path path) {
                return checks.incrementAndGet() < 3 ? 1L << 30 : 200L << 20;
            }
        };

        assertThatThrownBy(() -> staging(filling).run("tok", content))
                .hasMessageContaining("the running etcd would have less than");
        assertThat(root.resolve(".rekindle-staged")).isEmptyDirectory();
    }

    private SnapshotStaging staging(Disk disk) throws IOException {
        Path path = Files.createDirectory(root.resolve(".rekindle-staged"));
        return new SnapshotStaging(new StagedDirectory(path, new DiskSteps(disk, CrashHook.NONE)), Progress.SILENT);
    }
}
