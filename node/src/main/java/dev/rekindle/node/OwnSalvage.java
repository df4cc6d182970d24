package dev.rekindle.node;

import dev.rekindle.localize.datadir.RestorePaths;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.request.Target;
import dev.rekindle.salvage.MemberDirectory;
import dev.rekindle.salvage.RolledForward;
import dev.rekindle.salvage.Survivors;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of this node's own data.
 *
 * @param member the files that were read; closed
 */
record OwnSalvage(MemberDirectory member, RolledForward snapshot) {
    private static final int MAX_ATTEMPTS = 3;

    /** Builds a file. If etcd may run, a failure counts only if the files held still, or if it repeats. */
    static OwnSalvage build(
            NodeState state, Target target, MemberDirectory.Activity activity, RolledForward.Demand request, Path file)
            throws IOException, CommandFailedException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Files.deleteIfExists(file);
            try (MemberDirectory member = open(state, target, activity)) {
                try {
                    return new OwnSalvage(member, RolledForward.build(member, request, file));
                } catch (IOException | CommandFailedException e) {
                    if (attempt == MAX_ATTEMPTS || Thread.currentThread().isInterrupted() || !member.hasChanged()) {
                        throw e;
                    }
                }
            }
        }
    }

    /** A restore that has not ended may have archived the data. That counts as long as its successor has no write. */
    private static MemberDirectory open(NodeState state, Target target, MemberDirectory.Activity activity)
            throws IOException, CommandFailedException {
        Optional<RestorePaths> archived = Optional.empty();
        for (Journal journal : state.journals()) {
            if (journal.role() == Journal.Role.REJOIN
                    || (journal.phase() != Journal.Phase.CONFIRMED && journal.phase() != Journal.Phase.REPLACED)) {
                break;
            }
            if (journal.archive().isPresent()) {
                if (hasWrites(archived, target)) {
                    break;
                }
                archived = Optional.of(RestorePaths.find(journal.target(), journal.token(), new PosixDisk()));
            }
        }
        return open(archived, target, activity);
    }

    private static MemberDirectory open(
            Optional<RestorePaths> archived, Target target, MemberDirectory.Activity activity)
            throws IOException, CommandFailedException {
        return archived.isPresent()
                ? MemberDirectory.open(
                        archived.get().archive(), archived.get().wal().map(RestorePaths.Wal::archive))
                : MemberDirectory.open(target.dataDir(), target.walDir(), activity);
    }

    /** Returns whether a restored member may have taken writes, from clients or in a leader's snapshot. */
    private static boolean hasWrites(Optional<RestorePaths> archived, Target target)
            throws IOException, CommandFailedException {
        try (MemberDirectory member = open(archived, target, MemberDirectory.Activity.IDLE)) {
            Survivors restored = Survivors.of(List.of(member));
            return restored.writesAfter(0) > 0
                    || restored.log().reach(0) < member.wal().last();
        }
    }

    long revision() {
        return snapshot.outcome().revision();
    }

    /** Returns whether a stopped member would give the same snapshot. */
    boolean isCurrent(NodeState state, Target target) throws IOException, CommandFailedException {
        if (member.path().equals(target.dataDir())) {
            return !member.hasChanged();
        }
        try (MemberDirectory now = open(state, target, MemberDirectory.Activity.IDLE)) {
            return now.path().equals(member.path());
        }
    }
}
