package dev.rekindle.objectstore.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a directory on SMB or NFS, both simulated by {@code share.c}. */
@Slow
class NetworkShareIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final ObjectKey KEY = new ObjectKey("one.db");
    private static final String CONTENT = "a snapshot";

    @ParameterizedTest
    @CsvSource({"smb, time changed;locks checked", "nfs, reply lost"})
    void uploadIsReadableSurvivesSweepAndKeepsVersion(String kind, String effects, @TempDir Path work)
            throws IOException {
        Path share = Files.createDirectory(work.toRealPath().resolve("mounted"));
        Path library = work.resolve("share.so");
        Path swept = work.resolve("swept");
        Command.of(Path.of("cc"), "-shared", "-fPIC", "-o", library.toString(), "src/test/resources/share.c")
                .run()
                .orFail();

        try (RunningCommand writer = Command.java()
                        .with(List.of(
                                "--enable-native-access=ALL-UNNAMED",
                                "-cp",
                                System.getProperty("java.class.path"),
                                ShareWriter.class.getName(),
                                share.toString(),
                                swept.toString()))
                        .environment("LD_PRELOAD", library.toString())
                        .environment("SHARE", share.toString())
                        .environment("SHARE_KIND", kind)
                        .start();
                FileStore later = FileStore.open(
                        share,
                        FileStoreOptions.DEFAULTS,
                        InstantSource.offset(InstantSource.system(), Duration.ofHours(1)))) {
            Await.until(
                    "the staged file to be read",
                    PATIENCE,
                    () -> writer.output().contains(CONTENT) || !writer.process().isAlive());
            assertThat(later.sweep(ObjectPrefix.ROOT, Duration.ZERO)).isZero();
            Files.createFile(swept);

            assertThat(writer.await(PATIENCE).orFail().err()).contains(effects.split(";", -1));
        }
        assertThat(share.toFile().list()).containsExactly(KEY.value());
        assertThat(share.resolve(KEY.value())).hasContent(CONTENT);
    }

    /** Uses a store as a backup of a large etcd does. */
    static final class ShareWriter {
        private ShareWriter() {}

        public static void main(String[] arguments) throws IOException {
            try (FileStore store = FileStore.open(Path.of(arguments[0]))) {
                StoredObject stored;
                try (Upload upload = store.create(KEY, Metadata.NONE, CONTENT.length())) {
                    upload.write(StandardCharsets.UTF_8.encode(CONTENT));
                    System.out.println(Files.readString(upload.staged().orElseThrow()));
                    Await.until("the sweep", PATIENCE, () -> Files.exists(Path.of(arguments[1])));
                    stored = upload.complete();
                }
                assertThat(store.head(KEY).orElseThrow().version()).isEqualTo(stored.version());
                assertThat(store.probe(ObjectPrefix.ROOT).permitsBackups()).isTrue();
            }
        }
    }
}
