package dev.rekindle.repository.manifest;

import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.snapshot.SnapshotReport;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Describes one stored snapshot.
 *
 * <p>IDs and hashes are lower-case hex, times are RFC 3339 in UTC, and sizes are bytes. New fields are optional and
 * older readers ignore them. The format number changes only if older readers must reject the manifest.
 *
 * @param format {@link #FORMAT}, {@link #ENCODED_FORMAT} with an encoding, or {@link #INEXACT_FORMAT}
 * @param encoding empty for a plain snapshot
 * @param controlPlane present if it was taken with {@code --control-plane}
 * @param salvage present if it was built from a data directory
 */
public record Manifest(
        int format,
        StoredBytes object,
        Optional<StoredEncoding> encoding,
        Content snapshot,
        Source source,
        Subject backup,
        Times time,
        Tool tool,
        Optional<ControlPlane> controlPlane,
        Optional<Salvaged> salvage) {

    /** The format of a plain snapshot. */
    public static final int FORMAT = 1;

    /** The format of an encoded object, which a format 1 reader would mistake for a damaged snapshot. */
    public static final int ENCODED_FORMAT = 2;

    /** The format of an unconfirmed or partial salvage, encoded or not. Older readers would take it for a backup. */
    public static final int INEXACT_FORMAT = 3;

    private static final Pattern HEX = Pattern.compile("[0-9a-f]{1,64}");

    /**
     * The stored object.
     *
     * @param version from the store; a file's version changes when it is copied
     * @param sha256 the digest of the stored bytes, 64 hex digits
     * @param checksum the store's checksum, e.g. {@code crc32c:e3069283}
     */
    public record StoredBytes(String key, String version, long size, String sha256, Optional<String> checksum) {
        public StoredBytes {
            if (size < 1 || sha256.length() != 64) {
                throw new IllegalArgumentException(
                        "object.size must be positive and object.sha256 must have 64 hex digits");
            }
            requireHex("object.sha256", sha256);
        }

        /** Describes an object that has been stored. */
        public static StoredBytes of(StoredObject stored, String sha256) {
            return new StoredBytes(
                    stored.key().value(),
                    stored.version().value(),
                    stored.size(),
                    sha256,
                    stored.checksum().map(Object::toString));
        }
    }

    /**
     * The snapshot's content, as verified by the scan.
     *
     * @param revision the revision of the last row; 0 in an empty keyspace
     * @param bootRevision the revision at which etcd starts
     * @param statusHash the hash of {@code etcdutl snapshot status}, 8 hex digits
     * @param totalKeys the entries of all buckets, as etcd 3.4 and 3.5 count them
     * @param liveKeys the keys that a client can read; older releases counted one too many after a revision bump
     * @param memberClusterId the ID of a cluster bootstrapped from exactly the stored members
     * @param consistentIndex the last raft entry that the database has applied; absent in older manifests
     * @param term the raft term of that entry; also absent before etcd 3.5
     */
    public record Content(
            long revision,
            long bootRevision,
            OptionalLong compactRevision,
            OptionalLong scheduledCompactRevision,
            Optional<Hash> hashKv,
            String statusHash,
            long totalKeys,
            OptionalLong liveKeys,
            int pageSize,
            Optional<String> storageVersion,
            Optional<String> clusterVersion,
            Optional<String> memberClusterId,
            List<StoredMember> members,
            List<String> alarms,
            boolean authEnabled,
            long leases,
            OptionalLong consistentIndex,
            OptionalLong term) {
        public Content {
            requireHex("snapshot.statusHash", statusHash);
            members = List.copyOf(members);
            alarms = List.copyOf(alarms);
        }

        /** Creates a content without a position in the raft log. */
        public Content(
                long revision,
                long bootRevision,
                OptionalLong compactRevision,
                OptionalLong scheduledCompactRevision,
                Optional<Hash> hashKv,
                String statusHash,
                long totalKeys,
                OptionalLong liveKeys,
                int pageSize,
                Optional<String> storageVersion,
                Optional<String> clusterVersion,
                Optional<String> memberClusterId,
                List<StoredMember> members,
                List<String> alarms,
                boolean authEnabled,
                long leases) {
            this(
                    revision,
                    bootRevision,
                    compactRevision,
                    scheduledCompactRevision,
                    hashKv,
                    statusHash,
                    totalKeys,
                    liveKeys,
                    pageSize,
                    storageVersion,
                    clusterVersion,
                    memberClusterId,
                    members,
                    alarms,
                    authEnabled,
                    leases,
                    OptionalLong.empty(),
                    OptionalLong.empty());
        }

        /** Returns the revision that a restore expects: that of the HashKV, if there is one. */
        public long hashedRevision() {
            return hashKv.map(Hash::revision).orElse(revision);
        }

        /**
         * Returns whether the HashKV is for this snapshot's revision. That is later than the last row if no key was ever
         * written, or if a compaction removed the last deletions, as it does in older etcds.
         */
        public boolean isHashConsistent() {
            long compacted = Math.max(compactRevision.orElse(1), scheduledCompactRevision.orElse(1));
            return hashedRevision() == revision || hashedRevision() == Math.max(revision, compacted);
        }
    }

    /** etcd's HashKV; {@code compactRevision} is -1 if never compacted. */
    public record Hash(String hash, long revision, long compactRevision) {
        public Hash {
            requireHex("hashKv.hash", hash);
        }
    }

    /** A member recorded in the snapshot. */
    public record StoredMember(String id, String name, List<String> peerUrls, boolean learner) {
        public StoredMember {
            requireHex("snapshot.members.id", id);
            peerUrls = List.copyOf(peerUrls);
        }
    }

    /**
     * The live cluster and member that served the snapshot.
     *
     * @param linearizableRevision the cluster's committed revision before the snapshot
     * @param comparison {@code agreed}, {@code others-differ} or {@code not-compared}
     * @param comparedBy {@code hash-kv} or {@code rows}; absent if nothing was compared, and in older manifests
     * @param withoutQuorum true if the cluster had no quorum, so the data may be stale; otherwise absent
     */
    public record Source(
            String clusterId,
            String memberId,
            String memberName,
            String endpoint,
            String etcdVersion,
            long linearizableRevision,
            String comparison,
            Optional<String> comparedBy,
            Optional<Boolean> withoutQuorum,
            List<SeenMember> members) {
        public Source {
            requireHex("source.clusterId", clusterId);
            requireHex("source.memberId", memberId);
            members = List.copyOf(members);
        }

        /** Creates a source that had quorum. */
        public Source(
                String clusterId,
                String memberId,
                String memberName,
                String endpoint,
                String etcdVersion,
                long linearizableRevision,
                String comparison,
                List<SeenMember> members) {
            this(
                    clusterId,
                    memberId,
                    memberName,
                    endpoint,
                    etcdVersion,
                    linearizableRevision,
                    comparison,
                    Optional.empty(),
                    Optional.empty(),
                    members);
        }

        /** Returns whether the snapshot was compared with those of other members rather than with their HashKV. */
        public boolean wasComparedByRows() {
            return comparedBy.equals(Optional.of("rows"));
        }

        /** Returns whether the snapshot was taken without quorum and may lack data that other members had. */
        public boolean isOfSurvivor() {
            return withoutQuorum.orElse(false);
        }
    }

    /**
     * A member of the live cluster.
     *
     * @param comparedRows the number of rows that were compared with this member's snapshot
     * @param verdict {@code equal}, {@code differs} or {@code unknown}
     * @param reason of a verdict that is not {@code equal}
     */
    public record SeenMember(
            String id,
            String name,
            boolean learner,
            Optional<String> etcdVersion,
            Optional<Hash> hashKv,
            OptionalLong comparedRows,
            String verdict,
            Optional<String> reason) {
        public SeenMember {
            requireHex("source.members.id", id);
        }
    }

    /** The resource that requested the backup. All fields are absent for a snapshot saved to a file. */
    public record Subject(
            Optional<String> name,
            Optional<String> namespace,
            Optional<String> uid,
            Optional<String> cluster,
            Optional<String> clusterUid) {

        /** No requesting resource. */
        public static final Subject NONE =
                new Subject(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        public Subject {
            Objects.requireNonNull(name);
        }
    }

    /** The backup's timing. The duration covers streaming, verifying and storing. */
    public record Times(Instant started, Instant finished, long durationMillis) {
        private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");
        private static final Instant LAST = Instant.parse("9999-12-31T23:59:59Z");

        public Times {
            if (finished.isBefore(started)) {
                throw new IllegalArgumentException("time.finished is before time.started");
            }
            requireInRange(started);
            requireInRange(finished);
        }

        /** Rejects a time that RFC 3339 cannot express. Calendars and arithmetic would fail on it later. */
        public static void requireInRange(Instant time) {
            if (time.isBefore(FIRST) || time.isAfter(LAST)) {
                throw new IllegalArgumentException("a time must lie in the years 0 to 9999");
            }
        }
    }

    /** The program that wrote the backup. */
    public record Tool(String name, String version) {}

    /** A field in which a snapshot differs from its manifest. */
    public record Difference(String field, String expected, String found) {
        @Override
        public String toString() {
            return field + ": expected " + expected + ", found " + found;
        }
    }

    public Manifest {
        if (format < FORMAT || format > INEXACT_FORMAT) {
            String message = "format is " + format + ", this version of rekindle reads " + FORMAT + " to "
                    + INEXACT_FORMAT + "; use a newer one";
            throw format > INEXACT_FORMAT ? new LaterFormatException(message) : new IllegalArgumentException(message);
        }
        if (isInexact(salvage) != (format == INEXACT_FORMAT)) {
            throw new IllegalArgumentException("format is " + format + ", which "
                    + (isInexact(salvage) ? "is not for" : "needs")
                    + " an unconfirmed or partial salvage; the manifest is damaged");
        }
        if (format != formatOf(encoding, salvage)) {
            throw new IllegalArgumentException("format is " + format + ", which "
                    + (encoding.isPresent() ? "has no encoding" : "needs an encoding") + "; the manifest is damaged");
        }
    }

    /** Creates the manifest of a snapshot that was not salvaged. */
    public Manifest(
            int format,
            StoredBytes object,
            Optional<StoredEncoding> encoding,
            Content snapshot,
            Source source,
            Subject backup,
            Times time,
            Tool tool,
            Optional<ControlPlane> controlPlane) {
        this(format, object, encoding, snapshot, source, backup, time, tool, controlPlane, Optional.empty());
    }

    /** Creates the manifest of an etcd that is not a control plane's. */
    public Manifest(
            int format,
            StoredBytes object,
            Optional<StoredEncoding> encoding,
            Content snapshot,
            Source source,
            Subject backup,
            Times time,
            Tool tool) {
        this(format, object, encoding, snapshot, source, backup, time, tool, Optional.empty());
    }

    /** Creates the manifest of a plain snapshot. */
    public Manifest(
            int format, StoredBytes object, Content snapshot, Source source, Subject backup, Times time, Tool tool) {
        this(format, object, Optional.empty(), snapshot, source, backup, time, tool);
    }

    /** Returns a copy that describes this control plane. */
    public Manifest withControlPlane(Optional<ControlPlane> other) {
        return new Manifest(format, object, encoding, snapshot, source, backup, time, tool, other, salvage);
    }

    /** Returns a copy with this label, in the format that the label needs. */
    public Manifest withSalvage(Salvaged salvaged) {
        Optional<Salvaged> other = Optional.of(salvaged);
        return new Manifest(
                formatOf(encoding, other), object, encoding, snapshot, source, backup, time, tool, controlPlane, other);
    }

    /** Returns a copy for the same snapshot in another object. */
    public Manifest withObject(StoredBytes bytes, Optional<StoredEncoding> other) {
        return new Manifest(
                formatOf(other, salvage), bytes, other, snapshot, source, backup, time, tool, controlPlane, salvage);
    }

    /** Returns whether it is an unconfirmed or partial salvage. */
    public boolean isInexact() {
        return isInexact(salvage);
    }

    private static boolean isInexact(Optional<Salvaged> salvage) {
        return salvage.isPresent() && !salvage.get().isExact();
    }

    private static int formatOf(Optional<StoredEncoding> encoding, Optional<Salvaged> salvage) {
        if (isInexact(salvage)) {
            return INEXACT_FORMAT;
        }
        return encoding.isPresent() ? ENCODED_FORMAT : FORMAT;
    }

    /** Returns this manifest with the control plane's files as its object, so that they are decoded like a snapshot. */
    public Optional<Manifest> ofFiles() {
        return controlPlane
                .flatMap(ControlPlane::files)
                .map(files -> new Manifest(
                        files.encoding().isPresent() ? ENCODED_FORMAT : FORMAT,
                        files.object(),
                        files.encoding(),
                        snapshot,
                        source,
                        backup,
                        time,
                        tool));
    }

    /** Returns size and digest of the decoded snapshot. */
    public StoredEncoding.Plain plain() {
        return encoding.map(StoredEncoding::plain)
                .orElseGet(() -> new StoredEncoding.Plain(object.size(), object.sha256()));
    }

    /**
     * Compares the scan of the decoded snapshot with this manifest and returns the differences. HashKV is compared if
     * both have it. Live keys are not, because older releases sometimes counted one too many.
     */
    public List<Difference> verify(SnapshotReport report) {
        var differences = new Differences();
        String plain = encoding.isPresent() ? "encoding.plain" : "object";
        differences.compare(plain + ".size", plain().size(), report.size());
        differences.compare(plain + ".sha256", plain().sha256(), report.sha256());
        differences.compare("snapshot.revision", snapshot.revision(), report.revision());
        differences.compare("snapshot.bootRevision", snapshot.bootRevision(), report.bootRevision());
        differences.compare("snapshot.compactRevision", snapshot.compactRevision(), report.compactRevision());
        differences.compare("snapshot.statusHash", snapshot.statusHash(), hex32(report.statusHash()));
        differences.compare("snapshot.totalKeys", snapshot.totalKeys(), report.totalKeys());
        differences.compare("snapshot.pageSize", snapshot.pageSize(), report.pageSize());
        differences.compare("snapshot.storageVersion", snapshot.storageVersion(), report.storageVersion());
        differences.compare("snapshot.memberClusterId", snapshot.memberClusterId(), report.clusterId());
        if (snapshot.hashKv().isPresent() && report.hashKv().isPresent()) {
            Hash found = ManifestContent.hash(report.hashKv().get());
            differences.compare("snapshot.hashKv", snapshot.hashKv().get(), found);
        }
        return differences.found();
    }

    static String hex32(long hash) {
        return String.format(Locale.ROOT, "%08x", hash);
    }

    private static void requireHex(String field, String value) {
        if (!HEX.matcher(value).matches()) {
            throw new IllegalArgumentException(field + " is not lower-case hex");
        }
    }
}
