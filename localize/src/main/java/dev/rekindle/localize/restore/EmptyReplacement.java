package dev.rekindle.localize.restore;

import dev.rekindle.common.json.JsonObject;
import dev.rekindle.common.json.JsonWriter;
import dev.rekindle.localize.datadir.AtomicSwap;
import dev.rekindle.localize.datadir.BootBlocker;
import dev.rekindle.localize.datadir.CrashPoint;
import dev.rekindle.localize.datadir.DiskSteps;
import dev.rekindle.localize.datadir.OwnerRules;
import dev.rekindle.localize.datadir.RestorePaths;
import dev.rekindle.localize.datadir.StagingFiles;
import dev.rekindle.localize.failure.EnvironmentException;
import dev.rekindle.localize.request.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Replaces the member with nothing, and writes a marker to record that this is intended. */
final class EmptyReplacement implements Replacement {
    private final DiskSteps steps;
    private final RestorePaths layout;

    EmptyReplacement(DiskSteps steps, RestorePaths layout) {
        this.steps = steps;
        this.layout = layout;
    }

    @Override
    public void stage(OwnerRules owner, Progress progress, PipelineSizes shape) throws IOException {
        StagingFiles files = new StagingFiles(steps, progress);
        byte[] marker = JsonWriter.writeUtf8(JsonObject.builder()
                .put("token", layout.token())
                .put("note", "this member starts empty and is filled by the others of its cluster")
                .build());
        files.writeDurably(stagedMarker(), marker);
        Optional<RestorePaths.Wal> wal = layout.wal();
        if (wal.isPresent()) {
            files.writeDurably(
                    layout.stagedBlocker(),
                    new BootBlocker(layout.token(), layout.walDir(), BootBlocker.Successor.NOTHING).toBytes());
        }
        steps.at(CrashPoint.SYNC_STAGING).syncDirectory(layout.staging());
    }

    private Path stagedMarker() {
        return layout.staging().resolve("marker");
    }

    @Override
    public void publish() throws IOException, EnvironmentException {
        new AtomicSwap(steps, layout).publishEmpty(stagedMarker());
    }

    @Override
    public RestoreResult result(Optional<Path> archive, Map<Progress.Step, Duration> timings) {
        return new RestoreResult.StartsEmpty(archive);
    }
}
