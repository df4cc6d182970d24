package dev.rekindle.console.backup;

import dev.rekindle.console.page.EtcdId;
import dev.rekindle.console.page.Visit;
import dev.rekindle.kubectl.view.BackupSummary;
import java.util.List;
import java.util.Optional;

/** Reads the backups of one etcd, newest first. All etcds of a namespace share one query. */
public final class BackupHistory {

    private BackupHistory() {}

    public static List<BackupSummary> read(Visit visit, EtcdId etcd) {
        return select(visit.read(key(etcd), () -> list(visit, etcd)), etcd);
    }

    /** Returns no backups if they cannot be read. The page then says so. */
    public static List<BackupSummary> readOptional(Visit visit, EtcdId etcd) {
        return select(
                visit.readOptional("the backups", key(etcd), () -> list(visit, etcd))
                        .orElse(List.of()),
                etcd);
    }

    private static String key(EtcdId etcd) {
        return "backups " + etcd.namespace();
    }

    private static List<BackupSummary> list(Visit visit, EtcdId etcd) {
        return BackupSummary.list(visit.cluster(), Optional.of(etcd.namespace()));
    }

    private static List<BackupSummary> select(List<BackupSummary> oldestFirst, EtcdId etcd) {
        return oldestFirst.reversed().stream()
                .filter(backup -> etcd.isSameAs(backup.etcd()))
                .toList();
    }
}
