package dev.rekindle.controller.restore.preflight;

import com.google.protobuf.ByteString;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.KeyDifference;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.KvEntry;
import dev.rekindle.etcd.RangeQuery;
import dev.rekindle.etcd.RangeResult;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;

/**
 * Counts the keys in which the running etcd differs from the snapshot. It uses the keys' revisions and does not read
 * the snapshot. The count is skipped if etcd has too many keys or is too slow, so it never blocks a restore.
 */
final class KeyComparison {
    private static final long MAX_KEYS = 100_000;
    private static final long PAGE_SIZE = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final KubernetesClient client;
    private final RunningEtcdProbe probe;

    KeyComparison(KubernetesClient client, RunningEtcdProbe probe) {
        this.client = client;
        this.probe = probe;
    }

    /** Returns the difference; empty if no running etcd reported its revision. */
    Optional<KeyDifference> compare(EtcdRestore restore, ObservedTarget target, ChosenSnapshot chosen) {
        return chosen.replaced()
                .map(
                        replaced -> descendsFrom(chosen, replaced, restore)
                                ? probe.queryAnyMember(
                                        restore,
                                        target,
                                        TIMEOUT,
                                        member -> count(member, chosen),
                                        KeyComparison::notCounted)
                                : notCounted(
                                        "this etcd does not descend from the backup (for example, it was restored from another one)"));
    }

    /**
     * Returns true if the snapshot was taken from this cluster, or the cluster was restored from it. Only then are
     * their revisions comparable.
     */
    private boolean descendsFrom(ChosenSnapshot chosen, EtcdState replaced, EtcdRestore restore) {
        return chosen.lostRevisions().isPresent()
                && replaced.revision() >= EtcdState.revisionOf(chosen.snapshot())
                && (chosen.origin()
                                .filter(origin -> origin.clusterId().equals(replaced.clusterId()))
                                .isPresent()
                        || PagedList.of(client.resources(EtcdRestore.class)
                                        .inNamespace(restore.getMetadata().getNamespace()))
                                .flatMap(one -> Optional.ofNullable(one.getStatus()).stream())
                                .anyMatch(status -> hasRestored(status, replaced, chosen)));
    }

    private static boolean hasRestored(EtcdRestoreStatus status, EtcdState replaced, ChosenSnapshot chosen) {
        return !chosen.needsBuild()
                && status.aftermath() != null
                && replaced.clusterId().equals(status.aftermath().clusterId())
                && status.snapshot() != null
                && status.snapshot().sha256().equals(chosen.snapshot().sha256());
    }

    private static KeyDifference count(EtcdConnection member, ChosenSnapshot chosen) throws EtcdException {
        if (member.maintenance().status().leader() == 0) {
            return notCounted("etcd has no quorum");
        }
        // Counting holds the lock of etcd's index, so a count that is bound to exceed the limit is not asked for.
        long backedUp = Optional.ofNullable(chosen.snapshot().liveKeys())
                .orElse(chosen.snapshot().totalKeys());
        if (backedUp > 2 * MAX_KEYS) {
            return notCounted("the backup has far more than " + MAX_KEYS + " keys");
        }
        RangeQuery all = RangeQuery.prefix(ByteString.EMPTY);
        RangeResult now = member.kv().range(all.countOnly());
        if (now.count() > MAX_KEYS) {
            return notCounted("etcd has " + now.count() + " keys, more than " + MAX_KEYS);
        }
        var keys = new KeyCounter(EtcdState.revisionOf(chosen.snapshot()));
        long start = System.nanoTime();
        Optional<RangeQuery> next =
                Optional.of(all.keysOnly().at(now.revision()).limit(PAGE_SIZE));
        while (next.isPresent()) {
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                return notCounted("counting took longer than " + TIMEOUT.toSeconds() + " s");
            }
            next = keys.add(next.get(), member.kv().range(next.get()));
        }
        return keys.difference(chosen);
    }

    private static KeyDifference notCounted(String why) {
        return new KeyDifference(
                null, null, null, StatusText.truncate("the keys that the restore changes were not counted: " + why));
    }

    /** Counts the running etcd's keys by whether they were created or changed after the backup. */
    private static final class KeyCounter {
        private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

        private final long backupRevision;
        private long created;
        private long changed;
        private long unchanged;

        KeyCounter(long backupRevision) {
            this.backupRevision = backupRevision;
        }

        /** Counts a page and returns the query for the next; empty after the last page. */
        Optional<RangeQuery> add(RangeQuery query, RangeResult page) {
            for (KvEntry key : page.entries()) {
                if (key.createRevision() > backupRevision) {
                    created++;
                } else if (key.modRevision() > backupRevision) {
                    changed++;
                } else {
                    unchanged++;
                }
            }
            return page.more()
                    ? Optional.of(query.from(page.entries().getLast().key().concat(ZERO)))
                    : Optional.empty();
        }

        /** A key that was deleted and created again counts as both. */
        KeyDifference difference(ChosenSnapshot chosen) {
            Long held = chosen.snapshot().liveKeys();
            Long deleted = held == null ? null : Math.max(0, held - changed - unchanged);
            return new KeyDifference(
                    created,
                    deleted,
                    changed,
                    "revisions written after the " + (chosen.replay().isPresent() ? "restored one: " : "backup: ")
                            + chosen.lostRevisions().orElse(0)
                            + "; keys lost: " + created
                            + (deleted == null ? "" : ", recovered: " + deleted)
                            + ", reverted: " + changed);
        }
    }
}
