package dev.rekindle.source;

import dev.rekindle.common.keys.RecoveryFile;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.KeyCheck;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.log.ChangeLog;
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

/**
 * The files of the keys with which a backup is read.
 *
 * @param verifying public keys; if there are none, signatures are ignored
 * @param decrypting private keys of recipients
 * @param recovery has further keys of both kinds
 */
public record KeyFiles(List<Path> verifying, List<Path> decrypting, Optional<RecoveryFile> recovery) {
    public KeyFiles {
        verifying = List.copyOf(verifying);
        decrypting = List.copyOf(decrypting);
    }

    public KeyFiles(List<Path> verifying, List<Path> decrypting) {
        this(verifying, decrypting, Optional.empty());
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
        return verifying.isEmpty() && texts.isEmpty()
                ? Optional.empty()
                : Optional.of(ManifestVerifier.of(verifying, texts, Demand.REQUIRED));
    }

    /** Unwraps and checks the backup's data key. Returns empty if the backup is not encrypted. */
    public Optional<DataKey> dataKey(Manifest manifest) throws IOException {
        return KeyCheck.dataKey(manifest, privateKeys());
    }

    /** Opens the change log of a backup directory with these keys. */
    public ChangeLog log(ObjectStore store, ObjectPrefix directory) throws IOException {
        return new ChangeLog(store, directory, verifier(), privateKeys());
    }

    private List<PrivateKeys> privateKeys() throws IOException {
        List<PrivateKeys> keys = new ArrayList<>();
        for (Path file : decrypting) {
            keys.add(PrivateKeys.read(file));
        }
        for (String key : recovery.map(RecoveryFile::decryptKeys).orElse(List.of())) {
            keys.add(PrivateKeys.parse(key, "a key of the recovery file"));
        }
        return keys;
    }
}
