package dev.rekindle.recovery.source;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.common.keys.RecoveryFile;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.source.Caller;
import dev.rekindle.source.Increments;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.Stores;
import dev.rekindle.source.TypedPoint;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import picocli.CommandLine.Option;

/** The flags that select a snapshot, in both programs. */
public final class SnapshotChoice {
    @Option(
            names = "--file",
            paramLabel = "FILE",
            description =
                    "A snapshot of any tool, also compressed, or the db of a stopped member. An encrypted backup needs its manifest beside it.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = {"--from", "--latest"},
            paramLabel = "URL|DIR",
            description =
                    "A backup, or a directory for its newest one: s3://bucket/path/, gs://bucket/path/ or a local path. Also the https URL of a snapshot.")
    private Optional<String> from = Optional.empty();

    @Option(
            names = "--recovery-file",
            paramLabel = "FILE",
            description = "Take the location of the backups and their keys from this file.")
    private Optional<Path> recoveryFile = Optional.empty();

    @Option(
            names = "--decrypt-key",
            paramLabel = "FILE",
            description = "The private key for an encrypted backup. Can be repeated.")
    private List<Path> decryptKeys = List.of();

    @Option(
            names = "--verify-key",
            paramLabel = "FILE",
            description = "Trust only backups that are signed for this public key. Can be repeated.")
    private List<Path> verifyKeys = List.of();

    @Option(
            names = "--at",
            paramLabel = "TIME|end",
            description =
                    "The state at this time, such as 14:00 (in this machine's zone) or '5m ago', or at the end of the change log. If no log covers the time, the last full backup up to it.")
    private Optional<String> at = Optional.empty();

    @Option(names = "--at-revision", paramLabel = "N", description = "The state at this revision of the change log.")
    private Optional<Long> revision = Optional.empty();

    @Option(
            names = "--timeline",
            paramLabel = "NAME",
            description = "With --at-revision: the timeline, if several have that revision.")
    private Optional<String> timeline = Optional.empty();

    @Option(
            names = "--replay-increments",
            description = "Apply the delta snapshots (Incr-…) next to an etcd-druid full snapshot (Full-…).")
    private boolean replayIncrements;

    @Option(
            names = "--ignore-increments",
            description = "Use an etcd-druid full snapshot without its later delta snapshots.")
    private boolean ignoreIncrements;

    @Option(
            names = "--scratch-dir",
            paramLabel = "DIR",
            description =
                    "Room for a private, decoded copy of the snapshot, or two for a point in time (default: the temporary directory, or /var/tmp if that is in memory).")
    private Optional<Path> scratchDirectory = Optional.empty();

    /** Finds the snapshot, verifies all of it, and opens it. */
    public OpenedSnapshot open(Caller caller) throws IOException, CommandFailedException, InterruptedException {
        if (file.isPresent() && from.isPresent()) {
            throw ErrorReport.usage("--file and --from are mutually exclusive", "pass one of them")
                    .asException();
        }
        if (file.filter(path -> path.toString().matches("(?is)(s3|gs|https?|file):/.*"))
                .isPresent()) {
            throw ErrorReport.usage("--file takes a path", "pass a URL with --from")
                    .asException();
        }
        Optional<RecoveryFile> recovery =
                recoveryFile.isPresent() ? Optional.of(KeyFiles.readRecovery(recoveryFile.get())) : Optional.empty();
        String source = file.map(Path::toString)
                .or(() -> from)
                .or(() -> recovery.map(RecoveryFile::location))
                .orElse("");
        if (source.isBlank()) {
            throw ErrorReport.usage(
                            "no backup was named",
                            "pass --file backup.db, --from s3://bucket/path/ (or a directory, such as a node's "
                                    + ControlPlaneNames.DIRECTORY
                                    + ") or --recovery-file FILE; with the last two, --at TIME selects an earlier state than the newest backup")
                    .asException();
        }
        var opener = new SnapshotOpener(
                new KeyFiles(verifyKeys, decryptKeys, recovery),
                TypedPoint.parse(at, revision, timeline, caller).map(TypedPoint::toPoint),
                new Increments(ignoreIncrements, replayIncrements),
                ScratchSpace.of(scratchDirectory, caller),
                this::options,
                caller);
        try {
            return opener.open(source, file.isEmpty() && from.isEmpty());
        } catch (SnapshotCorruptException e) {
            throw ErrorReports.ofSnapshot(withoutQuery(source), e).asException();
        } catch (CheckFailedException e) {
            throw ErrorReport.of(ExitCode.SNAPSHOT, "BackupNotSound", String.valueOf(e.getMessage()))
                    .withNext("use another backup")
                    .asException();
        } catch (RestoreException e) {
            throw ErrorReports.of(e).asException();
        }
    }

    /** Returns the flags for what was found, which is a path or a URL without its query. */
    private String options(String found) {
        String query =
                from.map(url -> url.substring(withoutQuery(url).length())).orElse("");
        String shown = Stores.isHttp(found)
                ? query.replaceFirst(".+", "?QUERY")
                : query.replaceAll("([?&]proxy=)[^&]*(@|%40)", "$1http://USER:PASSWORD@");
        var flags = new StringJoiner(" ");
        flags.add(file.filter(Files::isRegularFile)
                .filter(path -> !Files.isSymbolicLink(path))
                .map(path -> flag("--file", path))
                .orElseGet(() -> flag("--from", found + shown)));
        recoveryFile.ifPresent(path -> flags.add(flag("--recovery-file", path)));
        decryptKeys.forEach(path -> flags.add(flag("--decrypt-key", path)));
        verifyKeys.forEach(path -> flags.add(flag("--verify-key", path)));
        scratchDirectory.ifPresent(path -> flags.add(flag("--scratch-dir", path)));
        return flags
                + (replayIncrements ? " --replay-increments" : "")
                + (ignoreIncrements ? " --ignore-increments" : "");
    }

    private static String withoutQuery(String source) {
        return source.contains("://") ? source.split("\\?", 2)[0] : source;
    }

    private static String flag(String name, Object value) {
        return name + " " + ShellWord.quote(value.toString());
    }
}
