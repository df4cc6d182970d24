package dev.rekindle.source.flags;

import dev.rekindle.common.text.ShellWord;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The keys with which backups are read. */
public final class KeyFlags {
    @Option(
            names = "--recovery-file",
            paramLabel = "FILE",
            description = "Take the location of the backups and their keys from this file (rekindle key recovery).")
    private Optional<Path> recoveryFile = Optional.empty();

    @Option(
            names = "--decrypt-key",
            paramLabel = "FILE",
            description = "The private key of a --recipient, for encrypted backups. Can be repeated.")
    private List<Path> decryptKeys = List.of();

    @Option(
            names = "--verify-key",
            paramLabel = "FILE",
            description =
                    "Trust only what is signed for this public key (the counterpart of a --sign-key). Can be repeated.")
    private List<Path> verifyKeys = List.of();

    public Optional<Path> recoveryFile() {
        return recoveryFile;
    }

    public List<Path> verifyKeys() {
        return verifyKeys;
    }

    public List<Path> decryptKeys() {
        return decryptKeys;
    }

    /** Reads the recovery file, if any. It may be a pipe, so call this once. */
    public KeyFiles read() throws IOException, CommandFailedException {
        return new KeyFiles(
                verifyKeys,
                decryptKeys,
                recoveryFile.isPresent() ? Optional.of(KeyFiles.readRecovery(recoveryFile.get())) : Optional.empty());
    }

    /** Returns these flags for a shell, each after a space. */
    public String asTyped() {
        return flags("--recovery-file", recoveryFile.stream())
                + flags("--decrypt-key", decryptKeys.stream())
                + flags("--verify-key", verifyKeys.stream());
    }

    private static String flags(String name, Stream<Path> files) {
        return files.map(file -> " " + name + " " + ShellWord.quote(file.toString()))
                .collect(Collectors.joining());
    }
}
