package dev.rekindle.cli.salvage;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Cursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Ways to damage a copy of a {@link Scene}, with what diagnose must find, and the base that saves everything. */
enum Damage {
    NONE("", "backup"),
    NEWEST_META_ZEROED("MetaPageDamaged", "backup"),
    SNAP_FILES_GONE("SnapFilesUnneeded", "backup"),
    LAST_RECORD_TORN("WalTailTorn", "backup"),
    BOTH_METAS_ZEROED("DatabaseDamaged", "backup"),
    LEAF_ZEROED("DatabaseDamaged", "backup"),
    BRANCH_ZEROED("DatabaseDamaged", "backup"),
    DATABASE_CUT_SHORT("DatabaseDamaged", "backup"),
    ROOT_HOLDS_KEYS("DatabaseDamaged", "backup"),
    DATABASE_MISSING("DatabaseMissing", "backup"),
    DATABASE_OLD("DatabaseBehind", "backup"),
    VALUE_CHANGED("DatabaseDiffers", "backup"),
    OLD_RECORD_CHANGED("WalDamaged", "backup"),
    ZEROS_IN_WAL("WalDamaged", "database"),
    WAL_END_LOST("WalBehind", "database"),
    WAL_MISSING("WalMissing", "database");

    /** The damage that leaves the WAL whole, and the db useless. */
    static final List<Damage> OF_DATABASE = List.of(
            BOTH_METAS_ZEROED, LEAF_ZEROED, BRANCH_ZEROED, DATABASE_CUT_SHORT, ROOT_HOLDS_KEYS, DATABASE_MISSING);

    final String finding;
    final String base;

    Damage(String finding, String base) {
        this.finding = finding;
        this.base = base;
    }

    boolean isHarmless() {
        return compareTo(LAST_RECORD_TORN) <= 0;
    }

    /** Without it, nothing tells whether the db has the last writes. */
    boolean leavesEndOfWal() {
        return this != WAL_END_LOST && this != WAL_MISSING;
    }

    Path copyOf(Scene scene, Path scratch) throws IOException {
        Path dataDir = scene.copy(scratch);
        if (this == DATABASE_OLD) {
            byte[] snapshot = Files.readAllBytes(scene.snapshot());
            Files.write(DataDirs.database(dataDir), Arrays.copyOf(snapshot, snapshot.length - 32));
        } else {
            applyTo(dataDir);
        }
        return dataDir;
    }

    void applyTo(Path dataDir) throws IOException {
        Path database = DataDirs.database(dataDir);
        WalFile wal = WalFile.of(dataDir);
        Pages pages = Pages.of(database);
        switch (this) {
            case NONE -> {}
            case NEWEST_META_ZEROED -> zero(database, pages.meta());
            case SNAP_FILES_GONE -> DataDirs.delete(dataDir, ".snap");
            case LAST_RECORD_TORN -> {
                String put = Proto.field(1, "/0/torn") + Proto.field(2, Clients.SECRET.repeat(300));
                WalFile.Frame frame = wal.append(Proto.field(4, put));
                wal.zero((frame.start() / 512 + 2) * 512, frame.end());
            }
            case BOTH_METAS_ZEROED -> DataDirs.overwrite(database, 0, new byte[2 * DataDirs.PAGE]);
            case LEAF_ZEROED -> zero(database, pages.leaf());
            case BRANCH_ZEROED -> zero(database, pages.branch());
            case DATABASE_CUT_SHORT ->
                Files.write(database, Arrays.copyOf(Files.readAllBytes(database), (int) pages.leaf() * DataDirs.PAGE));
            case ROOT_HOLDS_KEYS -> {
                int leaf = (int) pages.leaf() * DataDirs.PAGE;
                byte[] afterId = Arrays.copyOfRange(Files.readAllBytes(database), leaf + 8, leaf + DataDirs.PAGE);
                DataDirs.overwrite(database, pages.root() * DataDirs.PAGE + 8, afterId);
            }
            case DATABASE_MISSING -> Files.delete(database);
            case DATABASE_OLD -> throw new IllegalStateException("needs a scene");
            case VALUE_CHANGED -> DataDirs.replace(database, Clients.SECRET + "middle", Clients.SECRET + "muddle");
            case OLD_RECORD_CHANGED -> DataDirs.replace(wal.path(), Clients.SECRET + "early", Clients.SECRET + "eerly");
            case ZEROS_IN_WAL -> wal.zero(wal.entryWith(Scene.MIDDLE));
            case WAL_END_LOST -> wal.loseFrom(wal.entryWith("/0/burst4").start());
            case WAL_MISSING -> {
                DataDirs.delete(dataDir, ".wal");
                Files.delete(wal.path().getParent());
            }
        }
    }

    private static void zero(Path database, long page) throws IOException {
        DataDirs.overwrite(database, page * DataDirs.PAGE, new byte[DataDirs.PAGE]);
    }

    /** The newer meta, its root, and the root and the first leaf of the key bucket. */
    private record Pages(long meta, long root, long branch, long leaf) {
        static Pages of(Path database) throws IOException {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(database)).order(ByteOrder.LITTLE_ENDIAN);
            long meta = bytes.getLong(64) > bytes.getLong(DataDirs.PAGE + 64) ? 0 : 1;
            try (BboltFile file = BboltFile.open(database)) {
                Bucket keys = file.root().bucket(Clients.bytes("key")).orElseThrow();
                Cursor cursor = keys.cursor();
                long leaf = cursor.first() ? cursor.page().id() : 0;
                return new Pages(meta, file.meta().root(), keys.rootPage(), leaf);
            }
        }
    }
}
