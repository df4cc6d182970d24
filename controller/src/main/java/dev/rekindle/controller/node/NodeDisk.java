package dev.rekindle.controller.node;

import dev.rekindle.api.Reason;
import dev.rekindle.api.schema.Formats;
import dev.rekindle.backup.keep.AgentFiles;
import dev.rekindle.backup.keep.KeepReport;
import dev.rekindle.backup.keep.KeptDrills;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.manifest.Manifest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a node's backup directory has.
 *
 * @param backups the complete ones, newest first
 */
record NodeDisk(String node, List<CatalogueEntry> backups, KeepReport report, KeptDrills drills, long freeBytes) {
    private static final int MAX_NAME_LENGTH = 63;
    private static final int HASH_LENGTH = 10;

    static NodeDisk read(AgentSettings settings, ObjectStore store) throws IOException {
        // In this order, the backup of each answer is in the list.
        KeepReport report = new AgentFiles(settings.directory()).report();
        return new NodeDisk(
                settings.node(),
                backups(store),
                report,
                new AgentFiles(settings.directory()).drills(),
                settings.directory().toFile().getUsableSpace());
    }

    static List<CatalogueEntry> backups(ObjectStore store) throws IOException {
        return new CatalogueReader(store, Optional.empty())
                .read(ObjectPrefix.ROOT).entries().stream()
                        .filter(entry -> entry.restorable() && !entry.isInexact())
                        .filter(entry -> entry.directory().isEmpty())
                        .toList();
    }

    static Manifest manifest(CatalogueEntry entry) {
        return entry.state().readManifest().orElseThrow();
    }

    static Instant finished(CatalogueEntry entry) {
        return manifest(entry).time().finished().truncatedTo(ChronoUnit.SECONDS);
    }

    /** Returns the name of the EtcdBackup that shows a file, such as {@code m1-backup-20261127t031600z}. */
    String nameOf(CatalogueEntry entry) {
        return resourceName(node + "-" + entry.key().name().replaceFirst("\\.db$", ""));
    }

    String nameOf(KeepReport.FailedRun run) {
        return resourceName(node + "-failed-"
                + run.due().truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", ""));
    }

    /** Keeps the end of a name that is too long or has other characters, and tells such names apart by a hash. */
    static String resourceName(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (lower.length() <= MAX_NAME_LENGTH && lower.matches(Formats.DNS_NAME)) {
            return lower;
        }
        String end = lower.substring(Math.max(0, lower.length() - MAX_NAME_LENGTH + HASH_LENGTH + 1));
        String hash = Sha256.hexOf(text.getBytes(StandardCharsets.UTF_8)).substring(0, HASH_LENGTH);
        return (end + "-" + hash).replaceAll("[^a-z0-9]+", "-").replaceFirst("^-", "");
    }

    /** Translates the command line's reason into the API's. */
    static ProblemException problem(KeepReport.FailedRun run) {
        Reason reason = switch (run.reason()) {
            case "NoRoom", "StoreNoSpace" -> Reason.STORE_FULL;
            case "EtcdNoLeader" -> Reason.NO_LEADER;
            case "EtcdTls" -> Reason.SOURCE_TLS_FAILED;
            case "EtcdUnauthenticated", "EtcdDenied" -> Reason.SOURCE_NOT_PERMITTED;
            case "EtcdStalled" -> Reason.STREAM_STALLED;
            case "EtcdCorrupt", "BackupCorruptAlarm" -> Reason.SOURCE_CORRUPT;
            case "EtcdLearner", "BackupNoMember", "BackupStale" -> Reason.NO_READY_MEMBER;
            case "BackupMembersDiffer" -> Reason.SOURCE_HASH_MISMATCH;
            case "BackupSourceInconsistent" -> Reason.SNAPSHOT_CORRUPT;
            default ->
                Reason.of(run.reason())
                        .orElse(run.reason().startsWith("Etcd") ? Reason.SOURCE_UNREACHABLE : Reason.DISK_FAILED);
        };
        return new ProblemException(reason, run.message());
    }
}
