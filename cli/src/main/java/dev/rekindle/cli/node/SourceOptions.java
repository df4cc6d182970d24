package dev.rekindle.cli.node;

import dev.rekindle.cli.snapshot.RollForwardFlags;
import dev.rekindle.cli.terminal.PathConverter;
import dev.rekindle.node.NodeRequest;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.source.Stores;
import dev.rekindle.source.TypedPoint;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.flags.KeyFlags;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that lead to backups, and those that move a node. */
final class SourceOptions {
    @Option(
            names = "--from",
            paramLabel = "PLACE",
            description =
                    "The path or URL of a backup, or of a directory (default: the recovery file's, or /var/lib/rekindle).")
    private Optional<String> from = Optional.empty();

    @Mixin
    private final KeyFlags keys = new KeyFlags();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name that this Node is to have (default: its own, or an empty machine's host name).")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--address",
            paramLabel = "IP",
            description =
                    "The address that this node is to have (default: its own, or on an empty machine the one that leads to the old members).")
    private Optional<String> address = Optional.empty();

    boolean namesBackup() {
        return from.isPresent();
    }

    boolean movesNode() {
        return name.isPresent() || address.isPresent();
    }

    NodeRequest request(
            Optional<String> join,
            boolean onlyThisNode,
            Optional<String> replaced,
            Optional<TypedPoint> point,
            Optional<TypedPoint> before,
            RollForwardFlags own)
            throws CommandFailedException {
        if (name.filter(text -> !text.matches("[a-z0-9]([-a-z0-9.]*[a-z0-9])?")).isPresent()) {
            throw ErrorReport.usage("--name is not the name of a Node", "use lower-case letters, digits, '-' and '.'")
                    .asException();
        }
        try {
            address.ifPresent(text -> Objects.requireNonNull(InetAddress.ofLiteral(text)));
        } catch (IllegalArgumentException _) {
            throw ErrorReport.usage("--address is not an IP address", "pass one such as 10.0.0.4")
                    .asException();
        }
        return new NodeRequest(
                url(),
                keys.recoveryFile().map(SourceOptions::absolute),
                keys.verifyKeys().stream().map(SourceOptions::absolute).toList(),
                keys.decryptKeys().stream().map(SourceOptions::absolute).toList(),
                join,
                onlyThisNode,
                name,
                address,
                replaced,
                point,
                before,
                own.isGiven(),
                own.allowsUnconfirmed());
    }

    /** A journal stores it, so a path becomes an absolute URL. */
    private Optional<String> url() throws CommandFailedException {
        if (from.isEmpty()) {
            return from;
        }
        if (from.get().isBlank() || from.get().contains("://")) {
            StoreUrl _ = Stores.parse(from.get());
            return from;
        }
        return Optional.of(Stores.urlOf(new PathConverter().convert(from.get())).toString());
    }

    private static String absolute(Path path) {
        return path.toAbsolutePath().normalize().toString();
    }
}
