package dev.rekindle.console.restore;

import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.Problem;
import dev.rekindle.console.page.Visit;
import dev.rekindle.console.session.Permission;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A dry run with its plan and obstacles, or a restore with its progress and result.
 *
 * @param startable whether the dry run has passed recently, and the user may start the restore
 * @param repeatable whether the user may run the dry run again
 * @param changes those that apply now and that the user may make
 */
public record RestorePage(
        RestoreState restore,
        boolean startable,
        boolean repeatable,
        List<RestoreChange> changes,
        Optional<Problem> problem) {

    public static Response show(Visit visit) {
        return show(visit, Optional.empty());
    }

    static Response show(Visit visit, Optional<Problem> problem) {
        var restore = new RestoreState(visit.readResource("etcdrestores"));
        boolean repeatable = DryRuns.isOwn(restore)
                && restore.hasEnded()
                && visit.may(Permission.of(
                        "create", "etcdrestores", restore.resource().namespace(), ""))
                && RestoreForm.mayRestoreInto(visit, restore.target());
        var page = new RestorePage(
                restore,
                repeatable && restore.succeeded() && DryRuns.isRecent(restore),
                repeatable,
                Stream.of(RestoreChange.values())
                        .filter(change -> change.appliesTo(restore) && change.isAllowed(visit, restore))
                        .toList(),
                problem);
        return visit.render(
                restore.isDryRun() ? "dryRun" : "restore", page, Duration.ofSeconds(restore.hasEnded() ? 10 : 1));
    }

    public boolean isOutdated() {
        return restore.succeeded() && !DryRuns.isRecent(restore);
    }
}
