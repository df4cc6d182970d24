package dev.rekindle.localize.datadir;

import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Owner, group and modes of a member's files.
 *
 * @param strict whether the restore fails if owner or group cannot be set
 */
public record OwnerRules(int uid, int gid, int directoryMode, int fileMode, Strictness strict) {
    private static final int SET_GROUP_ID = 02000;
    private static final int GROUP_WRITE = 0020;
    public static final int ROOT = 0;

    /** Whether owner and group were specified or only inferred. */
    enum Strictness {
        /** Setting them must succeed. */
        REQUIRED,
        /** If the process is not permitted to set them, the files keep the process's owner. */
        BEST_EFFORT
    }

    /**
     * Returns the rules for a data directory.
     *
     * <p>Inferred rules follow observations on real clusters. The old {@code member} is the best model; the data
     * directory is the fallback. A directory prepared by {@code fsGroup} (set-group-ID and group-writable) belongs to
     * root regardless of etcd's user, and only its group grants access, so the group gets the owner's permissions. A
     * non-root process keeps its own user, which is etcd's.
     *
     * @param staged a directory that this process just created; shows which user it runs as
     */
    static OwnerRules of(Ownership ownership, DiskEntry dataDir, Optional<DiskEntry> oldMember, DiskEntry staged) {
        return switch (ownership) {
            case Ownership.Given given -> new OwnerRules(given.uid(), given.gid(), 0700, 0600, Strictness.REQUIRED);
            case Ownership.Inherited _ -> {
                DiskEntry model = oldMember.filter(DiskEntry::isDirectory).orElse(dataDir);
                boolean shared = (model.mode() & GROUP_WRITE) != 0 && (model.mode() & SET_GROUP_ID) != 0;
                int uid = staged.uid() == ROOT ? model.uid() : staged.uid();
                yield shared
                        ? new OwnerRules(uid, model.gid(), SET_GROUP_ID | 0770, 0660, Strictness.BEST_EFFORT)
                        : new OwnerRules(uid, model.gid(), 0700, 0600, Strictness.BEST_EFFORT);
            }
        };
    }

    /** Returns the rules for a new directory above etcd's. It holds no data, and must let any later owner through. */
    OwnerRules forParent() {
        return new OwnerRules(uid, gid, directoryMode | 0055, fileMode, strict);
    }

    /** Sets the owner and mode of one path. Reports a notice if the owner cannot be changed. */
    void apply(DiskSteps steps, Path path, Progress progress) throws IOException {
        Disk disk = steps.at(CrashPoint.SET_OWNER);
        DiskEntry entry =
                disk.stat(path).orElseThrow(() -> new IOException(path + ": disappeared while it was being written"));
        if (entry.uid() != uid || entry.gid() != gid) {
            try {
                disk.setOwner(path, uid, gid);
            } catch (IOException e) {
                if (strict == Strictness.REQUIRED) {
                    throw e;
                }
                progress.notice(
                        path + ": keeps the owner " + entry.uid() + ":" + entry.gid() + ", because changing it to "
                                + uid + ":" + gid + " is not permitted; etcd must be able to read and write it");
            }
        }
        int mode = entry.isDirectory() ? directoryMode : fileMode;
        if (entry.mode() != mode) {
            disk.setMode(path, mode);
        }
    }
}
