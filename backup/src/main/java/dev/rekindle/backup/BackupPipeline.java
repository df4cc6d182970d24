package dev.rekindle.backup;

import dev.rekindle.backup.BackupOptions.Quorum;
import dev.rekindle.backup.member.ClusterSurvey;
import dev.rekindle.backup.member.ClusterView;
import dev.rekindle.backup.member.MemberChoice;
import dev.rekindle.backup.member.MemberChoice.Candidate;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.BackupException;
import dev.rekindle.repository.BackupException.Reason;
import dev.rekindle.repository.Publication;
import dev.rekindle.repository.manifest.ManifestSigner;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Takes a backup: selects a member, runs a {@link SnapshotAttempt}, and retries on another member if the first one caused
 * the failure. The object is published only after verification, and the manifest last.
 *
 * <p>Runs on the caller's thread. An interrupt aborts the upload and cancels the etcd call. A pipeline can run several
 * backups in sequence.
 */
public final class BackupPipeline {
    private static final int MAX_FILE_CHANGES = 2;

    private final ObjectStore store;
    private final Publication publisher;
    private final BackupListener listener;
    private final InstantSource clock;

    /** Creates a pipeline that does not sign manifests. The caller closes the store. */
    public BackupPipeline(ObjectStore store, BackupListener listener, InstantSource clock) {
        this(store, Optional.empty(), listener, clock);
    }

    /** Creates a pipeline that signs manifests if a signer is given. */
    public BackupPipeline(
            ObjectStore store, Optional<ManifestSigner> signer, BackupListener listener, InstantSource clock) {
        this.store = store;
        this.publisher = new Publication(store, signer);
        this.listener = listener;
        this.clock = clock;
    }

    /**
     * Takes the backup. Fails with {@link EtcdException}, {@link SnapshotCorruptException}, {@link
     * ObjectStoreException}, or {@link BackupException} if no member is eligible or members differ.
     */
    public BackupResult run(BackupRequest request) throws IOException {
        publisher.requireFree(request.keys());
        try (var survey = new ClusterSurvey(
                request.endpoints(), request.connection(), request.options().discovery())) {
            for (int changes = 0; ; changes++) {
                try {
                    return run(request, survey);
                } catch (ControlPlaneAttempt.FilesChangedException e) {
                    if (changes == MAX_FILE_CHANGES) {
                        throw e;
                    }
                }
            }
        }
    }

    private BackupResult run(BackupRequest request, ClusterSurvey survey) throws IOException {
        Map<Long, String> suspects = new HashMap<>();
        Optional<IOException> last = Optional.empty();
        Optional<BackupEvent> retry = Optional.empty();
        while (true) {
            boolean confirmed = request.options().quorum() == Quorum.REQUIRED;
            ClusterView cluster = confirmed ? survey.inspect() : survey.inspectSurvivor();
            MemberChoice choice =
                    confirmed ? MemberChoice.of(cluster, suspects) : MemberChoice.survivor(cluster, suspects);
            if (choice.chosen().isEmpty()) {
                throw last.isPresent() ? last.get() : noMember(choice);
            }
            Candidate source = choice.chosen().get();
            // Without another member, the failure is reported once, as the error.
            retry.ifPresent(listener::on);
            listener.on(new BackupEvent.Chosen(source, choice.rejected()));
            try {
                EtcdConnection connection = survey.connection(source.member().id())
                        .orElseThrow(() -> new IllegalStateException("the chosen member has no connection"));
                var origin = new SnapshotAttempt.Origin(cluster, source, connection, survey);
                return new SnapshotAttempt(request, origin, store, publisher, listener, clock).run();
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw cancelled(e);
                }
                if (!isMemberSpecific(e) || (store instanceof PipeStore pipe && pipe.isStarted())) {
                    throw e;
                }
                String reason = String.valueOf(e.getMessage());
                last.ifPresent(e::addSuppressed);
                last = Optional.of(e);
                suspects.put(source.member().id(), reason);
                retry = Optional.of(new BackupEvent.Retrying(source, reason));
            }
        }
    }

    /** Returns whether the backup may succeed on another member. */
    private static boolean isMemberSpecific(IOException failure) {
        return switch (failure) {
            case SnapshotCorruptException ignored -> true;
            case EtcdException e ->
                switch (e.kind()) {
                    case UNREACHABLE, TIMEOUT, NO_LEADER, LEARNER, STALLED, TRUNCATED, UNEXPECTED, BUSY, CORRUPT ->
                        true;
                    case TLS, UNAUTHENTICATED, DENIED, COMPACTED, FUTURE_REVISION, NO_SPACE, NOT_FOUND, CANCELLED ->
                        false;
                };
            case BackupException e ->
                switch (e.reason()) {
                    case STALE, SOURCE_INCONSISTENT, MEMBERS_DIFFER -> true;
                    case NO_MEMBER, CORRUPT_ALARM, STORE_DIFFERS, CANCELLED -> false;
                };
            default -> false;
        };
    }

    private static BackupException noMember(MemberChoice choice) {
        return new BackupException(Reason.NO_MEMBER, "no member is eligible for a snapshot: " + choice.explanation());
    }

    private static BackupException cancelled(IOException cause) {
        return cause instanceof BackupException e && e.reason() == Reason.CANCELLED
                ? e
                : new BackupException(Reason.CANCELLED, "the backup was interrupted; nothing was stored", cause);
    }
}
