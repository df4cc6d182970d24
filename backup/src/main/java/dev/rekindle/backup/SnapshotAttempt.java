package dev.rekindle.backup;

import dev.rekindle.backup.BackupOptions.Comparison;
import dev.rekindle.backup.BackupOptions.Quorum;
import dev.rekindle.backup.member.ClusterSurvey;
import dev.rekindle.backup.member.ClusterView;
import dev.rekindle.backup.member.CorruptAlarm;
import dev.rekindle.backup.member.CrossMemberCheck;
import dev.rekindle.backup.member.CrossMemberResult;
import dev.rekindle.backup.member.CrossMemberResult.Method;
import dev.rekindle.backup.member.HashSurvey;
import dev.rekindle.backup.member.MemberChoice.Candidate;
import dev.rekindle.backup.member.MemberScan;
import dev.rekindle.backup.member.RowSurvey;
import dev.rekindle.backup.spool.Spool;
import dev.rekindle.backup.spool.SpooledUpload;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.SnapshotStream;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.repository.BackupException;
import dev.rekindle.repository.BackupException.Reason;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.Publication;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.encoding.EncodedUpload;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestContent;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.RowChecksums;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.SnapshotScanner;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * One attempt to back up from one member: stream, verify, compare, publish, read back, write the manifest. A failure
 * before the manifest is written leaves nothing in the store.
 */
final class SnapshotAttempt {
    private final BackupRequest request;
    private final Origin origin;
    private final ObjectStore store;
    private final BackupListener listener;
    private final InstantSource clock;
    private final Publication publisher;

    /** The source member and its cluster. */
    record Origin(ClusterView cluster, Candidate member, EtcdConnection connection, ClusterSurvey survey) {}

    /** The results of the scan; {@code rows} if the comparison needs them and they fit into memory. */
    private record Scan(SnapshotReport report, Optional<RowChecksums> rows) {}

    /** The results of the scan and the member comparison. */
    private record ScanAndComparison(SnapshotReport report, Optional<HashKv> hashKv, CrossMemberResult comparison) {}

    /** The object in the store. */
    private record Stored(StoredObject object, EncodedUpload.StoredForm form) {}

    SnapshotAttempt(
            BackupRequest request,
            Origin origin,
            ObjectStore store,
            Publication publisher,
            BackupListener listener,
            InstantSource clock) {
        this.request = request;
        this.origin = origin;
        this.store = store;
        this.publisher = publisher;
        this.listener = listener;
        this.clock = clock;
    }

    BackupResult run() throws IOException {
        failOnCorruptAlarm(
                CorruptAlarm.rejectionReason(origin.cluster(), request.options().comparison() == Comparison.COMPARE));
        Instant started = now();
        Optional<ControlPlaneSource> node = request.options().controlPlane();
        Optional<ControlPlaneAttempt> files =
                node.isPresent() ? Optional.of(new ControlPlaneAttempt(node.get())) : Optional.empty();
        Optional<ControlPlane> controlPlane = Optional.empty();
        ScanAndComparison proof;
        Stored stored;
        try (Upload upload = spooling(store.create(
                        request.keys().object(),
                        request.metadata(),
                        origin.member().status().databaseSize()));
                var encoded = new EncodedUpload(
                        upload, request.options().encoding(), origin.cluster().hexId(), started)) {
            Scan scan = transfer(encoded, spooled(upload));
            SnapshotReport report = scan.report();
            requireRecent(report);
            if (files.isPresent()) {
                boolean answersReads = request.options().quorum() == Quorum.REQUIRED;
                controlPlane = Optional.of(files.get()
                        .describe(
                                Optional.of(origin.connection().kv()).filter(_ -> answersReads),
                                report.bootRevision()));
            }
            proof = compare(scan, encoded);
            EncodedUpload.StoredForm form = encoded.finish(report.size(), report.sha256());
            stored = new Stored(upload.complete(), form);
        }
        try {
            EncodedUpload.StoredForm form = stored.form();
            publisher.prove(stored.object(), form.size(), form.sha256());
            listener.on(new BackupEvent.Published(stored.object()));
            publishHistory();
            Manifest manifest = manifest(proof, stored, started).withControlPlane(controlPlane);
            if (files.isPresent()) {
                manifest = files.get().publish(publisher, request, manifest);
            } else {
                publisher.write(request.keys(), manifest);
            }
            return new BackupResult(stored.object(), manifest, proof.report(), proof.comparison());
        } catch (IOException | RuntimeException e) {
            publisher.withdraw(request.keys(), stored.object(), e);
            throw e;
        }
    }

