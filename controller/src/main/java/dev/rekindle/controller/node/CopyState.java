package dev.rekindle.controller.node;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.schedule.CopyStanding;
import dev.rekindle.controller.backup.CopyReportBuilder;
import dev.rekindle.controller.backup.NodeBackupStatuses;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node knows about its copies in one destination. Backups and copies are identified by {@link #idOf}.
 *
 * @param stored the verified copies; empty until the bucket has been listed
 * @param failures why backups are not copied yet
 * @param logProblem why recorded changes are not copied
 */
record CopyState(
        String destination,
        Optional<Map<String, CatalogueEntry>> stored,
        Map<String, Failure> failures,
        Optional<ProblemException> logProblem) {
    /** The last of the failed attempts to copy one backup. */
    record Failure(ProblemException problem, int attempts, boolean isFinal) {}

    static CopyState unknown(String destination) {
        return new CopyState(destination, Optional.empty(), Map.of(), Optional.empty());
    }

    /** Returns the name of the manifest, which a backup and its copy share. */
    static String idOf(CatalogueEntry entry) {
        return entry.manifest().orElseThrow().key().name();
    }

    /** Reports the copy of a backup. Until the bucket has been listed, a copy that was reported before still counts. */
    Optional<CopyReport> report(CatalogueEntry backup, List<CopyReport> before) {
        Optional<CopyReport> copy = stored.isEmpty()
                ? before.stream()
                        .filter(report -> report.destination().equals(destination) && report.object() != null)
                        .findFirst()
                : Optional.ofNullable(stored.get().get(idOf(backup))).map(this::completed);
        return copy.or(() -> Optional.ofNullable(failures.get(idOf(backup))).map(this::failed));
    }

    private CopyReport completed(CatalogueEntry copy) {
        return CopyReportBuilder.builder()
                .destination(destination)
                .phase(BackupPhase.COMPLETED)
                .attempts(1)
                .endTime(copy.manifest().orElseThrow().lastModified().truncatedTo(ChronoUnit.SECONDS))
                .object(NodeBackupStatuses.stored(destination, copy))
                .build();
    }

    private CopyReport failed(Failure failure) {
        return CopyReportBuilder.builder()
                .destination(destination)
                .phase(failure.isFinal() ? BackupPhase.FAILED : BackupPhase.RETRYING)
                .attempts(failure.attempts())
                .reason(failure.problem().reason().toString())
                .message(StatusText.truncate(failure.problem().userMessage()))
                .build();
    }

    /** Sums up the copies, including those of backups that the node no longer has. */
    CopyStanding standing(List<CatalogueEntry> newestFirst, List<CopyStanding> before) {
        Optional<Instant> lastCopied = stored.isEmpty()
                ? before.stream()
                        .filter(standing -> standing.destination().equals(destination))
                        .findFirst()
                        .map(CopyStanding::lastCopied)
                : stored.get().values().stream().map(NodeDisk::finished).max(Comparator.naturalOrder());
        Optional<ProblemException> missing = newestFirst.stream()
                .takeWhile(backup -> !stored.orElse(Map.of()).containsKey(idOf(backup)))
                .flatMap(backup -> Stream.ofNullable(failures.get(idOf(backup))))
                .map(Failure::problem)
                .findFirst()
                .or(() -> logProblem);
        return new CopyStanding(
                destination,
                lastCopied.orElse(null),
                missing.map(problem -> StatusText.truncate(problem.reason() + ": " + problem.userMessage()))
                        .orElse(null));
    }
}
