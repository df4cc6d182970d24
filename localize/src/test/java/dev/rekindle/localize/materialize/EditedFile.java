package dev.rekindle.localize.materialize;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.identity.ClusterIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** Applies an edit as the engine does, but without crash safety. */
public final class EditedFile {
    private EditedFile() {}

    /** Edits a file in place; all users keep their passwords. */
    public static DatabaseEdit apply(Path file, ClusterIdentity cluster, Optional<RevisionBump> bump)
            throws IOException, UsageException {
        return apply(file, cluster, bump, Optional.empty());
    }

    /** Edits a file in place. */
    static DatabaseEdit apply(
            Path file, ClusterIdentity cluster, Optional<RevisionBump> bump, Optional<PasswordReset> password)
            throws IOException, UsageException {
        DatabaseEdit edit;
        try (BboltFile database = BboltFile.open(file)) {
            edit = RestoredDatabase.edit(database, cluster, bump, password);
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (DatabaseWrite write : edit.writes()) {
                write(channel, write);
            }
            channel.truncate(edit.length());
        }
        return edit;
    }

    static void write(FileChannel channel, DatabaseWrite write) throws IOException {
        ByteBuffer bytes = write.bytes();
        while (bytes.hasRemaining()) {
            channel.write(bytes, write.offset() + bytes.position());
        }
    }
}