    /** Precedes the manifest, so that no reader sees the backup without its explanation. */
    private void publishHistory() throws IOException {
        for (HistoryRecord record : request.options().history()) {
            boolean serves = record.clusterId().equals(origin.cluster().hexId());
            boolean holds = switch (record.kind()) {
                case RESTORED -> serves;
                // The undo of a minority leaves the restored cluster alive.
                case UNDONE -> !serves && request.options().quorum() == Quorum.REQUIRED;
                case ACCEPTED -> true;
            };
            if (holds) {
                StoredHistory.publish(
                        store, BackupKeys.directoryOf(request.keys().object()), record, publisher.signer());
            }
        }
    }

    /** Wraps the upload in a spool, if one is configured. */
    private Upload spooling(Upload upload) {
        Optional<Spool> spool = request.options().spool();
        return spool.isEmpty()
                ? upload
                : new SpooledUpload(
                        upload, spool.get(), (sent, total) -> listener.on(new BackupEvent.Sent(sent, total)));
    }

    private static LongSupplier spooled(Upload upload) {
        return upload instanceof SpooledUpload spooling ? spooling::spooled : () -> 0;
    }

    /** Chooses HashKV only if it delays no member's writes noticeably. */
    private Method comparisonMethod() {
        if (request.options().comparison() == Comparison.SKIP) {
            return Method.NONE;
        }
        boolean small = origin.cluster().members().stream()
                .flatMap(member -> member.status().stream())
                .allMatch(status ->
                        MemberScan.hashedBytes(status) <= request.options().maxHashKvBytes());
        return small ? Method.HASH_KV : Method.ROWS;
    }

    private Scan transfer(EncodedUpload upload, LongSupplier spooled) throws IOException {
        ScanOptions options =
                ScanOptions.snapshot().collectingRows(request.options().rowBudgetBytes());
        SnapshotScanner scanner =
                comparisonMethod() == Method.ROWS && origin.cluster().members().size() > 1
                        ? MemberScan.comparableScanner(options)
                        : new SnapshotScanner(options);
        try (SnapshotStream stream = origin.connection().snapshot(request.options().stream())) {
            SnapshotReport report = new SnapshotTransfer(stream, scanner, upload, spooled, listener).run();
            listener.on(new BackupEvent.Proved(report));
            return new Scan(report, scanner.rowChecksums());
        }
    }

    /**
     * Rejects a snapshot that is older than the cluster's linearizable revision. etcd serves snapshots from local data.
     */
    private void requireRecent(SnapshotReport report) throws BackupException {
        long agreed = origin.cluster().linearizableRevision();
        if (report.bootRevision() < agreed) {
            throw new BackupException(
                    Reason.STALE,
                    "the snapshot of member " + origin.member().member().label() + " ends at revision "
                            + report.bootRevision() + ", but the cluster had reached " + agreed
                            + " before it was taken");
        }
    }

