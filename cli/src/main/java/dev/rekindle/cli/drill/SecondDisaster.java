package dev.rekindle.cli.drill;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** Steps that back up, destroy and restore an already restored etcd. */
final class SecondDisaster {
    private SecondDisaster() {}

    /**
     * Returns the steps.
     *
     * @param etcd a running etcd that was restored with a revision bump
     * @param backUp takes the second backup
     * @param backup looks up the second backup for a restore
     * @param snapshot the second backup as a file
     */
    static List<Scene> scenes(Protagonist etcd, Scene.Action backUp, Callable<Restorable> backup, Path snapshot) {
        return List.of(
                new Scene("more keys are written to the restored etcd", etcd::write),
                new Scene("it is backed up; the manifest counts the keys that etcd serves", backUp),
                new Scene("etcd is killed again and its data directory is deleted", etcd::lose),
                new Scene("the backup of the restored etcd is restored", () -> etcd.restore(backup.call())),
                new Scene("etcd boots from it again", etcd::reboot),
                new Scene("it accepts writes again", etcd::takesWrites),
                new Scene("every key is equal again: value, revisions, version and lease", etcd::everyKey),
                new Scene("HashKV is equal again", () -> etcd.hashKv(snapshot)));
    }
}
