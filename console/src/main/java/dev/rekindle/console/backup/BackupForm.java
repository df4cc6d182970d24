package dev.rekindle.console.backup;

import dev.rekindle.console.http.Request;
import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.EtcdId;
import dev.rekindle.console.page.Problem;
import dev.rekindle.console.page.Visit;
import dev.rekindle.console.session.Permission;
import java.time.Duration;
import java.util.Optional;

/** The form for a backup with a name, a destination or Secrets of the user's choice. */
public record BackupForm(BackupDefaults defaults, Request form, boolean allowed, Optional<Problem> problem) {

    public static Response show(Visit visit) {
        return show(visit, Optional.empty());
    }

    static Response show(Visit visit, Optional<Problem> problem) {
        EtcdId etcd = EtcdId.inPath(visit);
        return visit.render(
                "backupForm",
                new BackupForm(BackupDefaults.read(visit, etcd), visit.request(), isAllowed(visit, etcd), problem),
                Duration.ZERO);
    }

    public static boolean isAllowed(Visit visit, EtcdId etcd) {
        return visit.may(Permission.of("create", "etcdbackups", etcd.namespace(), ""))
                && (etcd.isControlPlane() || visit.may(etcd.permission("backup")));
    }
}
