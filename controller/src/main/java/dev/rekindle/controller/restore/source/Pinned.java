package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.HashCheck;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectVersion;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The choices recorded in a restore's status. Every member must get the same values, whenever it starts.
 *
 * @param bump the amount added to the revision
 * @param withoutHash whether the trailing SHA-256 may be missing
 */
record Pinned(
        StoredObjectReport object,
        ObjectVersion version,
        SnapshotReport snapshot,
        String token,
        long bump,
        ExistingData existingData,
        boolean withoutHash) {

    static Pinned of(EtcdRestore restore) throws ProblemException {
        EtcdRestoreStatus status = present(restore.getStatus(), "status");
        StoredObjectReport object = present(status.object(), "status.object");
        return new Pinned(
                object,
                new ObjectVersion(present(object.version(), "status.object.version")),
                present(status.snapshot(), "status.snapshot"),
                present(status.token(), "status.token"),
                present(
                        present(status.aftermath(), "status.aftermath").revisionBump(),
                        "status.aftermath.revisionBump"),
                restore.getSpec().existingData(),
                Optional.ofNullable(restore.getSpec().source().object())
                        .filter(named -> named.hashCheck() == HashCheck.SKIP)
                        .isPresent());
    }

    private static <T> T present(@Nullable T value, String field) throws ProblemException {
        if (value == null) {
            throw new ProblemException(
                    Reason.INTERNAL,
                    field + " is missing, so it is unknown what to restore; create another EtcdRestore");
        }
        return value;
    }
}