    private ScanAndComparison compare(Scan scan, EncodedUpload upload) throws IOException {
        SnapshotReport report = scan.report();
        var hashes = new ReportHashes(report, upload.staged());
        if (comparisonMethod() == Method.NONE) {
            return new ScanAndComparison(report, report.hashKv(), CrossMemberResult.SKIPPED);
        }
        CrossMemberResult result =
                comparisonMethod() == Method.ROWS ? compareRows(scan) : compareHashes(report, hashes);
        if (Thread.currentThread().isInterrupted()) {
            throw new BackupException(Reason.CANCELLED, "the backup was interrupted; nothing was stored");
        }
        listener.on(new BackupEvent.Compared(result));
        if (!result.permits()) {
            throw new BackupException(Reason.MEMBERS_DIFFER, disagreement(result));
        }
        failOnCorruptAlarm(
                CorruptAlarm.rejectionReason(origin.cluster(), origin.member().member(), result));
        return new ScanAndComparison(report, hashes.own(), result);
    }

    private CrossMemberResult compareRows(Scan scan) {
        var survey = new RowSurvey(
                origin.survey(),
                request.options().stream(),
                (bytes, total) -> listener.on(new BackupEvent.Comparing(bytes, total)));
        return survey.compare(
                origin.cluster(),
                origin.member().member().id(),
                scan.rows(),
                scan.report().bootRevision());
    }

    private CrossMemberResult compareHashes(SnapshotReport report, ReportHashes hashes) throws IOException {
        var survey = new HashSurvey(origin.survey(), request.options().hashTimeout());
        return new CrossMemberCheck(origin.member().member().id(), hashes)
                .judge(survey.queryHashes(origin.cluster(), report.bootRevision()));
    }

    private static void failOnCorruptAlarm(Optional<String> objection) throws BackupException {
        if (objection.isPresent()) {
            throw new BackupException(Reason.CORRUPT_ALARM, objection.get());
        }
    }

    private String disagreement(CrossMemberResult result) {
        String source = origin.member().member().label();
        return switch (result.finding()) {
            case SOURCE_DIFFERS ->
                "the data of member " + source
                        + " differs from the other members' at the same revision: " + result.differing()
                        + "; replace that member and back up from another";
            case UNDECIDED ->
                "the snapshot of member " + source + " differs from as many members as it matches ("
                        + result.differing() + "), so there is no majority; find the damaged member first";
            case AGREED, OTHERS_DIFFER, NOT_COMPARED -> "the members agree";
        };
    }

    private Manifest manifest(ScanAndComparison proof, Stored stored, Instant started) {
        Instant finished = now();
        var object = Manifest.StoredBytes.of(stored.object(), stored.form().sha256());
        Candidate member = origin.member();
        var live = new Manifest.Source(
                origin.cluster().hexId(),
                member.member().hexId(),
                member.member().name(),
                origin.connection().endpoint().toString(),
                member.status().version(),
                origin.cluster().linearizableRevision(),
                ManifestContent.kebabCase(proof.comparison().finding()),
                Optional.of(ManifestContent.kebabCase(proof.comparison().method()))
                        .filter(_ -> proof.comparison().finding() != CrossMemberResult.Finding.NOT_COMPARED),
                request.options().quorum() == Quorum.SURVIVOR ? Optional.of(true) : Optional.empty(),
                proof.comparison().members().stream()
                        .map(SnapshotAttempt::member)
                        .toList());
        var times = new Manifest.Times(
                started, finished, Duration.between(started, finished).toMillis());
        return new Manifest(
                stored.form().encoding().isPresent() ? Manifest.ENCODED_FORMAT : Manifest.FORMAT,
                object,
                stored.form().encoding(),
                ManifestContent.content(proof.report(), proof.hashKv()),
                live,
                request.subject(),
                times,
                request.tool());
    }

    private static Manifest.SeenMember member(CrossMemberResult.MemberVerdict verdict) {
        return new Manifest.SeenMember(
                verdict.member().hexId(),
                verdict.member().name(),
                verdict.member().role() == EtcdMember.Role.LEARNER,
                verdict.version(),
                verdict.hash().map(ManifestContent::hash),
                verdict.rows(),
                ManifestContent.kebabCase(verdict.verdict()),
                verdict.reason().isEmpty() ? Optional.empty() : Optional.of(verdict.reason()));
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }
}
