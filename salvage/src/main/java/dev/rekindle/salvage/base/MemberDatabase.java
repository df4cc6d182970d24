package dev.rekindle.salvage.base;

import dev.rekindle.bbolt.Cursor;
import dev.rekindle.bbolt.Meta;
import dev.rekindle.bbolt.MetaPages;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.salvage.apply.Buckets;
import dev.rekindle.snapshot.KeyValue;
import dev.rekindle.snapshot.Revision;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A db in a member's directory. It has no checksums, so a valid tree does not show that its rows are right. Not thread-safe. */
public final class MemberDatabase implements Closeable {
    private final Path path;
    private final List<Base> opened = new ArrayList<>();
    private Optional<Meta> olderMeta = Optional.empty();
    private Optional<Base> current = Optional.empty();
    private Optional<String> damage = Optional.empty();
    private boolean checked;

    /** Reads the meta pages and the position. Damage is a result, not a failure. */
    public MemberDatabase(Path path) throws IOException {
        this.path = path;
        if (!exists()) {
            return;
        }
        try {
            MetaPages metas = MetaOverlay.storedIn(path);
            olderMeta = metas.chosenPage() == 0 ? metas.one() : metas.zero();
            current = Optional.of(open(metas.chosen(), path.toString()));
        } catch (SnapshotCorruptException e) {
            damage = Optional.of(describe(e));
        }
    }

    private Base open(Meta meta, String name) throws IOException {
        opened.add(
                Base.of(Base.Kind.DATABASE, name, SnapshotFile.open(MetaOverlay.open(path, meta)), Optional.empty()));
        return opened.getLast();
    }

    public Path path() {
        return path;
    }

    public boolean exists() {
        return Files.exists(path);
    }

    /** Returns whether one meta page is valid and the other is not. etcd then uses the valid one. */
    public boolean hasDamagedMeta() {
        return current.isPresent() && olderMeta.isEmpty();
    }

    /** Returns the db as etcd would open it, if that works. Most of its pages are not checked yet. */
    public Optional<Base> unchecked() {
        return current;
    }

    /** Returns what is wrong with the db that etcd would open. The first call reads all pages. */
    public Optional<String> damage() throws IOException {
        if (!checked && current.isPresent()) {
            damage = check(current.get().file());
        }
        checked = true;
        return damage;
    }

    /** Returns the db, if no damage is found in it. */
    public Optional<Base> valid() throws IOException {
        return damage().isEmpty() ? current : Optional.empty();
    }

    /** Returns the db of the transaction before the last, if no damage is found in it. */
    public Optional<Base> previous() throws IOException {
        if (olderMeta.isEmpty()) {
            return Optional.empty();
        }
        try {
            Base older = open(olderMeta.get(), path + " by its older meta page");
            return check(older.file()).isEmpty() ? Optional.of(older) : Optional.empty();
        } catch (SnapshotCorruptException _) {
            return Optional.empty();
        }
    }

    private static Optional<String> check(SnapshotFile file) throws IOException {
        try {
            var _ = file.checkStructure();
            var _ = List.of(file.members(), file.leases(), file.alarms());
            // etcd keeps every revision after its last compaction.
            long last = Math.max(
                    1,
                    Math.max(
                            file.compactRevision().orElse(0),
                            file.scheduledCompactRevision().orElse(0)));
            for (Cursor cursor = Buckets.rows(file).cursor(); cursor.next(); ) {
                long revision = Revision.decode(cursor.key()).main();
                long stored = KeyValue.parse(cursor.value()).modRevision();
                if (revision > last + 1) {
                    return Optional.of("revision " + (last + 1) + " is missing");
                }
                if (stored != 0 && stored != revision) {
                    return Optional.of("the row of revision " + revision + " has revision " + stored);
                }
                last = Math.max(last, revision);
            }
            return Optional.empty();
        } catch (SnapshotCorruptException e) {
            return Optional.of(describe(e));
        }
    }

    private static String describe(SnapshotCorruptException e) {
        return e.what() + ": expected " + e.expected() + ", found " + e.found();
    }

    @Override
    public void close() throws IOException {
        for (Base base : opened) {
            base.close();
        }
    }
}
