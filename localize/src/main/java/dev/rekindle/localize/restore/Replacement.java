package dev.rekindle.localize.restore;

import dev.rekindle.localize.datadir.OwnerRules;
import dev.rekindle.localize.failure.EnvironmentException;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.request.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The replacement for a target's data. It is staged first, then published. */
sealed interface Replacement permits MemberReplacement, EmptyReplacement {
    /** Builds, verifies and syncs it in the staging area. Changes nothing else. */
    void stage(OwnerRules owner, Progress progress, PipelineSizes shape)
            throws RestoreException, IOException, InterruptedException;

    /** Moves it into place. */
    void publish() throws IOException, EnvironmentException;

    RestoreResult result(Optional<Path> archive, Map<Progress.Step, Duration> timings);
}
