package dev.rekindle.localize;

import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdKeyValue;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.KvHash;
import dev.rekindle.testing.SnapshotFacts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A small snapshot of a real etcd with history, deletes and a compaction, plus the data directory of a real etcd to
 * which no key was ever written. Created once and shared by all tests.
 *
 * @param directory contains both
 * @param keys what etcd listed when the snapshot was taken
 * @param facts values from the file and its source etcd
 * @param later that etcd's hash at the snapshot's revision, after a later compaction
 * @param neverWritten the data directory of the other etcd, stopped
 */
public record SmallSnapshot(
        Path directory, Path file, List<EtcdKeyValue> keys, SnapshotFacts facts, KvHash later, Path neverWritten)
        implements AutoCloseable {
    public static final EtcdVersion VERSION = EtcdVersion.V3_6;

    /** A placeholder until the snapshot is injected. */
    public static final SmallSnapshot NONE = new SmallSnapshot(
            Path.of(""),
            Path.of(""),
            List.of(),
            new SnapshotFacts(0, "", new KvHash(0, 0, 0), 0),
            new KvHash(0, 0, 0),
            Path.of(""));

    /** Returns etcd's revision at the time of the snapshot. */
    public long revision() {
        return facts.revision();
    }

    private static SmallSnapshot take() {
        try {
            Path directory = Files.createTempDirectory("rekindle-snapshot");
            Path neverWritten = directory.resolve("never-written");
            try (EtcdProcess etcd =
                    EtcdProcess.of(VERSION).dataDir(neverWritten).start()) {
                etcd.stop();
            }
            try (EtcdProcess etcd = EtcdProcess.of(VERSION).start()) {
                etcd.awaitStorageVersion();
                EtcdApi api = etcd.api();
                for (int i = 0; i < 200; i++) {
                    api.put("/registry/pods/" + i % 90, "value ".repeat(i % 30) + i);
                }
                api.delete("/registry/pods/7");
                api.compact(api.revision() - 100);
                api.put("last", "one");
                Path file = directory.resolve("snapshot.db");
                etcd.etcdctl().snapshotSave(file);
                List<EtcdKeyValue> keys = api.list("");
                SnapshotFacts facts = SnapshotFacts.of(file, etcd);
                api.compact(facts.revision() - 20);
                return new SmallSnapshot(directory, file, keys, facts, etcd.hashKv(facts.revision()), neverWritten);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        DirectoryTrees.delete(directory);
    }

    /** Injects the snapshot as a test parameter. */
    public static final class Resolver implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == SmallSnapshot.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .computeIfAbsent(SmallSnapshot.class, _ -> take(), SmallSnapshot.class);
        }
    }
}
