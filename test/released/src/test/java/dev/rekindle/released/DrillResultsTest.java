package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.backup.keep.AgentFiles;
import dev.rekindle.backup.keep.KeptDrills;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.drill.check.DrillStepResult;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.manifest.SignatureCheck;
import dev.rekindle.testing.CommandResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses a node's backups after two drills: {@code intact} has passed, and the newer {@code damaged} is suspect. */
class DrillResultsTest {
    @TempDir
    private Path work;

    static Stream<Release> releases() {
        return Release.with("drilled");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void restorePassesOverSuspectBackup(Release release) throws IOException {
        ReleasedStore store = copy(release);

        CommandResult marked = restoreLatest(store, "marked");
        Files.delete(store.find("*.suspect*"));
        CommandResult unmarked = restoreLatest(store, "unmarked");

        assertThat(release.assertAccepted("a suspect mark", marked).err()).contains("damaged-", "suspect");
        assertThat(unmarked.exit()).as("without the mark: %s", unmarked).isEqualTo(ExitCode.SNAPSHOT.status());
    }

    @ParameterizedTest
    @MethodSource("releases")
    void pruneKeepsIntactBackupBeforeSuspectOne(Release release) throws IOException {
        ReleasedStore store = copy(release);
        Path intact = store.find("intact-*.db");
        List<String> prune = List.of("prune", store.url(), "--keep-last=1", "--min-age=1s");

        release.assertAccepted("a suspect mark", RekindleCommand.run(prune));
        assertThat(intact).as("the last intact backup of release %s", release).exists();

        Files.delete(store.find("*.suspect*"));
        RekindleCommand.run(prune).orFail();
        assertThat(intact).as("the same backup without the mark").doesNotExist();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void listsNoMarkOrReportAsForeignObject(Release release) {
        CommandResult list = RekindleCommand.run("list", release.file("drilled").toUri(), "--output=json");

        assertThat(release.assertAccepted("drilled backups", list).json().path("entries"))
                .map(entry -> entry.path("state").asText())
                .containsExactly("Suspect", "Complete");
    }

    /** A round trip shows which fields the current build understands. It would ignore a file that it cannot parse. */
    @ParameterizedTest
    @MethodSource("releases")
    void readsEveryFieldOfDrillHistory(Release release) throws IOException {
        String name = ".rekindle-drills-v1.json";

        KeptDrills drills = new AgentFiles(release.file("drilled")).drills();
        new AgentFiles(work).write(drills);

        JsonNode understood = Release.parse(Release.text(work.resolve(name)));
        assertThat(JsonComparison.losses(release.json("drilled/" + name), understood))
                .as("what today's build does not read from the drills of release %s", release)
                .isEmpty();
        assertThat(drills.last().flatMap(KeptDrills.Run::failure)).contains("DigestMismatch");
        assertThat(drills.passed().getFirst().steps()).isNotEmpty().allMatch(DrillStepResult::verified);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void findsAndVerifiesSignedReports(Release release) throws IOException {
        KeptDrills drills = new AgentFiles(release.file("drilled")).drills();
        var verifier = ManifestVerifier.of(List.of(release.file("keys/signing.pub")), ManifestVerifier.Demand.REQUIRED);

        for (var run : List.of(drills.passed().getFirst(), drills.last().orElseThrow())) {
            String report = "drilled/" + run.report().orElseThrow();
            byte[] page = Files.readAllBytes(release.file(report));
            byte[] signature = Files.readAllBytes(release.file(report + ".sig"));

            assertThat(verifier.check(page, Optional.of(signature), report)).isInstanceOf(SignatureCheck.Signed.class);
            assertThat(new String(page, StandardCharsets.UTF_8))
                    .contains(run.backup().orElseThrow().key());
        }
    }

    /** With the recorded versions, prune would take the backups for copies, read them, and so need no mark. */
    private ReleasedStore copy(Release release) throws IOException {
        return ReleasedStore.copy(release, "drilled", work.resolve("store"));
    }

    private CommandResult restoreLatest(ReleasedStore store, String dataDir) {
        return RekindleCommand.run("restore", "--latest", store.url(), "--data-dir", work.resolve(dataDir));
    }
}
