package dev.rekindle.cli.store;

import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.source.KeyFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --decrypt-key} option. */
public final class DecryptKeyOptions {
    @Option(
            names = "--decrypt-key",
            paramLabel = "FILE",
            description = "Decrypt: the private key of a recipient (the other half of a --recipient). Can be repeated.")
    private List<Path> files = List.of();

    /** Returns whether any key was specified. */
    public boolean given() {
        return !files.isEmpty();
    }

    /**
     * Unwraps and checks the backup's data key before anything is written. Returns empty if the backup is not
     * encrypted.
     */
    public Optional<DataKey> dataKey(Manifest manifest) throws IOException {
        return new KeyFiles(List.of(), files).dataKey(manifest);
    }

    List<Path> files() {
        return files;
    }
}
