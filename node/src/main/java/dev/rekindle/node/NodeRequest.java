package dev.rekindle.node;

import dev.rekindle.common.keys.RecoveryFile;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.TypedPoint;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the user asks of a node. A journal stores it, so all paths are absolute.
 *
 * @param from the store URL of a backup, or of a directory for its newest; by default the recovery file's, or the node's own
 * @param join the ticket that the first node has printed
 * @param onlyThisNode whether the other members are given up
 * @param name that the node is to have
 * @param address that the node is to have
 * @param replaced a lost member whose place a new machine takes
 * @param point up to which recorded changes are applied
 * @param before the time before which a full backup must have been complete
 * @param rollForward whether the node's own WAL is applied; the point is then at most a revision
 * @param allowUnconfirmed whether its result may be in doubt or stop early
 */
public record NodeRequest(
        Optional<String> from,
        Optional<String> recoveryFile,
        List<String> verifyKeys,
        List<String> decryptKeys,
        Optional<String> join,
        boolean onlyThisNode,
        Optional<String> name,
        Optional<String> address,
        Optional<String> replaced,
        Optional<TypedPoint> point,
        Optional<TypedPoint> before,
        boolean rollForward,
        boolean allowUnconfirmed) {
    public NodeRequest {
        verifyKeys = List.copyOf(verifyKeys);
        decryptKeys = List.copyOf(decryptKeys);
    }

    KeyFiles keys() throws IOException, CommandFailedException {
        Optional<RecoveryFile> recovery = recoveryFile.isPresent()
                ? Optional.of(KeyFiles.readRecovery(Path.of(recoveryFile.get())))
                : Optional.empty();
        return new KeyFiles(
                verifyKeys.stream().map(Path::of).toList(),
                decryptKeys.stream().map(Path::of).toList(),
                recovery);
    }

    OptionalLong atRevision() {
        return point.flatMap(TypedPoint::revision).map(OptionalLong::of).orElse(OptionalLong.empty());
    }

    Selector selector() {
        if (rollForward) {
            // The WAL is compared with the end of the change log.
            return new Selector.At(new RestorePoint.AtEnd());
        }
        return point.isPresent()
                ? new Selector.At(point.get().toPoint())
                : new Selector.Latest(
                        before.flatMap(TypedPoint::time).map(Instant::parse).orElse(Instant.MAX));
    }

    /** Returns the options that lead to the same backups. */
    String options() {
        return flags("--recovery-file", recoveryFile.stream())
                + flags("--verify-key", verifyKeys.stream())
                + flags("--decrypt-key", decryptKeys.stream());
    }

    /** Returns this restore's command, without the flags that select a state. */
    String command(NodeRoot root) {
        return "rekindle node restore" + options()
                + flags("--node-root", Stream.of(root.directory()).filter(path -> path.getNameCount() > 0))
                + flags("--name", name.stream())
                + flags("--address", address.stream())
                + (onlyThisNode ? " --only-this-node" : "");
    }

    private static String flags(String flag, Stream<?> values) {
        return values.map(value -> " " + flag + " " + ShellWord.quote(value.toString()))
                .collect(Collectors.joining());
    }
}
