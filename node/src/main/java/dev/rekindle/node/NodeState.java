package dev.rekindle.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.rekindle.localize.disk.DiskLock;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The node's journals and working files. One command at a time holds it. */
final class NodeState implements AutoCloseable {
    static final String DIRECTORY = "/var/lib/rekindle-node";
    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new Jdk8Module())
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private final Path directory;
    private final DiskLock lock;

    private NodeState(Path directory, DiskLock lock) {
        this.directory = directory;
        this.lock = lock;
    }

    static NodeState open(NodeRoot root) throws IOException, CommandFailedException {
        try {
            Path directory = DurableFiles.privateDirectory(root.resolve(DIRECTORY));
            return new NodeState(
                    directory,
                    new PosixDisk()
                            .tryLock(directory.resolve("lock"))
                            .orElseThrow(() -> Refusals.failed(
                                    "RestoreInProgress",
                                    "another rekindle node command is running on this machine",
                                    "wait for it, or end it with Ctrl-C")));
        } catch (AccessDeniedException e) {
            throw Refusals.failed("PermissionDenied", e.getFile() + ": permission denied", "run this as root");
        }
    }

    Path directory() {
        return directory;
    }

    /** Returns the directory for a backup's files. It is kept only for an unfinished restore, because it has the cluster's keys. */
    Path work() throws IOException {
        return DurableFiles.privateDirectory(directory.resolve("work"));
    }

    /** Returns where the snapshot of a point in time is kept, so that the other nodes get the same bytes after an interruption too. */
    Path builtSnapshot(JoinTicket ticket) throws IOException {
        return work().resolve(ticket.token() + ".db");
    }

    /** Returns all journals, newest first. */
    List<Journal> journals() throws IOException {
        List<Journal> journals = new ArrayList<>();
        for (Path file : journalFiles(directory)) {
            journals.add(read(file));
        }
        return journals;
    }

    /** Lists the journals, newest first. Each is replaced atomically, so a reader needs no lock. */
    static List<Path> journalFiles(Path directory) throws IOException {
        return new PosixDisk()
                .list(directory).stream()
                        .filter(name -> name.matches("journal-\\d+\\.json"))
                        .sorted(Comparator.comparingInt(String::length)
                                .thenComparing(Comparator.naturalOrder())
                                .reversed())
                        .map(directory::resolve)
                        .toList();
    }

    static Journal read(Path file) throws IOException {
        try {
            JsonNode json = JSON.readTree(Files.readAllBytes(file));
            if (json.path("format").asInt() != Journal.FORMAT) {
                throw new IOException(
                        file + " is not a journal of this release; use the release of rekindle that wrote it");
            }
            return JSON.treeToValue(json, Journal.class)
                    .writtenAt(Files.getLastModifiedTime(file).toInstant());
        } catch (JsonProcessingException e) {
            throw new IOException(file + " is damaged; delete it, and restore again", e);
        }
    }

    /** Returns the newest journal if its restore or undo has not ended. */
    Optional<Journal> unfinished() throws IOException {
        return journals().stream().findFirst().filter(Journal::isUnfinished);
    }

    int nextNumber() throws IOException {
        return journals().stream().findFirst().map(Journal::number).orElse(0) + 1;
    }

    void write(Journal journal) throws IOException {
        DurableFiles.write(
                directory.resolve("journal-" + journal.number() + ".json"),
                JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(journal),
                DurableFiles.PRIVATE);
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            if (unfinished().isEmpty()) {
                new PosixDisk().deleteTree(directory.resolve("work"));
            }
        }
    }
}
