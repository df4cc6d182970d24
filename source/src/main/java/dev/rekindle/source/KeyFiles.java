package dev.rekindle.source;

import dev.rekindle.common.keys.RecoveryFile;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.KeyCheck;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.manifest.ManifestVerifier.Demand;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The files of the keys with which a backup is read. Each is read once, because it may be a pipe. */
public final class KeyFiles {
    public static final KeyFiles NONE = new KeyFiles(List.of(), List.of());

    private final List<Path> verifying;
    private final List<Path> decrypting;
    private final Optional<RecoveryFile> recovery;
    private @Nullable ManifestVerifier verifier;
    private @Nullable List<PrivateKeys> privateKeys;

    /**
     * Reads nothing yet.
     *
     * @param verifying public keys; if there are none, signatures are ignored
     * @param decrypting private keys of recipients
     * @param recovery has further keys of both kinds
     */
    public KeyFiles(List<Path> verifying, List<Path> decrypting, Optional<RecoveryFile> recovery) {
        this.verifying = List.copyOf(verifying);
        this.decrypting = List.copyOf(decrypting);
        this.recovery = recovery;
    }

    public KeyFiles(List<Path> verifying, List<Path> decrypting) {
        this(verifying, decrypting, Optional.empty());
    }

    /** Wraps a verifier whose keys have no files, such as the public half of a signing key. */
    public static KeyFiles trusting(Optional<ManifestVerifier> verifier) {
        var keys = new KeyFiles(List.of(), List.of());
        keys.verifier = verifier.orElse(null);
        return keys;
    }

    public List<Path> verifying() {
        return verifying;
    }

    public List<Path> decrypting() {
        return decrypting;
    }

    public Optional<RecoveryFile> recovery() {
        return recovery;
    }

    /** Reads a recovery file. An error quotes none of it. */
    public static RecoveryFile readRecovery(Path file) throws IOException, CommandFailedException {
        try {
            return RecoveryFile.read(file);
        } catch (RecoveryFile.UnusableException e) {
            throw ErrorReport.usage(String.valueOf(e.getMessage()), e.next()).asException();
        }
    }

    /** Returns the verifier, or empty if signatures are ignored. */
    public Optional<ManifestVerifier> verifier() throws IOException {
        List<String> texts = recovery.map(RecoveryFile::verifyKeys).orElse(List.of());
        if (verifier == null && !(verifying.isEmpty() && texts.isEmpty())) {
            verifier = ManifestVerifier.of(verifying, texts, Demand.REQUIRED);
        }
        return Optional.ofNullable(verifier);
    }

    /** Unwraps and checks the backup's data key. Returns empty if the backup is not encrypted. */
    public Optional<DataKey> dataKey(Manifest manifest) throws IOException {
        return KeyCheck.dataKey(manifest, privateKeys());
    }

    List<PrivateKeys> privateKeys() throws IOException {
        if (privateKeys != null) {
            return privateKeys;
        }
        List<PrivateKeys> keys = new ArrayList<>();
        for (Path file : decrypting) {
            keys.add(PrivateKeys.read(file));
        }
        for (String key : recovery.map(RecoveryFile::decryptKeys).orElse(List.of())) {
            keys.add(PrivateKeys.parse(key, "a key of the recovery file"));
        }
        privateKeys = List.copyOf(keys);
        return privateKeys;
    }
}
