package dev.rekindle.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A saved snapshot gets the manifest of a salvage. Each command that names it shows the label. */
class SalvageLabelIT {
    @TempDir
    private Path directory;

    private EtcdProcess etcd;
    private Path store;
    private Path file;
    private Path manifest;

    @BeforeEach
    void save(@EtcdBinary EtcdProcess started) throws IOException {
        etcd = started;
        store = Files.createDirectory(directory.resolve("store"));
        file = store.resolve("saved.db");
        manifest = store.resolve("saved.db.manifest.json");
        etcd.api().put("/shop/a", "1");
        CommandLineRun.of("snapshot", "save", "--endpoints", etcd.clientUrl(), file)
                .orFail();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            EXACT       | true  | note: it is salvaged, exact up to revision 2
            EXACT       | false | warning: it is salvaged, exact up to revision 2; the salvage stopped before the end
            UNCONFIRMED | true  | warning: it is salvaged, unconfirmed
            PARTIAL     | true  | warning: it is salvaged, partial: keys may be missing
            """)
    void showsTheLabel(Salvaged.Label label, boolean complete, String line) throws IOException {
        var salvaged = new Salvaged(label, 2, complete, List.of("a note"));
        label(salvaged);
        Path copy = directory.resolve("copy.db");

        for (CommandLineRun run : List.of(
                CommandLineRun.of("restore", "--from", file, "--data-dir", directory.resolve("a")),
                CommandLineRun.of("snapshot", "restore", file, "--data-dir", directory.resolve("b")),
                CommandLineRun.of("snapshot", "verify", file),
                CommandLineRun.of("snapshot", "status", file),
                CommandLineRun.of("recover", "--file", file, "--endpoints", etcd.clientUrl(), "--prefix", "/shop/"),
                CommandLineRun.of("copy", file, copy))) {
            assertThat(run.orFail().out() + run.err()).contains(line);
        }
        assertThat(json("snapshot", "restore", file, "--data-dir", directory.resolve("c"))
                        .path("warnings")
                        .valueStream()
                        .map(JsonNode::asText))
                .containsExactlyElementsOf(salvaged.warning().stream().toList());
        for (String command : List.of("verify", "status")) {
            assertThat(json("snapshot", command, copy).at("/salvage/label").asText())
                    .isEqualTo(label.toString());
        }
        assertThat(CommandLineRun.of("list", store.toUri()).out())
                .contains(salvaged.describe())
                .doesNotContain("not trusted");
        JsonNode entry = json("list", store.toUri()).at("/entries/0");
        assertThat(entry.at("/salvage/label").asText()).isEqualTo(label.toString());
        assertThat(entry.path("verified").asBoolean()).isEqualTo(salvaged.isExact());
    }

    @Test
    void drillWarnsInItsReport() throws IOException {
        label(new Salvaged(Salvaged.Label.PARTIAL, 0, true, List.of()));

        JsonNode report = json(
                "drill",
                "--from",
                file,
                "--etcd",
                EtcdVersion.V3_6.binaries().etcd().resolveSibling(""));

        assertThat(report.path("warnings").toString()).contains("salvaged, partial");
    }

    @Test
    void inexactSalvageIsNeitherLatestNorEvidence() throws IOException {
        etcd.api().put("/shop/b", "2");
        CommandLineRun.of("backup", "--endpoints", etcd.clientUrl(), "--to", store.toUri())
                .orFail();
        // As evidence, a later snapshot with a lower revision would show that etcd went back.
        Manifest saved = ManifestJson.read(manifest);
        Instant later = Instant.now();
        Files.write(
                manifest,
                ManifestJson.write(new Manifest(
                        saved.format(),
                        saved.object(),
                        saved.snapshot(),
                        saved.source(),
                        saved.backup(),
                        new Manifest.Times(later, later, 0),
                        saved.tool())));
        label(new Salvaged(Salvaged.Label.UNCONFIRMED, 0, true, List.of()));

        JsonNode restored = json("restore", "--latest", store.toUri(), "--data-dir", directory.resolve("a"));

        assertThat(restored.path("revision").asLong()).isEqualTo(3);
        assertThat(restored.path("warnings"))
                .singleElement()
                .asString()
                .contains("skipped saved.db", "salvaged, unconfirmed");
    }

    @Test
    void statusNeedsNoValidManifest() throws IOException {
        Files.writeString(manifest, "{");

        assertThat(json("snapshot", "status", file).has("salvage")).isFalse();
    }

    private void label(Salvaged salvaged) throws IOException {
        Files.write(manifest, ManifestJson.write(ManifestJson.read(manifest).withSalvage(salvaged)));
    }

    private static JsonNode json(Object... words) {
        return CommandLineRun.inJson(words).orFail().json();
    }
}
