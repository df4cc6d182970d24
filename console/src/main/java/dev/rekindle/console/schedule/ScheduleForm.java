package dev.rekindle.console.schedule;

import dev.rekindle.console.backup.BackupDefaults;
import dev.rekindle.console.backup.BackupHistory;
import dev.rekindle.console.http.Request;
import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.EtcdId;
import dev.rekindle.console.page.Problem;
import dev.rekindle.console.page.Visit;
import dev.rekindle.console.session.Permission;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.view.BackupSummary;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.util.Optional;

/**
 * The form for a new schedule, and the preview of what it describes.
 *
 * @param advice why a part of the preview is missing
 * @param problem why the schedule was not created
 */
public record ScheduleForm(
        BackupDefaults defaults,
        Request form,
        Optional<ScheduleDraft> draft,
        long backupSize,
        Optional<String> yaml,
        Optional<Problem> advice,
        boolean allowed,
        Optional<Problem> problem) {

    public static Response show(Visit visit) {
        return show(visit, Optional.empty());
    }

    static Response show(Visit visit, Optional<Problem> problem) {
        EtcdId etcd = EtcdId.inPath(visit);
        if (etcd.isControlPlane()) {
            throw PluginException.usage(
                    "the control plane has one schedule, which the plugin edits",
                    "kubectl rekindle schedule control-plane --help");
        }
        BackupDefaults defaults = BackupDefaults.read(visit, etcd);
        long size = BackupHistory.readOptional(visit, etcd).stream()
                .filter(BackupSummary::verified)
                .mapToLong(BackupSummary::size)
                .findFirst()
                .orElse(0);
        Optional<ScheduleDraft> draft = Optional.empty();
        Optional<String> yaml = Optional.empty();
        Optional<Problem> advice = Optional.empty();
        try {
            draft = Optional.of(ScheduleDraft.parse(visit.request(), etcd));
            yaml = Optional.of(new KubernetesSerialization()
                    .asYaml(draft.get().resource(visit.request(), defaults))
                    .replaceFirst("^---\n", ""));
        } catch (PluginException e) {
            advice = Optional.of(Problem.of(e));
        }
        return visit.render(
                "scheduleForm",
                new ScheduleForm(defaults, visit.request(), draft, size, yaml, advice, isAllowed(visit, etcd), problem),
                Duration.ZERO);
    }

    public static boolean isAllowed(Visit visit, EtcdId etcd) {
        return etcd.workload().isPresent()
                && visit.may(Permission.of("create", "etcdbackupschedules", etcd.namespace(), ""))
                && visit.may(etcd.permission("backup"));
    }
}
