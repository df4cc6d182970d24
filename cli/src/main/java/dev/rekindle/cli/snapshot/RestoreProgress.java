package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.ProgressBar;
import dev.rekindle.localize.request.Progress;
import java.util.OptionalLong;

/** Shows a restore's steps on stderr. */
final class RestoreProgress implements Progress, AutoCloseable {
    private final Console console;
    private final String source;
    private final ProgressBar bar;

    RestoreProgress(Console console, String source) {
        this.console = console;
        this.source = source;
        this.bar = console.progress("checking the target");
    }

    @Override
    public void entered(Step step) {
        bar.startPhase(
                switch (step) {
                    case INSPECT -> "checking the target";
                    case STREAM -> "restoring " + source;
                    case PROVE -> "comparing with the expected values";
                    case MATERIALIZE -> "writing the new membership";
                    case SYNC -> "syncing to disk";
                    case PUBLISH -> "publishing";
                });
    }

    @Override
    public void read(long bytes, OptionalLong total) {
        bar.update(bytes, total);
    }

    @Override
    public void notice(String message) {
        console.note("note: " + message);
    }

    @Override
    public void close() {
        bar.close();
    }
}
