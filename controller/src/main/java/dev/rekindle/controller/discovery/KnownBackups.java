package dev.rekindle.controller.discovery;

import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.controller.backup.DiscoveryLabels;
import dev.rekindle.objectstore.ObjectKey;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Indexes existing EtcdBackups by their keys in one destination and by writer UID. Build it after listing the store:
 * every listed object had an EtcdBackup when it was written, so one without has lost it.
 */
final class KnownBackups {
    private final String destination;
    private final Set<String> keys = new HashSet<>();
    private final Set<Writer> writers = new HashSet<>();
    private final Map<ObjectKey, EtcdBackup> awaitingStatus = new LinkedHashMap<>();

    private record Writer(String namespace, String uid) {}

    private KnownBackups(String destination) {
        this.destination = destination;
    }

    static KnownBackups of(String destination, Stream<EtcdBackup> all) {
        var known = new KnownBackups(destination);
        all.forEach(known::add);
        return known;
    }

    private void add(EtcdBackup backup) {
        if (DiscoveryLabels.awaitsStatus(backup)) {
            // The controller died before it wrote the status, so the object must be read again.
            DiscoveryLabels.key(backup, destination).ifPresent(key -> awaitingStatus.put(key, backup));
            return;
        }
        if (!DiscoveryLabels.hasFailedVerification(backup)) {
            writers.add(new Writer(backup.getMetadata().getNamespace(), DiscoveryLabels.writer(backup)));
        }
        Optional.ofNullable(backup.getStatus()).stream()
                .flatMap(status -> status.copies().stream())
                .filter(copy -> destination.equals(copy.destination()))
                .flatMap(copy -> Optional.ofNullable(copy.object()).stream())
                .forEach(object -> keys.add(object.key()));
        if (destination.equals(backup.getSpec().destination().name())) {
            Optional.ofNullable(backup.getStatus())
                    .map(EtcdBackupStatus::object)
                    .ifPresent(object -> keys.add(object.key()));
            Optional.ofNullable(backup.getStatus()).stream()
                    .flatMap(status -> status.attempts().stream())
                    .map(BackupAttempt::key)
                    .filter(Objects::nonNull)
                    .forEach(keys::add);
        }
    }

    /** Returns whether an EtcdBackup wrote to this key or was discovered at it. */
    boolean hasKey(String key) {
        return keys.contains(key);
    }

    /** Returns this destination's discovered backups that have no status yet. */
    Map<ObjectKey, EtcdBackup> awaitingStatus() {
        return Collections.unmodifiableMap(awaitingStatus);
    }

    /**
     * Returns whether the namespace has the EtcdBackup with this UID, or a discovered one for it that has not failed
     * verification.
     */
    boolean hasWriter(String namespace, String uid) {
        return writers.contains(new Writer(namespace, uid));
    }
}
