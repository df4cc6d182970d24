package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.DiscoveredReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.controller.status.Sentences;
import dev.rekindle.objectstore.ObjectKey;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What an EtcdBackup bears that was made for what lay in a store. Until its status stands it is nobody's to run: what it asks for was done before it
 * existed. A policy lets nobody but the controller set these marks.
 */
public final class Discovered {
    /** Label: name of the destination. */
    public static final String LABEL = "rekindle.dev/discovered";

    /** Annotation: key of the object, relative to the destination's prefix. */
    public static final String KEY = "rekindle.dev/discovered-key";

    /** Annotation: uid of the EtcdBackup that wrote the object. Tells while there is no status that it is made already, also to who has found a copy of the object. */
    public static final String WRITER = "rekindle.dev/discovered-writer";

    /** Annotation: {@code true} if the backup named its etcd by URLs. The spec of a discovered backup does not say that. */
    public static final String BY_URLS = "rekindle.dev/discovered-by-urls";

    /** Annotation, set by anybody who may: each new value asks once that the object is read and proved. */
    public static final String VERIFY = "rekindle.dev/verify";

    private Discovered() {}

    /** Whether discovery has made it and said what it found. Goes by the status, which nobody can take away. */
    public static boolean is(EtcdBackup backup) {
        return report(backup).isPresent();
    }

    /** Whether it was read here since, and is not what was found. */
    public static boolean isRefuted(EtcdBackup backup) {
        return is(backup) && backup.getStatus().phase() == BackupPhase.FAILED;
    }

    /** One mark is enough: with neither it would be one to take, from what a manifest names. */
    private static boolean isMarked(EtcdBackup backup) {
        return values(backup.getMetadata().getLabels()).containsKey(LABEL)
                || values(backup.getMetadata().getAnnotations()).containsKey(KEY);
    }

    private static Optional<DiscoveredReport> report(EtcdBackup backup) {
        return Optional.ofNullable(backup.getStatus()).map(EtcdBackupStatus::discovered);
    }

    /** The key of the object that it was made for; empty where that is of another destination, or what stands there is no key. */
    public static Optional<ObjectKey> key(EtcdBackup backup, String destination) {
        return Optional.ofNullable(values(backup.getMetadata().getAnnotations()).get(KEY))
                .filter(_ -> destination.equals(
                        values(backup.getMetadata().getLabels()).get(LABEL)))
                .flatMap(Discovered::parsed);
    }

    private static Optional<ObjectKey> parsed(String text) {
        try {
            return Optional.of(new ObjectKey(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether its creator was ended before it could say what it found; discovery itself makes up for that. */
    public static boolean awaitsStatus(EtcdBackup backup) {
        return isMarked(backup) && !is(backup);
    }

    /** Whether it is such a one, made for what the EtcdBackup of this uid wrote. Nothing is deleted by this word: that takes a status. */
    public static boolean awaitsStatus(EtcdBackup backup, String writer) {
        return awaitsStatus(backup)
                && writer.equals(values(backup.getMetadata().getAnnotations()).get(WRITER));
    }

    /** The value that asks for a verification; empty where none does, or it was answered. */
    public static Optional<String> verifyRequest(EtcdBackup backup) {
        Optional<String> answered = report(backup).map(DiscoveredReport::verifyAnswered);
        return Optional.ofNullable(values(backup.getMetadata().getAnnotations()).get(VERIFY))
                .map(Sentences::fitted)
                .filter(asked -> !answered.equals(Optional.of(asked)));
    }

    /** Uid of the EtcdBackup that wrote the object, which its manifest bears: its own, or that of the one before the loss. */
    public static String writer(EtcdBackup backup) {
        return report(backup)
                .map(DiscoveredReport::backupUid)
                .orElse(backup.getMetadata().getUid());
    }

    private static Map<String, String> values(@Nullable Map<String, String> values) {
        return values == null ? Map.of() : values;
    }
}
