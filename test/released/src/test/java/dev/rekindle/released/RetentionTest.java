package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.testing.CommandResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The state that {@code prune --candidates} keeps between passes stays readable. */
class RetentionTest {
    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void deletesCandidatesMarkedByRelease(Release release, @TempDir Path directory) throws Exception {
        ReleasedStore store = ReleasedStore.copy(release, directory.resolve("store"));
        String candidates = Release.text(release.file("candidates.json"));
        var announced = new ArrayList<String>();
        for (JsonNode candidate : release.json("candidates.json").path("candidates")) {
            String manifest = candidate.path("manifest").asText();
            announced.add(manifest);
            candidates = candidates.replace(candidate.path("version").asText(), store.version(manifest));
        }
        Path file = Files.writeString(directory.resolve("candidates.json"), candidates);

        CommandResult pruned =
                RekindleCommand.run("prune", store.url(), "--keep-last", 1, "--min-age", "1s", "--candidates", file);

        release.assertAccepted("a candidates file", pruned);
        assertThat(announced).isNotEmpty();
        try (Stream<Path> left = Files.list(store.directory())) {
            assertThat(left.map(one -> one.getFileName().toString()))
                    .as(
                            "what is left of a store after a pass with the candidates file of release %s; %s",
                            release, pruned)
                    .doesNotContainAnyElementsOf(announced)
                    .isNotEmpty();
        }
    }
}
