package dev.rekindle.drill;

import dev.rekindle.drill.check.DrillStep;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** Steps that back up, destroy and restore an already restored etcd. */
final class SecondRestoreSteps {
    private SecondRestoreSteps() {}

    /**
     * Returns the steps.
     *
     * @param etcd a running etcd that was restored with a revision bump
     * @param backUp takes the second backup
     * @param backup looks up the second backup for a restore
     * @param snapshot the second backup as a file
     */
    static List<DrillStep> steps(
            DrillCluster etcd, DrillStep.Action backUp, Callable<RestoreInput> backup, Path snapshot) {
        return List.of(
                new DrillStep("more keys are written to the restored etcd", etcd::write),
                new DrillStep("it is backed up; the manifest counts the keys that etcd serves", backUp),
                new DrillStep("etcd is killed again and its data directory is deleted", etcd::destroy),
                new DrillStep("the backup of the restored etcd is restored", () -> etcd.restore(backup.call())),
                new DrillStep("etcd boots from it again", etcd::reboot),
                new DrillStep("it accepts writes again", etcd::verifyWrites),
                new DrillStep("every key is equal again: value, revisions, version and lease", etcd::verifyKeys),
                new DrillStep("HashKV is equal again", () -> etcd.verifyHashKv(snapshot)));
    }
}
