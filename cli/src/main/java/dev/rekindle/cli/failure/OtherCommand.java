package dev.rekindle.cli.failure;

import dev.rekindle.cli.console.PathConverter;
import dev.rekindle.localize.failure.ExitCode;
import dev.rekindle.objectstore.url.StoreUrl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Names the command that takes what was given to another one: files, directories and stores have commands of their own. */
public final class OtherCommand {
    private OtherCommand() {}

    /** For a store's URL where a file belongs. */
    static String forUrl(String command) {
        return switch (command) {
            case "rekindle snapshot save" -> "use rekindle backup --to URL to save to a store";
            case "rekindle snapshot verify" -> "use rekindle verify URL";
            case "rekindle snapshot restore" -> "use rekindle restore --from URL";
            default -> "copy it to a file first: rekindle copy URL file:///var/tmp/";
        };
    }

    /** For a file, a directory or a store's URL that stands without its option; empty if the argument is none of them, or the command takes none. */
    static Optional<String> forArgument(String command, String argument) {
        if (StoreUrl.isOne(argument)) {
            return switch (command) {
                case "rekindle restore" ->
                    Optional.of("use --from URL, or --latest URL for the newest backup in a directory");
                case "rekindle drill" -> Optional.of("use --from URL");
                default -> Optional.empty();
            };
        }
        Path path = new PathConverter().convert(argument);
        if (!Files.exists(path)) {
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

    /** For a text that is no store's URL where one belongs. */
    public static Complaint forPath(Path path) {
        if (Files.isRegularFile(path)) {
            return Complaint.usage(
                    "expected a store URL, not a file: " + path,
                    "for a file, use rekindle snapshot verify, status, ls or restore");
        }
        return Complaint.usage("expected a store URL, not a path: " + path, "use " + url(path));
    }

    /** For a directory where a snapshot is to be written. */
    public static void requireNoDirectory(Path file) throws CommandFailedException {
        if (Files.isDirectory(file)) {
            throw new Complaint(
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

    /** Of a directory of this machine. */
    public static StoreUrl url(Path directory) {
        return StoreUrl.of(directory.toAbsolutePath().normalize());
    }
}
