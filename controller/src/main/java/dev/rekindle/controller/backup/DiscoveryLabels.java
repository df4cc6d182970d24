package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.DiscoveredReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.objectstore.ObjectKey;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The labels and annotations of an EtcdBackup that discovery created for a stored object. Such a backup never runs,
 * even before it has a status. An admission policy lets only the controller set them.
 */
public final class DiscoveryLabels {
    /** Label: name of the destination. */
    public static final String LABEL = "rekindle.dev/discovered";

    /** Annotation: key of the object, relative to the destination's prefix. */
    public static final String KEY = "rekindle.dev/discovered-key";

    /**
     * Annotation: UID of the EtcdBackup that wrote the object. Until the status is written, it keeps the discovery of a
     * copy from creating a duplicate.
     */
    public static final String WRITER = "rekindle.dev/discovered-writer";

    /**
     * Annotation: {@code true} if the original backup named its etcd by URLs. The spec of a discovered backup does not
     * show that.
     */
    public static final String BY_URLS = "rekindle.dev/discovered-by-urls";

    /** Annotation, set by users: each new value requests one verification of the object. */
    public static final String VERIFY = "rekindle.dev/verify";

    /** Starts a discovery note about an object that the store did not return. */
    public static final String UNREAD_NOTE = "cannot read it from the store: ";

    private DiscoveryLabels() {}

    /** Returns whether discovery created the backup. Uses the status, which users cannot remove. */
    public static boolean isDiscovered(EtcdBackup backup) {
        return report(backup).isPresent();
    }

    /** Returns whether a discovered backup has failed verification. */
    public static boolean hasFailedVerification(EtcdBackup backup) {
        return isDiscovered(backup) && backup.getStatus().phase() == BackupPhase.FAILED;
    }

    /**
     * Accepts either the label or the annotation. Otherwise removing one would start a backup of whatever the manifest
     * names.
     */
    private static boolean hasLabelOrAnnotation(EtcdBackup backup) {
        return values(backup.getMetadata().getLabels()).containsKey(LABEL)
                || values(backup.getMetadata().getAnnotations()).containsKey(KEY);
    }

    private static Optional<DiscoveredReport> report(EtcdBackup backup) {
        return Optional.ofNullable(backup.getStatus()).map(EtcdBackupStatus::discovered);
    }

    /** Returns the key of the discovered object; empty if it is invalid or belongs to another destination. */
    public static Optional<ObjectKey> key(EtcdBackup backup, String destination) {
        return Optional.ofNullable(values(backup.getMetadata().getAnnotations()).get(KEY))
                .filter(_ -> destination.equals(
                        values(backup.getMetadata().getLabels()).get(LABEL)))
                .flatMap(DiscoveryLabels::parsed);
    }

    private static Optional<ObjectKey> parsed(String text) {
        try {
            return Optional.of(new ObjectKey(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether discovery created the backup but has not written its status. The next discovery run does that.
     */
    public static boolean awaitsStatus(EtcdBackup backup) {
        return hasLabelOrAnnotation(backup) && !isDiscovered(backup);
    }

    /**
     * Returns whether the backup awaits its status and represents an object of this writer UID. No deletion relies on
     * this; that requires a status.
     */
    public static boolean awaitsStatus(EtcdBackup backup, String writer) {
        return awaitsStatus(backup)
                && writer.equals(values(backup.getMetadata().getAnnotations()).get(WRITER));
    }

    /** Returns the pending verification request, if any. */
    public static Optional<String> verifyRequest(EtcdBackup backup) {
        Optional<String> answered = report(backup).map(DiscoveredReport::verifyAnswered);
        return Optional.ofNullable(values(backup.getMetadata().getAnnotations()).get(VERIFY))
                .map(StatusText::truncate)
                .filter(asked -> !answered.equals(Optional.of(asked)));
    }

    /** Returns the UID in the manifest: the backup's own or, if it was discovered, that of the original EtcdBackup. */
    public static String writer(EtcdBackup backup) {
        return report(backup)
                .map(DiscoveredReport::backupUid)
                .orElse(backup.getMetadata().getUid());
    }

    private static Map<String, String> values(@Nullable Map<String, String> values) {
        return values == null ? Map.of() : values;
    }
}
