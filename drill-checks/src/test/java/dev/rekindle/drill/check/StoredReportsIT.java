package dev.rekindle.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.file.FileStoreOptions;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.StoredBackups;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.catalogue.Listing;
import dev.rekindle.repository.manifest.TestKey;
import dev.rekindle.testing.Core;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Core
class StoredReportsIT {
    private static final Instant MONDAY = Instant.parse("2026-11-16T02:00:00Z");
    private static final Instant TUESDAY = Instant.parse("2026-11-17T02:00:00Z");

    @Test
    void hidesSignedReportsAndKeepsTheNewest(@TempDir Path directory) throws IOException {
        FileStore store = FileStore.open(
                Files.createDirectory(directory.resolve("store")),
                new FileStoreOptions(FileStoreOptions.DEFAULTS.publication(), 2),
                InstantSource.system());
        var backups = new StoredBackups(store);
        ObjectKey backup = backups.put("", MONDAY).object();
        ObjectPrefix reports = BackupKeys.reportsOf(backup);
        backups.putObject(reports.value() + "19990101T000000Z_ns_other.html", "kept");
        for (int year = 1900; year < 1961; year++) {
            Files.writeString(store.path(reports.key(year + "0101T000000Z_ns_weekly.html")), "old");
        }
        var signer = TestKey.in(directory, "reports").signer();
        var report = new DrillReport(
                "weekly", TUESDAY, Duration.ZERO, List.of(), List.of(), List.of(), List.of(), List.of());

        ObjectKey key = StoredReports.store(store, Optional.of(signer), backup, "ns_weekly", report);

        assertThat(StoredReports.store(store, Optional.of(signer), backup, "ns_weekly", report))
                .isEqualTo(key);
        assertThat(store.path(key.withSuffix(".sig")))
                .hasBinaryContent(
                        signer.sign(Files.readAllBytes(store.path(key))).write());
        assertThat(Listing.all(store, reports))
                .hasSize(62)
                .first()
                .matches(oldest -> oldest.key().name().startsWith("1902"));
        assertThat(new CatalogueReader(store, Optional.empty())
                        .read(ObjectPrefix.ROOT)
                        .entries())
                .extracting(CatalogueEntry::key)
                .containsExactly(backup);
    }
}
