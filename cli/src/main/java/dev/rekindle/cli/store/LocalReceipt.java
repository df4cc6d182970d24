package dev.rekindle.cli.store;

import dev.rekindle.etcd.Endpoint;
import dev.rekindle.localize.datadir.DataDirectoryState;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.receipt.Receipt;
import dev.rekindle.repository.history.HistoryRecord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the receipt of an etcd on this machine as a history record. */
final class LocalReceipt {
    private static final String DATABASE = "member/snap/db";
    private static final String LISTENING = "0A";

    private LocalReceipt() {}

    /** Returns the restore that created a data directory, if an etcd runs on it. */
    static Optional<HistoryRecord> read(Path dataDir) throws IOException {
        var disk = new PosixDisk();
        Path member = dataDir.resolve("member");
        if (!disk.list(member).contains(Receipt.FILE_NAME)) {
            return Optional.empty();
        }
        // Default cluster IDs collide, so an unused directory could vouch for an etcd that has lost its data.
        if (!disk.isDatabaseLocked(dataDir.resolve(DATABASE))) {
            throw new IOException("no etcd runs on " + dataDir);
        }
        // A receipt is written once, at the end of its restore.
        Instant time =
                Files.getLastModifiedTime(member.resolve(Receipt.FILE_NAME)).toInstant();
        return DataDirectoryState.receipt(disk, member)
                .map(receipt -> new HistoryRecord(
                        HistoryRecord.Kind.RESTORED,
                        time.truncatedTo(ChronoUnit.MILLIS),
                        Long.toHexString(receipt.clusterId()),
                        receipt.origin().revision() + receipt.revisionBump().orElse(0),
                        false,
                        Optional.of(
                                "the snapshot with SHA-256 " + receipt.origin().sha256() + " at revision "
                                        + receipt.origin().revision())));
    }

    /** Finds the data directory of the process that listens on an endpoint. Linux shows it to root and to etcd's user. */
    static Optional<Path> findDataDir(List<Endpoint> endpoints) {
        Set<Path> sockets = new HashSet<>();
        for (String table : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
            try {
                for (String line : Files.readAllLines(Path.of(table))) {
                    String[] columns = line.strip().split(" +", -1);
                    if (columns[3].equals(LISTENING) && endpoints.stream().anyMatch(one -> reaches(one, columns[1]))) {
                        sockets.add(Path.of("socket:[" + columns[9] + "]"));
                    }
                }
            } catch (IOException _) {
                // This is not Linux, or it has no IPv6.
            }
        }
        if (sockets.isEmpty()) {
            return Optional.empty();
        }
        List<Path> found = ProcessHandle.allProcesses()
                .flatMap(process -> dataDirOf(Path.of("/proc", Long.toString(process.pid())), sockets).stream())
                .toList();
        // One name or port may lead to several processes.
        return found.size() > endpoints.size()
                ? Optional.empty()
                : found.stream().findFirst();
    }

    /** The kernel prints {@code ADDRESS:PORT} in hex, and the address in words of its own byte order. */
    private static boolean reaches(Endpoint endpoint, String listener) {
        int colon = listener.indexOf(':');
        if (endpoint.socket().isPresent()
                || HexFormat.fromHexDigits(listener.substring(colon + 1)) != endpoint.port()) {
            return false;
        }
        ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < colon; at += 8) {
            bytes.putInt(HexFormat.fromHexDigits(listener, at, at + 8));
        }
        try {
            InetAddress bound = InetAddress.getByAddress(bytes.array());
            InetAddress asked = InetAddress.getAllByName(endpoint.host())[0];
            return bound.equals(asked)
                    || (bound.isAnyLocalAddress()
                            && (asked.isLoopbackAddress() || NetworkInterface.getByInetAddress(asked) != null));
        } catch (IOException _) {
            return false; // the backup reports an unknown host
        }
    }

    private static Optional<Path> dataDirOf(Path process, Set<Path> sockets) {
        List<Path> open = new ArrayList<>();
        try {
            if (!Files.readString(process.resolve("comm")).startsWith("etcd")) {
                return Optional.empty();
            }
            for (String descriptor : new PosixDisk().list(process.resolve("fd"))) {
                try {
                    open.add(Files.readSymbolicLink(process.resolve("fd", descriptor)));
                } catch (NoSuchFileException _) {
                    // It has just been closed.
                }
            }
        } catch (IOException _) {
            return Optional.empty(); // it has ended, or is another user's
        }
        // The process may have a container's file system.
        return open.stream()
                .filter(file -> file.endsWith(DATABASE) && !Collections.disjoint(open, sockets))
                .findFirst()
                .map(file -> process.resolve("root")
                        .resolve(Path.of("/").relativize(file))
                        .resolve("../../..")
                        .normalize());
    }
}
