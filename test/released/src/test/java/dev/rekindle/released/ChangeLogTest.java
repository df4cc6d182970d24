package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.testing.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A released change log stays readable, and keeps its base. {@link BackupsIT} replays it. */
class ChangeLogTest {
    @TempDir
    private Path work;

    static Stream<Release> releases() {
        return Release.with("continuous-log.json");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void readsEveryChange(Release release) {
        CommandResult log = RekindleCommand.run(
                "log",
                release.file("continuous").toUri(),
                "--decrypt-key=" + release.file("keys/operator.key"),
                "--verify-key=" + release.file("keys/signing.pub"),
                "--output=json");

        JsonNode today = release.assertAccepted("a change log", log).json();
        assertThat(log.out()).contains("key1", "key29", "leased");
        assertThat(JsonComparison.losses(release.json("continuous-log.json"), today))
                .as("what today's build does not read from a change log of release %s", release)
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void pinProtectsBaseFromPrune(Release release) throws IOException {
        Path base =
                ReleasedStore.copyUnchanged(release.file("continuous"), work).find("*.db.gz.enc");
        ReleasedStore store = ReleasedStore.copyUnchanged(release.file("continuous-later"), work);
        List<String> prune = List.of("prune", store.url(), "--keep-last=1", "--min-age=1s");

        release.assertAccepted("a pin", RekindleCommand.run(prune));
        assertThat(base).as("a base that release %s has pinned", release).exists();

        Files.delete(store.find("**.pin"));
        RekindleCommand.run(prune).orFail();
        assertThat(base).as("the same base without its pin").doesNotExist();
    }
}
