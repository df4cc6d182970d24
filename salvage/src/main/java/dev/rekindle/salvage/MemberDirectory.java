package dev.rekindle.salvage;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.datadir.DataDirectoryState;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.receipt.Receipt;
import dev.rekindle.salvage.base.Base;
import dev.rekindle.salvage.base.MemberDatabase;
import dev.rekindle.salvage.wal.Fields;
import dev.rekindle.salvage.wal.Wal;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** The files of one stopped member. They are only read. */
public final class MemberDirectory implements Closeable {
    /** The first advice for any broken member. */
    public static final String STOP_FIRST =
            "stop etcd and whatever restarts it, because each failed start can destroy data that is still on the disk";

    /** What etcd may do while the files are read. */
    public enum Activity {
        STOPPED,
        /** It may start, or run without a quorum. */
        IDLE,
        /** It takes writes, and so reuses the pages of its db. A salvage then reads only the WAL. */
        SERVING
    }

    private final Path given;
    private final Path member;
    private final Path walDir;
    private final List<Object> stamp;
    private final Activity activity;
    private final Wal wal;
    private final List<MemberDatabase> databases = new ArrayList<>();

    private MemberDirectory(Path given, Path member, Path walDir, Activity activity)
            throws IOException, CommandFailedException {
        this.given = given;
        this.member = member;
        this.walDir = walDir;
        this.stamp = stamp();
        this.activity = activity;
        if (activity == Activity.STOPPED) {
            refuseIfInUse();
        }
        this.wal = Wal.read(walDir);
        try {
            databases.add(new MemberDatabase(snap().resolve("db")));
            for (Path received : list(snap())) {
                if (received.toString().endsWith(".snap.db")) {
                    databases.add(new MemberDatabase(received));
                }
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Returns a data directory's {@code member}, or the directory itself if it is one, such as a copy under another name. */
    public static Optional<Path> memberOf(Path directory) throws IOException {
        if (list(directory).contains(directory.resolve("member"))) {
            return Optional.of(directory.resolve("member"));
        }
        return Optional.of(directory)
                .filter(self -> Files.isDirectory(self.resolve("snap")) || Files.isDirectory(self.resolve("wal")));
    }

    /** Reads the whole WAL, and the first pages of the db. Refuses if an etcd uses them. */
    public static MemberDirectory open(Path directory, Optional<Path> walDir)
            throws IOException, CommandFailedException {
        return open(directory, walDir, Activity.STOPPED);
    }

    /** Takes no lock if etcd may run. What the files give is then only a forecast; see {@link #hasChanged}. */
    public static MemberDirectory open(Path directory, Optional<Path> walDir, Activity activity)
            throws IOException, CommandFailedException {
        Path member = memberOf(directory).orElseGet(() -> directory.resolve("member"));
        // Listing fails if it is not permitted, whereas a test would say that the files are missing.
        List<Path> _ = list(member);
        return new MemberDirectory(directory, member, walDir.orElse(member.resolve("wal")), activity);
    }

    private static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.sorted().toList();
        }
    }

    /** A shared lock needs no right to write, so a copy that is mounted read-only works too. */
    private void refuseIfInUse() throws IOException, CommandFailedException {
        List<Path> segments = Wal.segments(walDir);
        boolean locked = new PosixDisk().isDatabaseLocked(snap().resolve("db"));
        if (!locked && !segments.isEmpty()) {
            try (FileChannel last = FileChannel.open(segments.getLast())) {
                locked = last.tryLock(0, Long.MAX_VALUE, true) == null;
            }
        }
        if (locked) {
            throw inUse("an etcd process is using it");
        }
    }

    /** Refuses if an etcd has run since the files were opened. */
    void requireUnchanged() throws IOException, CommandFailedException {
        if (activity == Activity.STOPPED && hasChanged()) {
            throw inUse("it has changed while it was read");
        }
    }

    /** Returns whether a file was written since they were opened. It also works after {@link #close}. */
    public boolean hasChanged() throws IOException {
        return !stamp.equals(stamp());
    }

    private CommandFailedException inUse(String what) {
        return new ErrorReport(
                        ExitCode.TARGET,
                        Reason.TARGET_IN_USE.toString(),
                        given + ": " + what,
                        "",
                        "",
                        "if it does not work, " + STOP_FIRST + ". If it answers, ask it: etcdctl alarm list")
                .asException();
    }

    private List<Object> stamp() throws IOException {
        var stamps = new ArrayList<Object>();
        for (Path file : Stream.concat(list(snap()).stream(), Wal.segments(walDir).stream())
                .filter(Files::exists)
                .toList()) {
            stamps.add(List.of(file, Files.size(file), Files.getLastModifiedTime(file)));
        }
        return stamps;
    }

    private Path snap() {
        return member.resolve("snap");
    }

    /** Returns the directory as it was named. */
    public Path path() {
        return given;
    }

    public Path walDir() {
        return walDir;
    }

    public Wal wal() {
        return wal;
    }

    public MemberDatabase database() {
        return databases.getFirst();
    }

    /** Returns the db, and those that a leader has sent and that are not in its place yet. */
    List<MemberDatabase> databases() {
        return activity == Activity.SERVING ? List.of() : databases;
    }

    /** Returns the index of the last entry in the db, or 0 if it cannot be read. */
    long databaseIndex() {
        return activity == Activity.SERVING
                ? 0
                : database().unchecked().map(Base::index).orElse(0L);
    }

    /** Returns whether nothing shows that the WAL has lost its last entries. */
    boolean isEndIntact() {
        return wal.last() > 0 && !wal.isEndDamaged() && Math.max(databaseIndex(), wal.commit()) <= wal.last();
    }

    Optional<Receipt> receipt() throws IOException {
        return DataDirectoryState.receipt(new PosixDisk(), member.toAbsolutePath());
    }

    /** Returns whether the {@code .snap} file of a raft snapshot exists and has its checksum. */
    boolean hasSnapFile(Wal.Snapshot snapshot) throws IOException {
        Path file = snap().resolve("%016x-%016x.snap".formatted(snapshot.term(), snapshot.index()));
        try {
            Fields stored = Fields.of(UnsafeByteOperations.unsafeWrap(Files.readAllBytes(file)));
            var crc = new CRC32C();
            crc.update(stored.bytes(2).asReadOnlyByteBuffer());
            return stored.has(2) && crc.getValue() == stored.varint(1);
        } catch (NoSuchFileException | InvalidProtocolBufferException _) {
            return false;
        }
    }

    /** Returns when the WAL was last written, or else the db. */
    public Instant lastWrite() throws IOException {
        List<Path> segments = Wal.segments(walDir);
        return Files.getLastModifiedTime(segments.isEmpty() ? snap() : segments.getLast())
                .toInstant();
    }

    @Override
    public void close() throws IOException {
        try (wal) {
            for (MemberDatabase database : databases) {
                database.close();
            }
        }
    }
}
