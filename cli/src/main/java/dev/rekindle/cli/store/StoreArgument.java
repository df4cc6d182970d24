package dev.rekindle.cli.store;

import dev.rekindle.cli.failure.CommandHints;
import dev.rekindle.cli.terminal.PathConverter;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.recovery.failure.CommandFailedException;
import dev.rekindle.recovery.failure.ErrorReport;
import dev.rekindle.recovery.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Parses and opens store URLs from the command line. */
public final class StoreArgument {
    private static final String FORMS = "use s3://bucket/path/, gs://bucket/path/ or file:///path/";

    private StoreArgument() {}

    /** Parses a store URL. An invalid one is a usage error. A symbolic link to a file stands for that file. */
    public static StoreUrl parse(String text) throws CommandFailedException {
        if (!text.isBlank() && !text.contains(":")) {
            throw CommandHints.forPath(new PathConverter().convert(text)).asException();
        }
        try {
            return followLink(StoreUrl.parse(text));
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage(String.valueOf(e.getMessage()), FORMS).asException();
        }
    }

    /** A store follows no links, but this one was named by the user. Its manifest is next to its target. */
    private static StoreUrl followLink(StoreUrl url) throws CommandFailedException {
        if (url.scheme() != StoreUrl.Scheme.FILE || url.isDirectory()) {
            return url;
        }
        Path path = Path.of(url.path());
        try {
            return Files.isSymbolicLink(path) && !Files.isDirectory(path)
                    ? new StoreUrl(url.scheme(), url.bucket(), path.toRealPath().toString(), url.parameters())
                    : url;
        } catch (NoSuchFileException _) {
            return url; // the store reports the broken link
        } catch (IOException e) {
            throw ErrorReports.ofFile(path.toString(), e).asException();
        }
    }
}
