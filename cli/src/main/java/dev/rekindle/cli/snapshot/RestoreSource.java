package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.source.Stores;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;

/** Creates the source and expectations of a restore. */
public final class RestoreSource {
    private RestoreSource() {}

    /** Creates a source for a file, pipe or URL. Errors omit the URL, which may be signed. */
    static SnapshotSource of(String source, ProxyOption proxy, Console console)
            throws UsageException, CommandFailedException, IOException {
        if (!Stores.isHttp(source)) {
            if (source.isEmpty()) {
                throw new UsageException("the name of the snapshot is empty; specify a file or a URL");
            }
            Path path = Path.of(source);
            return UnpackedSource.of(Pipes.isInput(path) ? Pipes.source(path, console) : new FileSource(path));
        }
        return UnpackedSource.of(proxy.applyTo(Stores.http(source), console));
    }
}
