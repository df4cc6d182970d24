package dev.rekindle.node;

import dev.rekindle.localize.datadir.TargetCheck;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.request.Content;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.request.RestoreRequest;
import dev.rekindle.localize.request.Target;
import dev.rekindle.localize.restore.Restore;
import dev.rekindle.localize.restore.RestoreResult;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Replaces this node's data: it stages and verifies the new member, asks, and only then stops anything. */
record MemberReplacer(Session session, Machine machine, Journal journal) {
    /** The last steps before the control plane stops. Returns false after a dry run. */
    interface Approval {
        boolean run(Path stagedDatabase) throws IOException, CommandFailedException, InterruptedException;
    }

    /** Carries a refusal, or the end of a dry run, through the restore engine, which then deletes what it has staged. */
    private static final class NotApprovedException extends IOException {
        private static final long serialVersionUID = 1L;

        NotApprovedException(@Nullable CommandFailedException refusal) {
            super(refusal);
        }
    }

    /** Returns false after a dry run. */
    boolean replace(Content content, Approval approval)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        return replaceStopped(content, database -> {
            boolean isApproved = approval.run(database);
            if (isApproved) {
                stop();
            }
            return isApproved;
        });
    }

    /** Records the user's consent, and stops the control plane. */
    void stop() throws IOException, CommandFailedException, InterruptedException {
        Optional<FileArchive> files = machine.placement().files();
        if (files.isPresent()) {
            new FileInstaller(session).keep(files.get(), journal.token());
        }
        session.state().write(journal);
        new Components(session).stop(machine.target());
    }

    /** Completes the renames of a restore that was killed among them, as every restore does first. */
    static void recover(Target target) throws IOException, RestoreException, InterruptedException {
        var check = new TargetCheck() {
            @Override
            public void run() throws IOException {
                throw new NotApprovedException(null);
            }

            @Override
            public boolean stopsEtcd() {
                return true;
            }
        };
        try {
            RestoreResult _ = Restore.run(
                    new RestoreRequest(Machine.newToken(), target, new Content.Nothing()),
                    new PosixDisk(),
                    Progress.SILENT,
                    check);
        } catch (NotApprovedException _) {
            // The check comes after the recovery, and before anything is staged.
        }
    }

    /** Replaces the data if the approval returns true, which must have called {@link #stop} by then. */
    boolean replaceStopped(Content content, Approval approval)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        Path _ = session.program("systemctl");
        var check = new TargetCheck() {
            @Override
            public void run() {
                // The settings are etcd's own, so they cannot differ from it.
            }

            @Override
            public boolean stopsEtcd() {
                return true;
            }

            @Override
            public void staged(Path database) throws IOException, InterruptedException {
                try {
                    if (!approval.run(database)) {
                        throw new NotApprovedException(null);
                    }
                } catch (CommandFailedException e) {
                    throw new NotApprovedException(e);
                }
            }
        };
        try {
            RestoreResult _ = Restore.run(
                    new RestoreRequest(journal.token(), machine.target(), content),
                    new PosixDisk(),
                    Progress.SILENT,
                    check);
            return true;
        } catch (NotApprovedException e) {
            if (e.getCause() instanceof CommandFailedException refusal) {
                throw refusal;
            }
            return false;
        }
    }
}
