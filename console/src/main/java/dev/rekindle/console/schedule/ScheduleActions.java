package dev.rekindle.console.schedule;

import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.console.activity.Action;
import dev.rekindle.console.activity.Journal;
import dev.rekindle.console.backup.BackupDefaults;
import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.Confirmation;
import dev.rekindle.console.page.Display;
import dev.rekindle.console.page.EtcdId;
import dev.rekindle.console.page.Problem;
import dev.rekindle.console.page.Visit;
import dev.rekindle.console.session.Permission;
import dev.rekindle.kubectl.operation.Deletion;
import dev.rekindle.kubectl.operation.NamespaceEnabling;
import dev.rekindle.kubectl.view.Resource;
import java.util.List;
import java.util.Optional;

/** Creates, suspends and deletes schedules. */
public record ScheduleActions(Journal journal) {

    public Response create(Visit visit) {
        return Problem.handling(
                visit,
                () -> {
                    EtcdId etcd = EtcdId.inPath(visit);
                    ScheduleDraft draft = ScheduleDraft.parse(visit.request(), etcd);
                    NamespaceEnabling.checkEnabled(visit.namespace());
                    journal.create(visit, draft.resource(visit.request(), BackupDefaults.readNow(visit, etcd)));
                    return Response.redirect(etcd.path());
                },
                problem -> ScheduleForm.show(visit, Optional.of(problem)));
    }

    public Response setSuspended(Visit visit, boolean suspend) {
        Resource schedule = visit.readResourceNow("etcdbackupschedules");
        journal.change(visit, typed(visit, schedule), suspend ? Action.SUSPEND : Action.RESUME, "suspend", suspend);
        return Response.redirect(etcdPage(schedule));
    }

    public static Response confirmDeletion(Visit visit) {
        Resource schedule = visit.readResource("etcdbackupschedules");
        return new Confirmation(
                        "Delete schedule " + schedule.name() + "?",
                        List.of(Display.sentence(deletion(visit, schedule).consequence())),
                        List.of(),
                        "",
                        "Delete schedule",
                        visit.may(
                                Permission.of("delete", "etcdbackupschedules", schedule.namespace(), schedule.name())),
                        schedule.text("/metadata/uid"),
                        etcdPage(schedule),
                        Optional.empty())
                .render(visit);
    }

    public Response delete(Visit visit) {
        Resource schedule = visit.readResourceNow("etcdbackupschedules");
        journal.delete(visit, schedule, deletion(visit, schedule));
        return Response.redirect(etcdPage(schedule));
    }

    private static Deletion deletion(Visit visit, Resource schedule) {
        return new Deletion(typed(visit, schedule), DeletionPolicy.RETAIN);
    }

    private static EtcdBackupSchedule typed(Visit visit, Resource schedule) {
        return visit.cluster().convert(schedule.json(), EtcdBackupSchedule.class);
    }

    private static String etcdPage(Resource schedule) {
        return EtcdId.of(schedule.namespace(), schedule.etcd("/spec/template/source"))
                .path();
    }
}
