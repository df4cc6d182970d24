package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.controller.status.ProblemException;

/** Keeps the control plane's backups out of every EtcdRestore: whoever can read one owns the cluster. */
public final class ControlPlaneRefusal {
    /** How to restore the control plane instead. */
    public static final String ADVICE =
            "as root on one control-plane node, run: rekindle node restore --latest (on an empty machine, add --recovery-file FILE); it prints the command for the other nodes";

    private ControlPlaneRefusal() {}

    static void check(EtcdBackup backup) throws ProblemException {
        if (backup.getSpec().source().controlPlane() != null) {
            throw of("EtcdBackup/" + backup.getMetadata().getName());
        }
    }

    /** Matches a node's copies at any depth, because another destination may have a shorter prefix in the same bucket. */
    static void check(String key) throws ProblemException {
        if (key.matches("(.*/)?" + ControlPlaneNames.COPY_PREFIX + "[^/]+/[^/]+\\.enc")) {
            throw of("object " + key);
        }
    }

    static ProblemException of(String backup) {
        return new ProblemException(
                Reason.BAD_REQUEST,
                backup
                        + " is a backup of the control plane, which no EtcdRestore may read. To restore the control plane, "
                        + ADVICE);
    }
}
