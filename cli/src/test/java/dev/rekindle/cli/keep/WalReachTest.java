package dev.rekindle.cli.keep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.Salvaged;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalReachTest {
    private static final long CLUSTER = 0xcafe_0000_0000_0001L;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"254, true", "255, false", "256, false", "9000, false"})
    void needsTheEntryAfterTheBackup(long index, boolean hasGap) throws IOException {
        for (String name : List.of(
                "0000000000000004-0000000000000200.wal",
                "0000000000000003-0000000000000100.wal",
                "0000000000000002-0000000000000001.wal.broken",
                "0.tmp")) {
            Files.createFile(directory.resolve(name));
        }

        WalReach wal =
                WalReach.of(directory, backup(OptionalLong.of(index)), CLUSTER).orElseThrow();

        assertThat(wal.gap().isPresent()).isEqualTo(hasGap);
    }

    @Test
    void saysNothingWithoutFiles() {
        assertThat(new WalReach(directory, 1).gap()).isEmpty();
        assertThat(new WalReach(directory.resolve("missing"), 1).gap()).isEmpty();
    }

    @Test
    void saysNothingOfABackupWithoutAPlaceInThisLog() {
        Manifest backup = backup(OptionalLong.of(1));
        Manifest salvaged = backup.withSalvage(new Salvaged(Salvaged.Label.EXACT, 1, true, List.of()));

        assertThat(WalReach.of(directory, backup(OptionalLong.empty()), CLUSTER))
                .isEmpty();
        assertThat(WalReach.of(directory, backup, CLUSTER + 1)).isEmpty();
        assertThat(WalReach.of(directory, salvaged, CLUSTER)).isEmpty();
    }

    private static Manifest backup(OptionalLong index) {
        var none = OptionalLong.empty();
        return new Manifest(
                Manifest.FORMAT,
                new Manifest.StoredBytes("a.db", "1", 1, "0".repeat(64), Optional.empty()),
                new Manifest.Content(
                        1,
                        1,
                        none,
                        none,
                        Optional.empty(),
                        "0",
                        0,
                        none,
                        4096,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        false,
                        0,
                        index,
                        none),
                new Manifest.Source("cafe000000000001", "1", "m", "e", "3.6.0", 1, "agreed", List.of()),
                Manifest.Subject.NONE,
                new Manifest.Times(Instant.EPOCH, Instant.EPOCH, 0),
                new Manifest.Tool("rekindle", "test"));
    }
}
