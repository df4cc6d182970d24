package dev.rekindle.cli.store;

import dev.rekindle.cli.failure.CommandHints;
import dev.rekindle.cli.terminal.PathConverter;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.source.Stores;
import dev.rekindle.source.failure.CommandFailedException;

/** Parses and opens store URLs from the command line. */
public final class StoreArgument {

    private StoreArgument() {}

    /** Parses a store URL. An invalid one is a usage error. A symbolic link to a file stands for that file. */
    public static StoreUrl parse(String text) throws CommandFailedException {
        if (!text.isBlank() && !text.contains(":")) {
            throw CommandHints.forPath(new PathConverter().convert(text)).asException();
        }
        return Stores.parse(text);
    }
}
