package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.request.Target;
import dev.rekindle.salvage.Backups;
import dev.rekindle.salvage.MemberDirectory;
import dev.rekindle.salvage.RolledForward;
import dev.rekindle.source.BuiltSnapshot;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** Builds the snapshot of {@code restore --roll-forward} from the member that it replaces. */
public final class RollForwardSource {
    private final Optional<Source> backups;
    private final String backupFlags;
    private final OptionalLong atRevision;
    private final boolean allowsUnconfirmed;
    private Optional<MemberDirectory> read = Optional.empty();
    private Optional<RolledForward> built = Optional.empty();

    /** Reads nothing yet. The flags name the backups in another command, each after a space. */
    public RollForwardSource(
            Optional<Source> backups, String backupFlags, OptionalLong atRevision, boolean allowsUnconfirmed) {
        this.backups = backups;
        this.backupFlags = backupFlags;
        this.atRevision = atRevision;
        this.allowsUnconfirmed = allowsUnconfirmed;
    }

    private String sourceFlags() {
        return backupFlags + (atRevision.isPresent() ? " --at-revision " + atRevision.getAsLong() : "");
    }

    /** Each member's WAL ends elsewhere, so they would start with different data under one cluster ID. */
    CommandFailedException refusalOfSeveral(String operands, String memberFlags) {
        return ErrorReport.usage(
                        "--roll-forward restores a single member, because all members need the same snapshot",
                        "save it once, best with copies of the others' directories as further arguments:\n"
                                + "    rekindle salvage " + operands + sourceFlags() + " --to salvaged.db\n"
                                + "  then restore that file on every member, here with:\n"
                                + "    rekindle restore --from salvaged.db --existing-data archive" + memberFlags)
                .asException();
    }

    BuiltSnapshot build(Console console, Target target, String memberFlags, Path file)
            throws IOException, CommandFailedException, RestoreException, InterruptedException {
        console.note("rolling the WAL of " + target.dataDir() + " forward");
        var request = new RolledForward.Demand(
                backups.isPresent()
                        ? Backups.in(backups.get(), new ScratchSpace(file.resolveSibling(""), console))
                        : Backups.NONE,
                atRevision,
                allowsUnconfirmed,
                "rekindle restore --roll-forward" + sourceFlags() + memberFlags);
        try (var member = MemberDirectory.open(target.dataDir(), target.walDir())) {
            RolledForward snapshot = RolledForward.build(member, request, file);
            snapshot.warnings().forEach(warning -> console.note("warning: " + warning));
            read = Optional.of(member);
            built = Optional.of(snapshot);
            return new BuiltSnapshot(snapshot.result(), Optional.empty(), "", snapshot.warnings());
        }
    }

    /** Fails if an etcd has run during the staging, whose writes the snapshot would lack. */
    void requireUnchanged() throws IOException {
        if (read.isPresent() && read.get().hasChanged()) {
            throw new IOException(read.get().path() + " has changed since it was read; " + MemberDirectory.STOP_FIRST);
        }
    }

    Optional<RolledForward> built() {
        return built;
    }
}
