package dev.rekindle.recovery.lookup;

import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.recovery.failure.CommandFailedException;
import dev.rekindle.recovery.failure.ErrorReport;
import java.io.IOException;

/** Opens the stores that users name. An invalid parameter is a usage error. */
public final class Stores {
    private Stores() {}

    /** Opens the URL as a directory. The caller closes the store. */
    public static ObjectStore openDirectory(StoreUrl url, Caller caller) throws CommandFailedException, IOException {
        try {
            return url.openDirectory(caller.environment());
        } catch (IllegalArgumentException e) {
            throw invalidUrl(url, e);
        }
    }

    /** Opens the directory that contains an object. The caller closes the store. */
    public static StoreUrl.Opened openObject(StoreUrl url, Caller caller) throws CommandFailedException, IOException {
        try {
            return url.openObject(caller.environment());
        } catch (IllegalArgumentException e) {
            throw invalidUrl(url, e);
        }
    }

    private static CommandFailedException invalidUrl(StoreUrl url, IllegalArgumentException e) {
        return ErrorReport.usage(url + ": " + e.getMessage(), "see docs/how-to/stores.md for all parameters")
                .asException();
    }
}
