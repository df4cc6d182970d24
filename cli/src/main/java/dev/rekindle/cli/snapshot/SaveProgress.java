package dev.rekindle.cli.snapshot;

import dev.rekindle.backup.BackupEvent;
import dev.rekindle.backup.BackupListener;
import dev.rekindle.backup.member.MemberChoice.Candidate;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.ProgressBar;
import java.util.OptionalLong;

/** Shows a backup's steps on stderr. */
public final class SaveProgress implements BackupListener, AutoCloseable {
    private final Console console;
    private final String name;
    private final ProgressBar bar;
    private boolean spoolReported;

    /** Starts showing progress for the named object. */
    public SaveProgress(Console console, String name) {
        this.console = console;
        this.name = name;
        this.bar = console.progress("checking the members");
    }

    @Override
    public void on(BackupEvent event) {
        switch (event) {
            case BackupEvent.Chosen _ -> bar.startPhase("saving " + name);
            case BackupEvent.Received(long bytes, long total, long spooled) -> {
                reportSpooling(spooled);
                bar.update(bytes, OptionalLong.of(total));
            }
            case BackupEvent.Sent(long bytes, long total) -> bar.update(bytes, OptionalLong.of(total));
            case BackupEvent.Proved _ -> bar.startPhase("comparing with the members");
            case BackupEvent.Comparing(long bytes, long total) -> bar.update(bytes, OptionalLong.of(total));
            case BackupEvent.Compared _ -> bar.startPhase("publishing " + name);
            case BackupEvent.Retrying(Candidate source, String reason) ->
                console.note("note: " + source.member().label() + ": " + reason + "; trying another member");
            case BackupEvent.Published _ -> bar.startPhase("writing the manifest");
        }
    }

    private void reportSpooling(long spooled) {
        if (spooled > 0 && !spoolReported) {
            spoolReported = true;
            console.note(
                    "note: the store is slower than --spool-below; spooling the rest to disk so that etcd does not have to wait");
        }
    }

    @Override
    public void close() {
        bar.close();
    }
}
