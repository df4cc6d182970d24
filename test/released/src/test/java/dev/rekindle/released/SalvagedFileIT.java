package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No release selects, counts or deletes an unconfirmed or partial salvage. */
@Core
class SalvagedFileIT {
    private final Instant now = Instant.now();

    @TempDir
    private Path directory;

    private ReleasedStore store;
    private Path original;

    @BeforeEach
    void createStore() throws IOException {
        store = new ReleasedStore(Files.createDirectory(directory.resolve("store")));
        original = new ReleasedStore(Release.all().getFirst().file("store")).plainSnapshot();
    }

    @Test
    void thisReleaseLeavesItAlone() throws IOException {
        Cli current = new Cli(RekindleCommand::run);

        assertThat(assertLeavesItAlone(current).exit()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a26fbee", "777ecb5", "267ccc96"})
    @Tag("soak")
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void earlierReleaseLeavesItAlone(String commit) throws IOException {
        Cli earlier = build(commit);

        CommandResult latest = assertLeavesItAlone(earlier);

        // Since 267ccc96, a release does not skip a newer backup that it cannot read.
        assertThat(latest.exit() != 0).as("%s", latest).isEqualTo(commit.equals("267ccc96"));
        CommandResult named =
                earlier.run("restore", "--from", store.url() + "partial.db", "--data-dir", directory.resolve("named"));
        assertThat(named.err()).contains("format is 3", "use a newer one");
        assertThat(directory.resolve("named/member")).doesNotExist();

        Path exact = put("exact", 1, labelled(Salvaged.Label.EXACT));
        assertThat(earlier.run("restore", "--latest", store.url(), "--data-dir", directory.resolve("exact"))
                        .orFail()
                        .toString())
                .contains("exact.db");
        // It would drop the fields that it does not know.
        assertThat(earlier.run("copy", exact.toUri(), directory.toUri()).err()).contains("would lose them");
    }

    /** Returns the result of a restore of the latest backup while the salvages are newer. */
    private CommandResult assertLeavesItAlone(Cli cli) throws IOException {
        Path oldest = put("oldest", 9, UnaryOperator.identity());
        Path older = put("older", 8, UnaryOperator.identity());
        Path lost = put("lost", 10, labelled(Salvaged.Label.PARTIAL));
        Files.delete(lost);
        Path partial = put("partial", 6, labelled(Salvaged.Label.PARTIAL));
        Path unconfirmed = put("unconfirmed", 5, labelled(Salvaged.Label.UNCONFIRMED));

        assertThat(cli.run("list", store.url()).out()).contains("2 backups");
        CommandResult latest = cli.run("restore", "--latest", store.url(), "--data-dir", directory.resolve("latest"));
        if (latest.exit() == 0) {
            assertThat(latest.err()).containsPattern("restoring .*/older.db").contains("unconfirmed.db", "partial.db");
        } else {
            assertThat(latest.err()).contains("format is 3", "name the backup to use");
        }
        cli.run("prune", store.url(), "--keep-last=1", "--min-age=1ms");
        assertThat(List.of(oldest, older)).allMatch(Files::exists);

        Path newest = put("newest", 3, UnaryOperator.identity());
        cli.run("prune", store.url(), "--keep-last=2", "--min-age=1ms").orFail();

        assertThat(oldest).doesNotExist();
        assertThat(List.of(newest, older, partial, unconfirmed, manifestOf(lost)))
                .allMatch(Files::exists);
        return latest;
    }

    private static UnaryOperator<Manifest> labelled(Salvaged.Label label) {
        return manifest ->
                manifest.withSalvage(new Salvaged(label, manifest.snapshot().revision(), true, List.of()));
    }

    private Path put(String name, int hoursAgo, UnaryOperator<Manifest> change) throws IOException {
        Instant time = now.minus(Duration.ofHours(hoursAgo));
        Path file = Files.copy(original, store.directory().resolve(name + ".db"));
        Files.setLastModifiedTime(file, FileTime.from(time));
        Manifest old = ManifestJson.read(manifestOf(original));
        var manifest = new Manifest(
                Manifest.FORMAT,
                new Manifest.StoredBytes(
                        name + ".db",
                        store.version(name + ".db"),
                        old.object().size(),
                        old.object().sha256(),
                        Optional.empty()),
                old.snapshot(),
                old.source(),
                old.backup(),
                new Manifest.Times(time, time, 0),
                old.tool());
        Files.setLastModifiedTime(
                Files.write(manifestOf(file), ManifestJson.write(change.apply(manifest))), FileTime.from(time));
        return file;
    }

    private static Path manifestOf(Path snapshot) {
        return Path.of(snapshot.toString().replaceFirst("\\.db$", ".manifest.json"));
    }

    private static Cli build(String commit) {
        String jars = Command.of(Path.of("build").toAbsolutePath(), "--cli", commit)
                .within(Duration.ofMinutes(30))
                .run()
                .orFail()
                .out()
                .strip();
        return new Cli(words -> Command.of(
                        Path.of(System.getProperty("java.home"), "bin", "java"),
                        Stream.concat(
                                        Stream.of(
                                                "-XX:TieredStopAtLevel=1",
                                                "-cp",
                                                jars + "/*",
                                                "dev.rekindle.cli.Rekindle"),
                                        words.stream())
                                .toArray(String[]::new))
                .run());
    }

    private record Cli(Function<List<String>, CommandResult> program) {
        CommandResult run(Object... words) {
            return program.apply(Stream.of(words).map(String::valueOf).toList());
        }
    }
}
