package dev.rekindle.localize.datadir;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.Bucket;
import dev.rekindle.common.json.JsonException;
import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.TargetRefusedException;
import dev.rekindle.localize.receipt.Receipt;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.snapshot.HashKv;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Inspects a target before a restore. Read-only. */
public final class DataDirectoryState {
    private final Disk disk;
    private final RestorePaths layout;
    private final MemberFiles files;

    public DataDirectoryState(Disk disk, RestorePaths layout) {
        this.disk = disk;
        this.layout = layout;
        this.files = new MemberFiles(layout.dataDir(), disk);
    }

    private enum Kind {
        /** Neither a member nor a WAL. */
        NONE,
        /** A member whose database shows that no key was ever written. */
        NEVER_WRITTEN,
        /** Anything else. */
        DATA
    }

    /** Returns the receipt in a member directory, if it exists and is readable. */
    public static Optional<Receipt> receipt(Disk disk, Path member) throws IOException {
        Path file = member.resolve(Receipt.FILE_NAME);
        Optional<DiskEntry> entry = disk.stat(member).filter(DiskEntry::isDirectory);
        if (entry.isEmpty() || disk.stat(file).isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Receipt.parse(disk.read(file, Receipt.MAX_BYTES)));
        } catch (JsonException _) {
            // A foreign or damaged file does not count as a receipt.
            return Optional.empty();
        }
    }

    /** Returns whether the target has this restore's receipt or marker. */
    public boolean hasToken() throws IOException {
        Optional<DiskEntry> member = disk.stat(layout.member());
        if (member.isPresent() && !member.get().isDirectory()) {
            return false;
        }
        return disk.stat(layout.marker()).isPresent()
                || receipt(disk, layout.member())
                        .filter(receipt -> receipt.token().equals(layout.token()))
                        .isPresent();
    }

    /** Returns the HashKV of the restored data, if the receipt records it. */
    public Optional<HashKv> restoredHashKv() throws IOException {
        return receipt(disk, layout.member()).flatMap(Receipt::restoredHashKv);
    }

    /** Returns this restore's archive, if it exists. */
    public Optional<Path> archive() throws IOException {
        return disk.stat(layout.archive()).map(_ -> layout.archive());
    }

    /** Returns whether an interrupted run left anything to complete or clean up. */
    public boolean needsRecovery() throws IOException {
        List<WorkDirectory> workDirectories = new ArrayList<>(List.of(layout.work()));
        layout.wal().ifPresent(wal -> workDirectories.add(wal.work()));
        for (WorkDirectory work : workDirectories) {
            if (disk.stat(work.path()).isPresent()) {
                for (String name : disk.list(work.path())) {
                    if (WorkDirectory.isStaging(name) || work.lock().endsWith(name)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Classifies the existing data. */
    private Kind kind() throws IOException {
        Optional<DiskEntry> member = disk.stat(layout.member());
        List<Path> wal = files.walFiles(layout.walDir().orElse(files.defaultWalDir()));
        if (member.isEmpty()) {
            return wal.isEmpty() ? Kind.NONE : Kind.DATA;
        }
        return member.get().isDirectory() && neverWritten(wal) ? Kind.NEVER_WRITTEN : Kind.DATA;
    }

    /**
     * Decides what happens to existing data.
     *
     * @return the archive path, or empty if there is no data
     * @throws TargetRefusedException if the data must stay, is in use, or would overwrite an earlier archive
     */
    public Optional<Path> checkExistingData(ExistingData policy) throws IOException, TargetRefusedException {
        refuseIfRolledBack();
        Kind kind = kind();
        if (kind == Kind.NONE) {
            return Optional.empty();
        }
        Optional<DiskEntry> member = disk.stat(layout.member());
        boolean movable = member.isEmpty() || member.get().isDirectory();
        if (!movable) {
            // The advice below must not make anyone move the files of a running etcd.
            refuseIfInUse();
        }
        if (!movable || (kind == Kind.DATA && policy == ExistingData.REFUSE)) {
            throw new TargetRefusedException(
                    Reason.TARGET_NOT_EMPTY,
                    layout.dataDir() + ": holds " + describe() + ", which was not changed"
                            + (movable
                                    ? ". To replace it, set existing-data to Archive: it is then moved to "
                                            + layout.archive()
                                    : "; to replace it, move it away yourself"),
                    "no data, or data that restore " + layout.token() + " created",
                    describe());
        }
        refuseIfInUse();
        if (member.isPresent()) {
            refuseIfMounted();
        }
        refuseIfArchived();
        return Optional.of(layout.archive());
    }

    /** A mount would move to the archive, and come back over the restored files when the machine or pod starts. */
    private void refuseIfMounted() throws IOException, TargetRefusedException {
        Optional<Path> mount = disk.mountWithin(layout.member());
        if (mount.isPresent()) {
            throw new TargetRefusedException(
                    Reason.TARGET_NOT_EMPTY,
                    mount.get() + ": is a mount point, so a restore cannot replace " + layout.member()
                            + " as a whole; mount that volume "
                            + (mount.get().equals(files.defaultWalDir())
                                    ? "elsewhere, and pass that path as --wal-dir to the restore and to etcd"
                                    : "at " + layout.dataDir() + " instead"));
        }
    }

    /** Keeps a pod that starts late from repeating a restore that was rolled back. */
    private void refuseIfRolledBack() throws IOException, TargetRefusedException {
        if (disk.stat(layout.rolledBack()).isPresent()) {
            throw new TargetRefusedException(
                    Reason.TARGET_NOT_EMPTY,
                    layout.dataDir() + ": restore " + layout.token() + " was rolled back (" + layout.rolledBack()
                            + " holds the restored data); restore with a new token",
                    "no " + layout.rolledBack(),
                    "a restore that was rolled back");
        }
    }

    private void refuseIfArchived() throws IOException, TargetRefusedException {
        Optional<Path> walArchive = layout.wal().map(RestorePaths.Wal::archive);
        for (Path archive :
                walArchive.isPresent() ? List.of(layout.archive(), walArchive.get()) : List.of(layout.archive())) {
            if (disk.stat(archive).isPresent()) {
                throw new TargetRefusedException(
                        Reason.TARGET_NOT_EMPTY,
                        layout.dataDir() + ": restore " + layout.token() + " has already moved data to " + archive
                                + ", and there is new data again; move one of the two away, or restore with a new token",
                        "no " + archive,
                        "an archive of this restore");
            }
        }
    }

    /** Describes the existing data for messages. */
    public String describe() throws IOException {
        Optional<DiskEntry> member = disk.stat(layout.member());
        if (member.isEmpty()) {
            return "WAL files in " + layout.walDir().orElse(layout.dataDir());
        }
        if (!member.get().isDirectory()) {
            return "a member that is not a directory";
        }
        return receipt(disk, layout.member())
                .map(receipt -> "the member that restore " + receipt.token() + " created")
                .orElse("a member that no restore created");
    }

    /** Rejects a target that a running etcd uses. */
    public void refuseIfInUse() throws IOException, TargetRefusedException {
        files.refuseIfInUse(layout.walDir());
    }

    /** Returns whether a file in a WAL directory belongs to etcd: a segment, or a temporary or broken one. */
    static boolean isWal(String name) {
        return name.endsWith(".wal") || name.endsWith(".tmp") || name.endsWith(".broken");
    }

    /**
     * Returns true only if the database opens, has no row in bucket {@code key} and was never compacted, or if there is
     * neither a database nor a WAL. This misses keys that are in the WAL but not yet in the database (etcd commits
     * every 100 ms), so such a member is archived like any other and never deleted.
     */
    private boolean neverWritten(List<Path> wal) throws IOException {
        Path database = files.database();
        Optional<DiskEntry> entry = disk.stat(database);
        if (entry.isEmpty()) {
            return wal.isEmpty();
        }
        if (entry.get().kind() != DiskEntry.Kind.FILE) {
            return false;
        }
        try (BboltFile file = BboltFile.open(database)) {
            return hasNone(file.root(), "key", Optional.empty())
                    && hasNone(file.root(), "meta", Optional.of("finishedCompactRev"))
                    && hasNone(file.root(), "meta", Optional.of("scheduledCompactRev"));
        } catch (IOException _) {
            // An unreadable database may contain data.
            return false;
        }
    }

    private static boolean hasNone(Bucket root, String bucket, Optional<String> key) throws IOException {
        Optional<Bucket> found = root.bucket(bucket.getBytes(StandardCharsets.US_ASCII));
        if (found.isEmpty()) {
            return true;
        }
        return key.isPresent()
                ? found.get().get(key.get().getBytes(StandardCharsets.US_ASCII)).isEmpty()
                : !found.get().cursor().first();
    }
}
