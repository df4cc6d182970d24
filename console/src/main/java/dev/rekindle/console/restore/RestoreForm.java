package dev.rekindle.console.restore;

import dev.rekindle.console.backup.BackupDefaults;
import dev.rekindle.console.backup.BackupHistory;
import dev.rekindle.console.http.Request;
import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.EtcdId;
import dev.rekindle.console.page.Problem;
import dev.rekindle.console.page.Visit;
import dev.rekindle.console.session.Permission;
import dev.rekindle.kubectl.operation.TypedPoint;
import dev.rekindle.kubectl.view.BackupSummary;
import dev.rekindle.kubectl.view.NodeRestoreCommands;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The form that chooses a backup or a time, and a target.
 *
 * @param backups the completed ones to choose from, newest first
 */
public record RestoreForm(
        BackupDefaults defaults,
        Request form,
        List<BackupSummary> backups,
        boolean allowed,
        boolean mayReplace,
        boolean mayCreate,
        Optional<Problem> problem) {
    private static final int MAX_BACKUPS = 200;

    public static Response show(Visit visit) {
        return show(visit, Optional.empty());
    }

    static Response show(Visit visit, Optional<Problem> problem) {
        EtcdId etcd = EtcdId.inPath(visit);
        if (etcd.isControlPlane()) {
            return visit.render(
                    "nodeRestore",
                    visit.request()
                            .optionalField("at")
                            .map(at -> NodeRestoreCommands.at(
                                    TypedPoint.parse(at, ZoneOffset.UTC, "").flags()))
                            .orElseGet(() -> NodeRestoreCommands.of(
                                    BackupHistory.readOptional(visit, etcd),
                                    visit.request().optionalField("backup"),
                                    Optional.empty())),
                    Duration.ZERO);
        }
        String chosen = visit.request().field("backup");
        List<BackupSummary> completed = BackupHistory.read(visit, etcd).stream()
                .filter(backup -> backup.phase().equals("Completed"))
                // The form preselects the first.
                .sorted(Comparator.comparing(BackupSummary::suspect))
                .toList();
        var anyCluster = new EtcdId(etcd.namespace(), "etcdcluster", "");
        var page = new RestoreForm(
                BackupDefaults.read(visit, etcd),
                visit.request(),
                IntStream.range(0, completed.size())
                        .filter(index -> index < MAX_BACKUPS
                                || completed.get(index).name().equals(chosen))
                        .mapToObj(completed::get)
                        .toList(),
                mayRead(visit, etcd, chosen),
                etcd.workload().isPresent() && mayRestoreInto(visit, etcd),
                visit.may(anyCluster.permission("restore"))
                        || (visit.may(anyCluster.permission("create"))
                                && visit.may(anyCluster.permission("restore-existing"))),
                problem);
        return visit.render("restoreForm", page, Duration.ZERO);
    }

    /** Returns whether the user may restore the etcd's backups into some etcd. */
    public static boolean isAllowed(Visit visit, EtcdId etcd) {
        // For the control plane, the page only shows commands.
        return etcd.isControlPlane() || mayRead(visit, etcd, "");
    }

    private static boolean mayRead(Visit visit, EtcdId etcd, String backup) {
        return visit.may(Permission.of("create", "etcdrestores", etcd.namespace(), ""))
                && visit.may(Permission.of("restore", "etcdbackups", etcd.namespace(), backup));
    }

    static boolean mayRestoreInto(Visit visit, EtcdId target) {
        return visit.may(target.permission("restore-existing")) || visit.may(target.permission("restore"));
    }

    /** Unless the user has picked a backup, the controller chooses: the newest may be of an emptied etcd. */
    public String source() {
        return form.optionalField("source")
                .orElse(backups.isEmpty() || form.optionalField("backup").isEmpty() ? "time" : "backup");
    }

    public String target() {
        return form.optionalField("target").orElse(mayReplace ? "same" : "other");
    }

    /** Suggests the version of the newest backup for a new cluster. */
    public String etcdVersion() {
        return backups.stream()
                .map(BackupSummary::etcdVersion)
                .filter(version -> !version.isEmpty())
                .findFirst()
                .map(version -> "v" + version)
                .orElse("");
    }

    /** Suggests room for the database, for its copy during a defragmentation, and for one archive. */
    public String volumeSize() {
        return (2 + 3 * backups.stream().mapToLong(BackupSummary::size).max().orElse(0) / (1L << 30)) + "Gi";
    }

    /** Returns the chosen backup if the list lacks it. The form must not offer another one in its place. */
    public Optional<String> missingBackup() {
        return form.optionalField("backup")
                .filter(name ->
                        backups.stream().noneMatch(backup -> backup.name().equals(name)));
    }
}
