package dev.rekindle.repository.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import dev.rekindle.bbolt.internal.LzwInputStream;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.snapshot.KeyValue;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.TxnOperation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclFileAttributeView;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.SAME_THREAD)
class DruidReplayIT {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @AutoClose
    private static final EtcdProcess ETCD = EtcdProcess.of(EtcdVersion.V3_6).start();

    private final EtcdApi api = ETCD.api();

    @AutoClose
    private final LoggedEtcd source;

    DruidReplayIT(@TempDir Path directory) throws IOException {
        api.put("/", "");
        api.compact(api.deletePrefix("/"));
        source = new LoggedEtcd(ETCD, directory);
    }

    @Core
    @Test
    void appliesIncrementsThatOverlapEachOtherAndTheBase() throws IOException {
        long first = api.put("/a", "1");
        api.put("/b", "1");
        Path full = source.snapshot();
        api.txn(List.of(TxnOperation.put("/a", ""), TxnOperation.delete("/b")));
        api.put(new TxnOperation.Put(
                Bytes.of("/b"), Bytes.of("2"), api.leases().grant(Duration.ofHours(1), Long.MAX_VALUE - 1)));
        api.put("/a", "3");
        long last = api.put("/c", "4");
        List<LoggedRevision> all = source.revisionsAfter(first - 1);
        store(all.subList(0, 3), "");
        Path middle = store(all.subList(2, 5), ".gz");
        store(all.subList(4, 6), ".zlib");
        Path out = source.newPath();
        ReplayResult result =
                SnapshotBuilder.buildFromDruid(full, source.store, ObjectPrefix.ROOT, new RestorePoint.AtEnd(), out);
        assertThat(result).isEqualTo(new ReplayResult(first + 1, last, last, 5, 0, 1, result.report(), List.of()));
        api.compact(last - 1);
        assertThat(result.report().hashKv().orElseThrow().hash())
                .isEqualTo(api.maintenance().hashKv(0).hash());
        source.boot(out, last, api.list(""), _ -> {});

        assertThat(build(full, new RestorePoint.AtTime(START.plusSeconds(last).minusMillis(1))))
                .isEqualTo(last - 1);
        assertThatThrownBy(() -> build(full, new RestorePoint.AtTime(START.plusSeconds(first))))
                .hasMessageContaining("before the first");
        assertThatThrownBy(() -> build(full, new RestorePoint.AtTime(START.plusSeconds(last + 1))))
                .hasMessageContaining("no increment reaches");
        Path forked = store(List.of(new LoggedRevision(first + 3, all.getLast().changes())), "");
        assertThatThrownBy(() -> build(full, new RestorePoint.AtEnd()))
                .hasMessageContaining("another increment differ");
        Files.writeString(forked, "[]");
        assertThatThrownBy(() -> build(full, new RestorePoint.AtEnd())).hasMessageContaining("SHA-256");
        Files.delete(forked);
        Files.delete(middle);
        assertThatThrownBy(() -> build(full, new RestorePoint.AtEnd()))
                .hasMessageContaining("revision " + (first + 3) + " is missing");
        assertThat(build(full, new RestorePoint.AtRevision(first + 2, Optional.empty())))
                .isEqualTo(first + 2);
    }

    @Test
    void buildsOnAFileSystemOfWindows() throws IOException {
        long first = api.put("/a", "1");
        Path full = source.snapshot();
        api.put("/a", "2");
        store(source.revisionsAfter(first), "");
        try (var windows = Jimfs.newFileSystem(
                Configuration.windows().toBuilder().setAttributeViews("acl").build())) {
            Path out = windows.getPath("C:\\work\\built.db");

            ReplayResult result = SnapshotBuilder.buildFromDruid(
                    full, source.store, ObjectPrefix.ROOT, new RestorePoint.AtEnd(), out);

            assertThat(result.revision()).isEqualTo(first + 1);
            assertThat(Files.getFileAttributeView(out, AclFileAttributeView.class)
                            .getAcl())
                    .hasSize(1);
        }
    }

    /** Go's {@code lzw.NewWriter(w, lzw.LSB, 8)} wrote the file. It uses every code width, and clears its table. */
    @Test
    void decodesLzw() throws IOException {
        try (var in = new LzwInputStream(Files.newInputStream(Path.of("src/test/resources/numbers.Z")))) {
            assertThat(in)
                    .hasContent("a".repeat(100)
                            + IntStream.range(0, 4000)
                                    .mapToObj(Integer::toString)
                                    .collect(Collectors.joining()));
        }
    }

    private long build(Path full, RestorePoint point) throws IOException {
        return SnapshotBuilder.buildFromDruid(full, source.store, ObjectPrefix.ROOT, point, source.newPath())
                .revision();
    }

    private Path store(List<LoggedRevision> revisions, String suffix) throws IOException {
        var json = new ObjectMapper();
        ArrayNode events = json.createArrayNode();
        for (LoggedRevision revision : revisions) {
            for (Change change : revision.changes()) {
                KeyValue row = change.keyValue();
                ObjectNode event = events.addObject()
                        .put("time", START.plusSeconds(revision.number()).toString())
                        .putObject("etcdEvent");
                ObjectNode kv = event.putObject("kv").put("key", row.keyBytes()).put("mod_revision", revision.number());
                if (change.deletion()) {
                    event.put("type", 1);
                } else {
                    kv.put("create_revision", row.createRevision())
                            .put("version", row.version())
                            .put("value", row.valueBytes())
                            .put("lease", row.lease());
                }
            }
        }
        byte[] text = json.writeValueAsBytes(events);
        Path file = source.store.path(new ObjectKey("Incr-%08d-%08d-1767225600%s"
                .formatted(revisions.getFirst().number(), revisions.getLast().number(), suffix)));
        try (OutputStream plain = Files.newOutputStream(file);
                OutputStream out = switch (suffix) {
                    case ".gz" -> new GZIPOutputStream(plain);
                    case ".zlib" -> new DeflaterOutputStream(plain);
                    default -> plain;
                }) {
            out.write(text);
            out.write(HexFormat.of().parseHex(Sha256.hexOf(text)));
        }
        return file;
    }
}
