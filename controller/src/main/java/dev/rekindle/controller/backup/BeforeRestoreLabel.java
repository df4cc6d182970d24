package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.EtcdBackup;

/** Marks the EtcdBackup of the data that a restore replaces. That data may be damaged, so it is restored only by the backup's name. */
public final class BeforeRestoreLabel {
    /** The label's key. Its value is the name of the EtcdRestore. */
    public static final String KEY = "rekindle.dev/before-restore";

    private BeforeRestoreLabel() {}

    /** Returns whether a backup has the label. */
    public static boolean isOn(EtcdBackup backup) {
        return backup.getMetadata().getLabels() != null
                && backup.getMetadata().getLabels().containsKey(KEY);
    }
}
