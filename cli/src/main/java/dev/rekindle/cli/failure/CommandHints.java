package dev.rekindle.cli.failure;

import dev.rekindle.cli.terminal.PathConverter;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Suggests the right command when a file, directory or store URL is passed to the wrong one. */
public final class CommandHints {
    private CommandHints() {}

    /** Returns a hint for a store URL passed instead of a file. */
    static String forUrl(String command) {
        return switch (command) {
            case "rekindle snapshot save" -> "use rekindle backup --to URL to save to a store";
            case "rekindle snapshot verify" -> "use rekindle verify URL";
            case "rekindle snapshot restore" -> "use rekindle restore --from URL";
            default -> "copy it to a file first: rekindle copy URL file:///var/tmp/";
        };
    }

    /** Returns a hint for a file, directory or store URL passed without its option, if there is one. */
    static Optional<String> forArgument(String command, String argument) {
        if (StoreUrl.isStoreUrl(argument)) {
            return switch (command) {
                case "rekindle restore" ->
                    Optional.of("use --from URL, or --latest URL for the newest backup in a directory");
                case "rekindle drill" -> Optional.of("use --from URL");
                default -> Optional.empty();
            };
        }
        Path path = new PathConverter().convert(argument);
        if (Files.notExists(path)) {
            return Optional.empty();
        }
        return switch (command) {
            case "rekindle restore" ->
                Optional.of(
                        Files.isDirectory(path)
                                ? "use --latest " + url(path)
                                : "use rekindle snapshot restore for a file, with the same flags");
            case "rekindle drill" -> Optional.of("use --from " + path);
            default -> Optional.empty();
        };
    }

    /** Reports a path passed instead of a store URL. */
    public static ErrorReport forPath(Path path) {
        if (path.toString().equals("-") || path.toString().matches("/dev/(std|fd/).*")) {
            return ErrorReport.usage(
                    "expected a store URL, not a pipe: " + path,
                    "for a pipe, use rekindle snapshot save, restore, verify or status");
        }
        if (Files.isRegularFile(path)) {
            return ErrorReport.usage(
                    "expected a store URL, not a file: " + path,
                    "for a file, use rekindle snapshot verify, status, ls or restore");
        }
        return ErrorReport.usage("expected a store URL, not a path: " + path, "use " + url(path));
    }

    /** Rejects a directory as the file to save to. */
    public static void requireNoDirectory(Path file) throws CommandFailedException {
        if (Files.isDirectory(file)) {
            throw new ErrorReport(
                            ExitCode.TARGET,
                            "StoreAlreadyExists",
                            file + " is a directory",
                            "",
                            "",
                            "specify a file, such as " + file.resolve("etcd.db") + ", or use rekindle backup --to "
                                    + url(file) + " for generated names")
                    .asException();
        }
    }

    /** Returns the store URL of a local directory. */
    public static StoreUrl url(Path directory) {
        return StoreUrl.of(directory.toAbsolutePath().normalize());
    }
}
