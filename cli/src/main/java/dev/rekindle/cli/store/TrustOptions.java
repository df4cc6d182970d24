package dev.rekindle.cli.store;

import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.source.KeyFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --verify-key} option. */
public final class TrustOptions {
    @Option(
            names = "--verify-key",
            paramLabel = "FILE",
            description =
                    "Trust only manifests whose signature matches this public key (PEM, the counterpart of a --sign-key). Can be"
                            + " repeated.")
    private List<Path> publicKeys = List.of();

    /** Returns whether any key was specified. */
    public boolean given() {
        return !publicKeys.isEmpty();
    }

    /** Returns the verifier, or empty if no key was specified and signatures are ignored. */
    public Optional<ManifestVerifier> verifier() throws IOException {
        return new KeyFiles(publicKeys, List.of()).verifier();
    }

    /** Returns these keys together with those for decryption. */
    public KeyFiles and(DecryptKeyOptions decryption) {
        return new KeyFiles(publicKeys, decryption.files());
    }
}
