package dev.rekindle.localize.materialize;

import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Cursor;
import dev.rekindle.bbolt.Meta;
import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.bbolt.SnapshotCorruptException.Kind;
import dev.rekindle.bbolt.internal.LeafEntry;
import dev.rekindle.bbolt.internal.PageEncoder;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.identity.ClusterIdentity;
import dev.rekindle.localize.identity.EtcdMemberJson;
import dev.rekindle.localize.identity.MemberIdentity;
import dev.rekindle.localize.identity.PeerUrl;
import dev.rekindle.localize.wal.RestoredWal;
import dev.rekindle.snapshot.Alarm;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Computes the edit that turns a snapshot's database into the database of a new member. */
public final class RestoredDatabase {
    private static final String MEMBERS = "members";
    private static final String MEMBERS_REMOVED = "members_removed";
    private static final String CLUSTER = "cluster";
    private static final String META = "meta";
    private static final String KEY = "key";
    private static final String ALARM = "alarm";
    private static final String AUTH = "auth";
    private static final String AUTH_USERS = "authUsers";

    private static final MemorySegment CONSISTENT_INDEX = LeafEntry.name("consistent_index");
    private static final MemorySegment TERM = LeafEntry.name("term");
    private static final MemorySegment SCHEDULED_COMPACTION = LeafEntry.name("scheduledCompactRev");
    private static final MemorySegment FINISHED_COMPACTION = LeafEntry.name("finishedCompactRev");
    private static final MemorySegment DOWNGRADE = LeafEntry.name("downgrade");
    private static final MemorySegment AUTH_REVISION = LeafEntry.name("authRevision");

    private final BboltFile database;
    private final BucketEntries root;
    private final NewPages pages;
    private final List<String> notes = new ArrayList<>();

    private RestoredDatabase(BboltFile database) throws IOException {
        this.database = database;
        this.root = BucketEntries.read(database.root(), "root bucket", LeafEntry.Kind.BUCKET);
        this.pages = new NewPages(database.meta());
    }

    /**
     * Computes the edit, which is the same for every member of the cluster.
     *
     * <p>Reads only a few pages, regardless of database size: the root bucket, buckets {@code meta}, {@code cluster}
     * and {@code alarm}, for a bump the right-most path of bucket {@code key}, and for a password the path to its user.
     * The rest was verified when the snapshot was scanned and is not checked here.
     *
     * @param database the snapshot file, with or without its trailer; not changed
     * @throws SnapshotCorruptException if a page read here is invalid, or the bump would overflow the revision
     * @throws UsageException if the user for the password reset does not exist
     */
    public static DatabaseEdit edit(
            BboltFile database, ClusterIdentity cluster, Optional<RevisionBump> bump, Optional<PasswordReset> password)
            throws IOException, UsageException {
        RestoredDatabase restored = new RestoredDatabase(database);
        restored.putMembers(cluster);
        restored.putMeta(
                List.of(
                        LeafEntry.value(CONSISTENT_INDEX, bigEndian(RestoredWal.lastIndex(cluster))),
                        LeafEntry.value(TERM, bigEndian(RestoredWal.TERM))),
                bump);
        restored.clearAlarms();
        restored.cancelDowngrade();
        if (password.isPresent()) {
            restored.putPassword(password.get());
        }
        return restored.finish();
    }

    /** Computes an edit that only bumps the revision and clears the alarms, for a snapshot that another tool restores. */
    public static DatabaseEdit bump(BboltFile database, RevisionBump bump) throws IOException {
        RestoredDatabase restored = new RestoredDatabase(database);
        restored.putMeta(List.of(), Optional.of(bump));
        restored.clearAlarms();
        return restored.finish();
    }

    /**
     * Computes an edit and discards it.
     *
     * @throws SnapshotCorruptException if {@link #edit} rejects this database for every cluster
     */
    public static void rehearse(BboltFile database) throws IOException {
        try {
            var member = MemberIdentity.of("any", List.of(PeerUrl.parse("http://localhost:2380")), "any");
            DatabaseEdit _ =
                    edit(database, ClusterIdentity.of(List.of(member), "any"), Optional.empty(), Optional.empty());
        } catch (UsageException e) {
            throw new IllegalStateException("the identity is valid, and no password is set", e);
        }
    }

