package dev.rekindle.salvage;

import com.google.protobuf.UnsafeByteOperations;
import dev.rekindle.common.files.LocalFiles;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.replay.ChangeSource;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The changes of a roll-forward, in a private file that vanishes with the process. */
final class RowSpool implements ChangeSource, Closeable {
    private static final int BUFFER_BYTES = 256 << 10;

    private final FileChannel file;
    private final DataOutputStream out;
    private long revisions;

    RowSpool(Path directory) throws IOException {
        file = FileChannel.open(
                LocalFiles.createTempFile(directory, ".rekindle-rows-", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES));
    }

    void add(LoggedRevision revision) throws IOException {
        out.writeLong(revision.number());
        out.writeInt(revision.changes().size());
        for (Change change : revision.changes()) {
            out.writeBoolean(change.deletion());
            out.writeInt(change.row().size());
            change.row().writeTo(out);
        }
        revisions++;
    }

    long bytes() throws IOException {
        out.flush();
        return file.size();
    }

    @Override
    public void read(Visitor visitor) throws IOException {
        out.flush();
        var in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(0)), BUFFER_BYTES));
        boolean more = true;
        for (long i = 0; more && i < revisions; i++) {
            long number = in.readLong();
            var changes = new ArrayList<Change>();
            for (int left = in.readInt(); left > 0; left--) {
                boolean deletion = in.readBoolean();
                var row = new byte[in.readInt()];
                in.readFully(row);
                changes.add(new Change(deletion, UnsafeByteOperations.unsafeWrap(row)));
            }
            more = visitor.visit(
                    new Batch(List.of(new LoggedRevision(number, changes)), List.of(), List.of(), Instant.EPOCH));
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
