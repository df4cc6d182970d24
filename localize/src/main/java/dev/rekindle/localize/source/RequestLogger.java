package dev.rekindle.localize.source;

import java.util.logging.Level;
import java.util.logging.Logger;

/** The logger of {@code HttpURLConnection}, which prints URLs and headers at debug levels. */
final class RequestLogger {
    private RequestLogger() {}

    /** Disables the logger, unless the runtime has no {@code java.util.logging}, as in the init container. */
    static void silence() {
        if (ModuleLayer.boot().findModule("java.logging").isPresent()) {
            Holder.LOGGER.setLevel(Level.OFF);
        }
    }

    /** An unreferenced logger would lose its level. */
    private static final class Holder {
        static final Logger LOGGER = Logger.getLogger("sun.net.www.protocol.http.HttpURLConnection");
    }
}
