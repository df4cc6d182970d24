package dev.rekindle.cli.store;

import dev.rekindle.cli.console.Console;
import dev.rekindle.cli.console.PathConverter;
import dev.rekindle.cli.failure.CommandFailedException;
import dev.rekindle.cli.failure.Complaint;
import dev.rekindle.cli.failure.OtherCommand;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import java.io.IOException;

/** Parses and opens store URLs from the command line. */
public final class Place {
    private static final String FORMS = "use s3://bucket/path/, gs://bucket/path/ or file:///path/";

    private Place() {}

    /** Parses a store URL. An invalid one is a usage error. */
    public static StoreUrl parse(String text) throws CommandFailedException {
        if (!text.isBlank() && !text.contains(":")) {
            throw OtherCommand.forPath(new PathConverter().convert(text)).asException();
        }
        try {
            return StoreUrl.parse(text);
        } catch (IllegalArgumentException e) {
            throw Complaint.usage(String.valueOf(e.getMessage()), FORMS).asException();
        }
    }

    /** Opens the URL as a directory. The caller closes the store. */
    public static ObjectStore directory(StoreUrl url, Console console) throws CommandFailedException, IOException {
        try {
            return url.openDirectory(console.environment());
        } catch (IllegalArgumentException e) {
            throw wrong(url, e);
        }
    }

    /** Opens the directory that contains an object. The caller closes the store. */
    static StoreUrl.Opened object(StoreUrl url, Console console) throws CommandFailedException, IOException {
        try {
            return url.openObject(console.environment());
        } catch (IllegalArgumentException e) {
            throw wrong(url, e);
        }
    }

    private static CommandFailedException wrong(StoreUrl url, IllegalArgumentException e) {
        return Complaint.usage(url + ": " + e.getMessage(), "see docs/how-to/stores.md for all parameters")
                .asException();
    }
}
