package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.localize.source.HttpSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.recovery.failure.CommandFailedException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/** Creates the source and expectations of a restore. */
public final class RestoreSource {
    private RestoreSource() {}

    /** Returns whether the source is an HTTP or HTTPS URL. */
    static boolean isUrl(String source) {
        String lower = source.toLowerCase(Locale.ROOT);
        return lower.startsWith("http://") || lower.startsWith("https://");
    }

    /** Creates a source for a file, pipe or URL. Errors omit the URL, which may be signed. */
    static SnapshotSource of(String source, ProxyOption proxy, Console console)
            throws UsageException, CommandFailedException, IOException {
        if (!isUrl(source)) {
            if (source.isEmpty()) {
                throw new UsageException("the name of the snapshot is empty; specify a file or a URL");
            }
            Path path = Path.of(source);
            return UnpackedSource.of(Pipes.isInput(path) ? Pipes.source(path, console) : new FileSource(path));
        }
        try {
            return UnpackedSource.of(proxy.applyTo(HttpSource.of(new URI(source), Map.of()), console));
        } catch (URISyntaxException | IllegalArgumentException _) {
            throw new UsageException(
                    "the snapshot URL is malformed; use https://host/path, in shell quotes and without user or password");
        }
    }
}