    private void putMembers(ClusterIdentity cluster) throws IOException {
        BucketEntries rows = new BucketEntries("bucket " + MEMBERS);
        for (MemberIdentity member : cluster.members()) {
            rows.put(LeafEntry.value(
                    MemorySegment.ofArray(EtcdMemberJson.memberKey(member)), EtcdMemberJson.member(member)));
        }
        putBucket(MEMBERS, 0, rows);
        putBucket(MEMBERS_REMOVED, 0, new BucketEntries("bucket " + MEMBERS_REMOVED));
        if (bucket(CLUSTER).isEmpty()) {
            putBucket(CLUSTER, 0, new BucketEntries("bucket " + CLUSTER));
        }
    }

    private void putMeta(List<LeafEntry> changed, Optional<RevisionBump> bump) throws IOException {
        Optional<Bucket> meta = bucket(META);
        BucketEntries rows = meta.isPresent()
                ? BucketEntries.read(meta.get(), "bucket " + META, LeafEntry.Kind.VALUE)
                : new BucketEntries("bucket " + META);
        for (LeafEntry row : changed) {
            rows.put(row);
        }
        if (bump.isPresent()) {
            byte[] revision = RevisionRow.bytes(bumped(rows, bump.get()));
            rows.put(LeafEntry.value(SCHEDULED_COMPACTION, revision));
            putRow(LeafEntry.value(MemorySegment.ofArray(revision), new byte[0]));
        }
        putBucket(META, meta.map(Bucket::sequence).orElse(0L), rows);
    }

    /**
     * Returns the bumped revision. It counts from etcd's boot revision, which is the last row or a later compaction.
     * etcdutl counts from the last row only, and so bumps too little if the last rows were compacted away.
     */
    private long bumped(BucketEntries meta, RevisionBump bump) throws IOException {
        Optional<Bucket> key = bucket(KEY);
        long revision = key.isPresent() ? RevisionRow.last(key.get()) : 0;
        for (MemorySegment name : List.of(FINISHED_COMPACTION, SCHEDULED_COMPACTION)) {
            Optional<LeafEntry> compaction = meta.get(name);
            if (compaction.isPresent()) {
                revision = Math.max(revision, RevisionRow.main(compaction.get().value(), Kind.META_VALUE));
            }
        }
        if (revision > Long.MAX_VALUE - bump.by()) {
            throw corrupt(Kind.REVISION_KEY, "revision of the store")
                    .expected("at most " + (Long.MAX_VALUE - bump.by()) + ", so that it can be raised by " + bump.by())
                    .found(Long.toString(revision));
        }
        return revision + bump.by();
    }

    private void putRow(LeafEntry row) throws IOException {
        Optional<Bucket> key = bucket(KEY);
        if (key.isPresent()) {
            root.put(LeafEntry.bucket(KEY, new RowAppender(database, pages).append(key.get(), row)));
        } else {
            putBucket(KEY, 0, new BucketEntries("bucket " + KEY).put(row));
        }
    }

    /**
     * Clears the old members' alarms. Otherwise the new members would reject writes from the start, regardless of
     * quota, until an administrator disarms them. If the cause persists, such as too much data, etcd raises the alarm
     * again.
     */
    private void clearAlarms() throws IOException {
        Optional<Bucket> alarms = bucket(ALARM);
        if (alarms.isEmpty()) {
            return;
        }
        TreeSet<String> raised = new TreeSet<>();
        Cursor cursor = alarms.get().cursor();
        while (cursor.next()) {
            raised.add(Alarm.parse(cursor.key()).type().toString());
        }
        if (!raised.isEmpty()) {
            putBucket(ALARM, alarms.get().sequence(), new BucketEntries("bucket " + ALARM));
            notes.add("cleared the alarms that were active when the snapshot was taken: " + String.join(", ", raised));
        }
    }

