package dev.rekindle.backup.recorder;

import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.HashKvAnswer;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.snapshot.HashKv;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Collects etcd's hashes over one connection. A member caches the hash of each compaction that it has finished since its start.
 * Any other hash takes a scan that blocks its writes, so only a small database is asked for one.
 */
final class CheckpointPoller implements Runnable {
    private static final Pattern WITHOUT_CACHE = Pattern.compile("3\\.(4\\..*|5\\.[0-4](\\D.*)?)");
    private static final long MAX_LEADER_SCAN = 16 << 20;
    private static final long MAX_FOLLOWER_SCAN = 128 << 20;
    private static final int POLLS_BEFORE_SCAN = 30;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final RecorderOptions options;
    private final RecorderState state;
    private final EtcdConnection etcd;
    private final Consumer<HashKv> checkpoints;
    private long firstCompaction;
    private long compaction = 1;
    private long askedCompaction = 1;
    private long hashedRevision = 1;
    private int polls;

    CheckpointPoller(RecorderOptions options, RecorderState state, EtcdConnection etcd, Consumer<HashKv> checkpoints) {
        this.options = options;
        this.state = state;
        this.etcd = etcd;
        this.checkpoints = checkpoints;
    }

    @Override
    public void run() {
        try {
            do {
                try {
                    poll();
                } catch (EtcdException e) {
                    // The watch reports a member that is away.
                    if (e.kind() == EtcdException.Kind.DENIED) {
                        state.event("changes are recorded without checkpoints: " + e.getMessage());
                        return;
                    }
                }
            } while (!state.await(options.checkpointInterval(), () -> state.closing));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll() throws EtcdException {
        MemberStatus member = etcd.maintenance().status();
        boolean small = member.databaseSizeInUse() <= (member.isLeader() ? MAX_LEADER_SCAN : MAX_FOLLOWER_SCAN);
        long finished = compaction;
        findCompaction(member.revision());
        if (finished > askedCompaction
                && (small || finished > firstCompaction)
                && !WITHOUT_CACHE.matcher(member.version()).matches()) {
            askedCompaction = finished;
            hash(finished);
        } else if (++polls >= POLLS_BEFORE_SCAN
                && small
                && finished == compaction
                && member.revision() > hashedRevision) {
            hash(member.revision());
        }
    }

    /** Searches for the oldest revision that can be read. A read of one key costs etcd next to nothing. */
    private void findCompaction(long current) throws EtcdException {
        long low = compaction;
        long high = etcd.kv().isCompacted(low, TIMEOUT) ? current : low;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (etcd.kv().isCompacted(middle, TIMEOUT)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        compaction = low;
        firstCompaction = firstCompaction == 0 ? low : firstCompaction;
    }

    private void hash(long revision) throws EtcdException {
        polls = 0;
        HashKvAnswer answer = etcd.maintenance().hashKv(revision, TIMEOUT);
        hashedRevision = revision;
        checkpoints.accept(new HashKv(answer.hash(), revision, answer.compactRevision()));
    }
}
