package dev.rekindle.source;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.history.History;
import dev.rekindle.repository.history.Observation;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.select.Candidate;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Gives each refusal its released reason and exit code, and its candidates as flags.
 *
 * @param command precedes the flags; may be empty
 */
record RefusalReport(Source source, RefusalException refusal, Selector selector, String command) {
    private static final Selector END = new Selector.At(new RestorePoint.AtEnd());

    ErrorReport create() throws IOException, CommandFailedException {
        return switch (refusal.kind()) {
            case NOT_FOUND -> missing("check the backup's name with rekindle list; a directory's URL ends in '/'");
            case NO_BACKUP, ONLY_SUSPECTS -> missing(choices());
            case NO_MANIFEST ->
                unverified(
                        "if another tool created it, pass --without-manifest, or restore it as a file with rekindle snapshot restore");
            case BAD_SIGNATURE ->
                unverified(
                        "check that --verify-key matches the key that signs your backups; rekindle list --verify-key shows the trusted ones");
            case INCOMPLETE -> unverified("restore from another backup: rekindle list shows which are complete");
            case TWO_ETCDS -> ambiguous(choices() + "; if both etcds run, use a separate directory for each cluster");
            case WENT_BACK, UNDONE -> ambiguous(choices());
            case NOT_RECORDED ->
                selector.equals(END) && refusal.candidates().isEmpty()
                        ? missing(choices()).during(source.place() + " contains no verified backup")
                        : report(ExitCode.USAGE, "LogNotRestorable", choices());
            case AFTER_THE_END ->
                report(ExitCode.USAGE, "LogNotRestorable", "pass --at end for all that is recorded, or " + choices());
            case SEVERAL_TIMELINES -> report(ExitCode.USAGE, "LogAmbiguous", choices());
            case DAMAGED -> report(ExitCode.SNAPSHOT, "LogDamaged", choices());
        };
    }

    private ErrorReport report(ExitCode code, String reason, String next) {
        return new ErrorReport(code, reason, String.valueOf(refusal.getMessage()), "", "", next);
    }

    private ErrorReport missing(String next) {
        return report(ExitCode.ENVIRONMENT, "SourceNotFound", next);
    }

    private ErrorReport unverified(String next) {
        return report(ExitCode.SNAPSHOT, "BackupNotVerified", next);
    }

    private ErrorReport ambiguous(String next) throws IOException, CommandFailedException {
        boolean newest = selector.equals(Selector.LATEST) || selector.equals(END);
        return report(ExitCode.USAGE, "BackupAmbiguous", next + (newest ? acceptance() : ""))
                .during((newest ? "the latest backup in " : "that time in ") + source.place() + " is ambiguous");
    }

    private String choices() throws CommandFailedException {
        var choices = new StringJoiner(" or ", command.isEmpty() ? "select instead with " : "run ", "")
                .setEmptyValue("run rekindle list with the same URL to see its contents");
        for (Candidate each : refusal.candidates()) {
            choices.add(command + source.flags(each) + " (revision " + each.revision() + " of cluster "
                    + each.source().clusterId() + ", " + each.time().truncatedTo(ChronoUnit.SECONDS) + ")");
        }
        return choices.toString();
    }

    /** Names a backup of the refused etcd, because the newest one in the directory may be of the other. */
    private String acceptance() throws IOException, CommandFailedException {
        Observation refused = refusal.candidates().getLast().source();
        History history = source.repository().history();
        Optional<CatalogueEntry> backup = source.repository().catalogue().entries().stream()
                .filter(entry -> entry.verified() && entry.directory().equals(refused.directory()))
                .filter(entry -> entry.observation()
                        .filter(seen -> seen.clusterId().equals(refused.clusterId())
                                && !seen.from().isAfter(refused.to()))
                        .filter(seen -> !history.isUndone(seen) || history.outlivesUndo(seen))
                        .isPresent())
                .findFirst();
        return backup.isEmpty()
                ? ""
                : "; if the last is the intended etcd, say so once: rekindle accept "
                        + source.argument(backup.get().key().value())
                        + (source.place().keys().recovery().isPresent() ? " --recovery-file FILE" : "")
                        + (backup.get().signature().isPresent() ? " --sign-key FILE" : "");
    }
}
