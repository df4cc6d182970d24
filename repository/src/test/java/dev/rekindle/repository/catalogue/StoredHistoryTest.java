package dev.rekindle.repository.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.MemoryStore;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.manifest.TestKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredHistoryTest {
    private static final ObjectPrefix NODE = new ObjectPrefix("m1/");
    private static final HistoryRecord RECORD = new HistoryRecord(
            HistoryRecord.Kind.RESTORED,
            Instant.parse("2031-03-12T02:00:00Z"),
            "cafe",
            7,
            true,
            Optional.of("a\nb.db"));

    private final MemoryStore store = new MemoryStore(InstantSource.system());

    @Test
    void storesARecordOnceAndListsNoBackupForIt() throws IOException {
        StoredHistory.publish(store, NODE, RECORD, Optional.empty());
        StoredHistory.publish(store, NODE, RECORD, Optional.empty());

        Catalogue catalogue = new CatalogueReader(store, Optional.empty()).read(ObjectPrefix.ROOT);

        assertThat(store.objects()).hasSize(1);
        assertThat(catalogue.entries()).isEmpty();
        assertThat(catalogue.history().recordsOf(NODE)).containsExactly(RECORD);
        assertThat(catalogue.history().recordsOf(ObjectPrefix.ROOT)).isEmpty();
    }

    @Test
    void trustsOnlyTheRequiredSignature(@TempDir Path directory) throws IOException {
        TestKey key = TestKey.in(directory, "own");
        var verifier = Optional.of(ManifestVerifier.of(List.of(key.publicPem()), ManifestVerifier.Demand.REQUIRED));
        StoredHistory.publish(store, NODE, RECORD, Optional.empty());
        StoredHistory.publish(
                store, NODE, RECORD, Optional.of(TestKey.in(directory, "other").signer()));

        assertThat(read(verifier).records()).isEmpty();
        assertThat(read(verifier).ignored().toString()).contains("has no signature", "not trusted");

        StoredHistory.publish(store, NODE, RECORD, Optional.of(key.signer()));

        assertThat(read(verifier).records()).containsExactly(RECORD);
        assertThat(read(Optional.empty()).records()).containsExactly(RECORD);
    }

    @Test
    void ignoresARecordThatIsCutAnywhere() throws IOException {
        StoredHistory.publish(store, NODE, RECORD, Optional.empty());
        StoredObject whole = store.objects().getFirst();

        for (long left = whole.size(); left > 0; left--) {
            store.alter(whole.key().value(), bytes -> Arrays.copyOf(bytes, bytes.length - 1));

            assertThat(read(Optional.empty()))
                    .isEqualTo(new StoredHistory(Map.of(), List.of(whole.key() + ": it is damaged")));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"format\":2}|newer version",
                "{\"format\":1}|unreadable",
                "{\"format\":1,\"history\":{\"kind\":\"UNDONE\",\"time\":\"+1000000000-01-01T00:00:00Z\",\"clusterId\":\"a\",\"revision\":0,\"uniqueClusterId\":true}}|years 0 to 9999",
                "{\"format\":1,\"history\":{\"kind\":\"MOVED\"}}|unreadable"
            })
    void ignoresWhatItDoesNotUnderstand(String line, String reason) throws IOException {
        byte[] file = (line + "\n").getBytes(StandardCharsets.UTF_8);
        store.put(BackupKeys.historyRecord(NODE, RECORD.time(), Sha256.hexOf(file)), file);

        assertThat(read(Optional.empty()).records()).isEmpty();
        assertThat(read(Optional.empty()).ignored()).singleElement().asString().contains(reason);
    }

    private StoredHistory read(Optional<ManifestVerifier> verifier) throws IOException {
        return StoredHistory.read(store, store.objects(), verifier);
    }
}
