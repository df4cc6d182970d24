package dev.rekindle.cli.salvage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdBuilder;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.MemberPlan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Copies, damages and starts data directories. */
final class DataDirs {
    static final int PAGE = 4096;

    private DataDirs() {}

    /** Returns a member that hashes passwords quickly, and takes raft snapshots within a short load. */
    static EtcdBuilder etcd(EtcdVersion version) {
        return EtcdProcess.of(version).flags("--bcrypt-cost=4", "--snapshot-count=100");
    }

    static Path database(Path dataDir) {
        return dataDir.resolve("member/snap/db");
    }

    /** Copies an undamaged directory, without the zeros that etcd preallocates. */
    static Path copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.resolve("member/snap"));
        Files.createDirectories(to.resolve("member/wal"));
        for (Path file : files(from, "")) {
            Path copy = to.resolve(from.relativize(file));
            if (file.toString().endsWith(".wal")) {
                Files.write(copy, new WalFile(file).read());
            } else if (!file.toString().endsWith(".tmp")) {
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        return to;
    }

    /** Copies a directory and zeroes its db. */
    static Path withoutDatabase(Path from, Path to) throws IOException {
        Path database = database(copy(from, to));
        Files.write(database, new byte[(int) Files.size(database)]);
        return to;
    }

    static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(
                            file -> Files.isRegularFile(file) && file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    static void delete(Path directory, String suffix) throws IOException {
        for (Path file : files(directory, suffix)) {
            Files.delete(file);
        }
    }

    static void overwrite(Path file, long offset, byte[] bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(bytes), offset);
        }
    }

    /** Replaces every copy of a text in a file with one of the same length. */
    static void replace(Path file, String text, String other) throws IOException {
        String all = Files.readString(file, ISO_8859_1);
        assertThat(all.contains(text)).as("%s has %s", file, text).isTrue();
        Files.writeString(file, all.replace(text, other), ISO_8859_1);
    }

    /** Returns the name, size, checksum and time of change of everything below these paths. */
    static List<String> fingerprint(List<Path> roots) throws IOException {
        var lines = new ArrayList<String>();
        for (Path root : roots) {
            try (Stream<Path> all = Files.walk(root)) {
                for (Path path : all.sorted().toList()) {
                    var crc = new CRC32C();
                    if (Files.isRegularFile(path)) {
                        try (FileChannel file = FileChannel.open(path)) {
                            crc.update(file.map(FileChannel.MapMode.READ_ONLY, 0, file.size()));
                        }
                    }
                    lines.add(path + " " + Files.size(path) + " " + crc.getValue() + " "
                            + Files.getLastModifiedTime(path));
                }
            }
        }
        return lines;
    }

    /** Restores a snapshot with etcd's own tool. */
    static Path restore(EtcdVersion version, Path snapshot, MemberPlan member, Path dataDir, String... flags) {
        Etcdutl.of(version)
                .snapshotRestore(snapshot, dataDir, new ClusterPlan(List.of(member), "rekindle-test"), member, flags)
                .orFail();
        return dataDir;
    }
}