    /**
     * Cancels a running downgrade. etcd 3.6 would continue it, and 3.5 refuses to start unless it is the downgrade's
     * target (membership/downgrade.go).
     */
    private void cancelDowngrade() throws IOException {
        Optional<Bucket> cluster = bucket(CLUSTER);
        if (cluster.isEmpty()) {
            return;
        }
        BucketEntries rows = BucketEntries.read(cluster.get(), "bucket " + CLUSTER, LeafEntry.Kind.VALUE);
        Optional<LeafEntry> row = rows.get(DOWNGRADE);
        Optional<Downgrade> downgrade =
                row.isPresent() ? Downgrade.read(row.get().value()) : Optional.empty();
        if (downgrade.isPresent()) {
            putBucket(CLUSTER, cluster.get().sequence(), rows.put(LeafEntry.value(DOWNGRADE, Downgrade.NONE)));
            notes.add("the snapshot was taken while etcd was being downgraded from "
                    + downgrade.get().from() + " to " + downgrade.get().to()
                    + "; the restored etcd starts without that downgrade");
        }
    }

    private void putPassword(PasswordReset password) throws IOException, UsageException {
        byte[] name = password.user().getBytes(UTF_8);
        Optional<Bucket> users = bucket(AUTH_USERS);
        Optional<MemorySegment> user = users.isPresent() ? users.get().get(name) : Optional.empty();
        Optional<Bucket> auth = bucket(AUTH);
        if (user.isEmpty() || auth.isEmpty()) {
            throw new UsageException("the snapshot has no user " + password.user()
                    + ", so its password cannot be set; specify a user that existed when the snapshot was taken");
        }
        LeafEntry row = LeafEntry.value(MemorySegment.ofArray(name), password.applyTo(user.get()));
        root.put(LeafEntry.bucket(
                AUTH_USERS, new RowReplacement(database, pages).replace(users.get(), AUTH_USERS, row)));
        // Raise the auth revision, as for every user change. This invalidates JWTs, which would otherwise survive a
        // restore.
        BucketEntries rows = BucketEntries.read(auth.get(), "bucket " + AUTH, LeafEntry.Kind.VALUE);
        Optional<LeafEntry> revision = rows.get(AUTH_REVISION);
        long old = revision.isPresent() ? revision.get().value().asByteBuffer().getLong() : 0;
        putBucket(AUTH, auth.get().sequence(), rows.put(LeafEntry.value(AUTH_REVISION, bigEndian(old + 1))));
        notes.add("user " + password.user()
                + " has the new password; all other users keep their passwords from the snapshot");
    }

    private DatabaseEdit finish() throws SnapshotCorruptException {
        Meta old = database.meta();
        if (old.transaction() < 0 || old.transaction() > Long.MAX_VALUE - 2) {
            throw corrupt(Kind.BAD_META, "transaction number")
                    .expected("at most " + (Long.MAX_VALUE - 2))
                    .found(Long.toUnsignedString(old.transaction()));
        }
        long newRoot = pages.addLeaf(root.all());
        List<DatabaseWrite> writes = new ArrayList<>(pages.writes());
        // Both metas point to the new root. If one is torn or damaged, etcd falls back to the other. That must never
        // yield the old membership and consistent index, with which the new log is silently ignored.
        writes.add(meta(old, 1, newRoot));
        writes.add(meta(old, 2, newRoot));
        return new DatabaseEdit(writes, Math.multiplyExact(pages.highWaterMark(), (long) old.pageSize()), notes);
    }

    private DatabaseWrite meta(Meta old, int later, long newRoot) {
        Meta meta = new Meta(
                old.pageSize(),
                newRoot,
                old.rootSequence(),
                PageLayout.NO_FREELIST,
                pages.highWaterMark(),
                old.transaction() + later);
        MemorySegment page = PageEncoder.meta(meta);
        return new DatabaseWrite(PageLayout.pageId(page, 0) * old.pageSize(), page.asByteBuffer());
    }

    private Optional<Bucket> bucket(String name) throws IOException {
        return database.root().bucket(name.getBytes(US_ASCII));
    }

    private void putBucket(String name, long sequence, BucketEntries rows) throws SnapshotCorruptException {
        root.put(LeafEntry.bucket(name, pages.bucket(sequence, rows)));
    }

    private static byte[] bigEndian(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }
}
