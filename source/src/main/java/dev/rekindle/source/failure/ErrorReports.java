package dev.rekindle.source.failure;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.localize.failure.Failure;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.BackupException;
import dev.rekindle.repository.copy.CopyException;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.manifest.ManifestException;
import dev.rekindle.snapshot.RevisionUnavailableException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Translates exceptions to error reports. */
public final class ErrorReports {
    private static final ErrorReport INTERRUPTED =
            new ErrorReport(ExitCode.ENVIRONMENT, Reason.INTERRUPTED.toString(), "interrupted", "", "", "");

    private ErrorReports() {}

    /** Translates any exception from a command. */
    public static ErrorReport of(Throwable thrown) {
        return switch (thrown) {
            case CommandFailedException e -> e.error();
            case IOException e when e.getCause() instanceof CommandFailedException carried -> carried.error();
            case SnapshotCorruptException e -> ofSnapshot("snapshot", e);
            case EtcdException e when e.kind() == EtcdException.Kind.CANCELLED -> INTERRUPTED;
            case BackupException e when e.reason() == BackupException.Reason.CANCELLED -> INTERRUPTED;
            case ObjectStoreException e when e.kind() == ObjectStoreException.Kind.INTERRUPTED -> INTERRUPTED;
            case ClosedByInterruptException _, InterruptedIOException _, InterruptedException _ -> INTERRUPTED;
            case BackupException e -> ofBackup(e);
            case CopyException e ->
                ErrorReport.of(
                        e.reason() == CopyException.Reason.RENAMED ? ExitCode.USAGE : ExitCode.SNAPSHOT,
                        "Copy" + camelCase(e.reason()),
                        text(e));
            case LogException e ->
                ErrorReport.of(
                        switch (e.reason()) {
                            case NOT_RESTORABLE, AMBIGUOUS, LATER_FORMAT -> ExitCode.USAGE;
                            case DAMAGED, MISMATCH -> ExitCode.SNAPSHOT;
                        },
                        "Log" + camelCase(e.reason()),
                        text(e));
            case EncodingException e -> ofEncoding(e);
            case ManifestException e -> ErrorReport.of(ExitCode.USAGE, "BadManifest", text(e));
            case RevisionUnavailableException e ->
                ErrorReport.of(ExitCode.USAGE, "Revision" + camelCase(e.reason()), text(e));
            case OutOfMemoryError _ ->
                new ErrorReport(
                        ExitCode.ENVIRONMENT,
                        "OutOfMemory",
                        "the result does not fit into memory",
                        "",
                        "",
                        "select fewer keys with a prefix, or increase the heap, for example with JAVA_TOOL_OPTIONS=-Xmx4g");
            case EtcdException e -> ofEtcd(e);
            case ObjectStoreException e -> ofStore(e);
            case NoSuchFileException e ->
                new ErrorReport(
                        ExitCode.ENVIRONMENT,
                        Reason.SOURCE_NOT_FOUND.toString(),
                        e.getFile() + ": no such file",
                        "",
                        "",
                        "check the path");
            default -> ofFailure(Failure.of(thrown));
        };
    }

    /** Reports an invalid snapshot that was read from {@code subject}. */
    public static ErrorReport ofSnapshot(String subject, SnapshotCorruptException e) {
        return new ErrorReport(
                ExitCode.SNAPSHOT,
                Reason.SNAPSHOT_CORRUPT.toString(),
                subject + ": " + e.what(),
                e.expected(),
                e.found(),
                e.kind().advice());
    }

    /** Reports a file that could not be read. */
    public static ErrorReport ofFile(String subject, IOException e) {
        return switch (e) {
            case SnapshotCorruptException corrupt -> ofSnapshot(subject, corrupt);
            case AccessDeniedException _ ->
                new ErrorReport(
                        ExitCode.ENVIRONMENT,
                        Reason.PERMISSION_DENIED.toString(),
                        subject + ": permission denied",
                        "",
                        "",
                        "run as a user who can read it");
            case NoSuchFileException _ -> of(e);
            case FileSystemException _ -> ofFailure(Failure.of(e));
            default -> {
                ErrorReport bare = ofFailure(Failure.of(e));
                yield new ErrorReport(
                        bare.exitCode(), bare.reason(), subject + ": " + bare.message(), "", "", bare.next());
            }
        };
    }

    private static ErrorReport ofFailure(Failure failure) {
        return ErrorReport.of(
                failure.exitCode(),
                failure.reason().toString(),
                failure.message(),
                failure.expected(),
                failure.found());
    }

    private static ErrorReport ofBackup(BackupException e) {
        ExitCode code = switch (e.reason()) {
            case NO_MEMBER, STALE, STORE_DIFFERS, CANCELLED -> ExitCode.ENVIRONMENT;
            case SOURCE_INCONSISTENT, MEMBERS_DIFFER, CORRUPT_ALARM -> ExitCode.SNAPSHOT;
        };
        // Do not split at semicolons: the message may have one clause per member.
        return new ErrorReport(code, "Backup" + camelCase(e.reason()), text(e), "", "", "");
    }

    private static ErrorReport ofEtcd(EtcdException e) {
        String reason = "Etcd" + camelCase(e.kind());
        return e.survivor()
                .map(survivor -> new ErrorReport(
                        ExitCode.ENVIRONMENT,
                        reason,
                        text(e),
                        "",
                        "",
                        "recover the members, or save the newest remaining data: rekindle snapshot save --endpoints "
                                + survivor + " --without-quorum survivor.db"))
                .orElseGet(() -> ErrorReport.of(ExitCode.ENVIRONMENT, reason, text(e)));
    }

    private static ErrorReport ofStore(ObjectStoreException e) {
        ExitCode code = e.kind() == ObjectStoreException.Kind.ALREADY_EXISTS ? ExitCode.TARGET : ExitCode.ENVIRONMENT;
        return ErrorReport.of(code, "Store" + camelCase(e.kind()), text(e));
    }

    /** Treats a missing or wrong key as a usage error, and other failures as an invalid backup. */
    private static ErrorReport ofEncoding(EncodingException e) {
        ExitCode code = switch (e.reason()) {
            case KEY_MISSING, NOT_A_RECIPIENT, BAD_KEY_FILE -> ExitCode.USAGE;
            case KEY_DAMAGED, MEANING_DIFFERS, OBJECT_DAMAGED -> ExitCode.SNAPSHOT;
        };
        ErrorReport error = ErrorReport.of(code, "Encoding" + camelCase(e.reason()), text(e));
        return switch (e.reason()) {
            case KEY_MISSING, NOT_A_RECIPIENT ->
                error.withNext("pass one of the private keys with --decrypt-key (the escrow key also works)");
            case KEY_DAMAGED, MEANING_DIFFERS, OBJECT_DAMAGED, BAD_KEY_FILE -> error;
        };
    }

    /** Converts {@code NO_LEADER} to {@code NoLeader}. */
    public static String camelCase(Enum<?> kind) {
        return Arrays.stream(kind.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    private static String text(Throwable e) {
        return String.valueOf(e.getMessage());
    }
}
