package dev.rekindle.repository.history;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The cluster IDs that known restores created. Every restore changes the ID, so a restored etcd would otherwise look
 * like a different cluster.
 *
 * @param inService IDs of completed restores: the same etcd under a new ID
 * @param rolledBack IDs of rolled-back restores, whose backups are not part of the running etcd's history
 */
public record RestoredClusters(Set<String> inService, Set<String> rolledBack) {

    /** No restores are known, for example when only the store is left. */
    public static final RestoredClusters NONE_KNOWN = new RestoredClusters(Set.of(), Set.of());

    public RestoredClusters {
        inService = Set.copyOf(inService);
        rolledBack = Set.copyOf(rolledBack);
    }

    /** Returns whether the backup is from a restore that was rolled back. */
    public boolean isRolledBack(BackupSummary one) {
        return rolledBack.contains(one.clusterId());
    }

    /** Excludes backups from restores that were rolled back. */
    public List<BackupSummary> withoutRolledBack(List<BackupSummary> taken) {
        return taken.stream().filter(one -> !isRolledBack(one)).toList();
    }

    /**
     * Returns the revision regression of the newest backup, if any. If a restore created its cluster, the user chose
     * the earlier state, so only backups since that restore count.
     */
    public Optional<RevisionRegression> regression(List<BackupSummary> newestFirst) {
        List<BackupSummary> taken = withoutRolledBack(newestFirst);
        Optional<String> chosen =
                taken.stream().findFirst().map(BackupSummary::clusterId).filter(inService::contains);
        return RevisionRegression.find(taken.stream()
                .filter(one -> chosen.isEmpty() || chosen.get().equals(one.clusterId()))
                .toList());
    }

    /** Returns the backups of clusters that no known restore created. Only their IDs can distinguish two clusters. */
    public List<BackupSummary> withoutRestored(List<BackupSummary> taken) {
        return withoutRolledBack(taken).stream()
                .filter(one -> !inService.contains(one.clusterId()))
                .toList();
    }
}
