package dev.rekindle.cli.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.cli.CommandLineRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One run of {@code rekindle salvage}. Every run checks what must hold for any input. */
record SalvageRun(CommandLineRun run, Path file) {
    private static final String SECRET_IN_BASE64 = Base64.getEncoder().encodeToString(Clients.bytes(Clients.SECRET));

    /** Salvages into a new file below {@code scratch}. The arguments start with the data directories. */
    static SalvageRun of(Path scratch, Object... arguments) throws IOException {
        Path directory = Files.createTempDirectory(scratch, "salvaged");
        Path file = directory.resolve("salvaged.db");
        var words = new ArrayList<Object>(List.of("-o", "json", "salvage", "--to", file.toString()));
        words.addAll(List.of(arguments));
        var salvaged = new SalvageRun(readOnly(words.toArray()), file);
        if (salvaged.exists()) {
            salvaged.assertConsistent();
            assertThat(directory.toFile().list()).containsOnly("salvaged.db", "salvaged.db.manifest.json");
        } else {
            assertThat(salvaged.run.exit()).as("%s", salvaged).isIn(20, 30, 40);
            assertThat(directory).isEmptyDirectory();
        }
        return salvaged;
    }

    /** Runs a command that must change no argument of the type {@link Path}, and print no value or password. */
    static CommandLineRun readOnly(Object... arguments) throws IOException {
        List<Object> flat = flat(arguments);
        List<Path> inputs = flat.stream()
                .filter(Path.class::isInstance)
                .map(Path.class::cast)
                .toList();
        List<String> before = DataDirs.fingerprint(inputs);
        CommandLineRun run = CommandLineRun.of(flat.toArray());
        assertThat(DataDirs.fingerprint(inputs)).as("the input of %s", run).isEqualTo(before);
        assertThat(run.out() + run.err()).doesNotContain(Clients.SECRET, SECRET_IN_BASE64, "$2a$", "\tat ");
        return run;
    }

    private static List<Object> flat(Object... arguments) {
        return Arrays.stream(arguments)
                .<Object>flatMap(word -> word instanceof List<?> list ? list.stream() : Stream.of(word))
                .toList();
    }

    static CommandLineRun diagnose(Object... arguments) throws IOException {
        CommandLineRun run = readOnly("-o", "json", "diagnose", flat(arguments));
        assertThat(run.json().path("sound").asBoolean()).as("%s", run).isEqualTo(run.exit() == 0);
        return run;
    }

    static List<String> kinds(CommandLineRun diagnosis) {
        return diagnosis.json().path("findings").findValuesAsText("kind");
    }

    boolean exists() {
        return Files.exists(file);
    }

    JsonNode json() {
        return run.json();
    }

    String label() {
        return exists() ? json().path("label").asText() : "nothing";
    }

    boolean isComplete() {
        return json().path("complete").asBoolean();
    }

    long revision() {
        return json().path("revision").asLong();
    }

    long exactRevision() {
        return json().path("exactRevision").asLong();
    }

    String base() {
        return json().at("/base/kind").asText();
    }

    String notes() {
        return json().path("notes").toString();
    }

    Contents contents() throws IOException {
        assertThat(exists()).as("a file from %s", run).isTrue();
        return Contents.of(file);
    }

    SalvageRun assertIs(String label, String base) {
        assertThat(label() + " from " + base()).as("%s", run).isEqualTo(label + " from " + base);
        return this;
    }

    /** Asserts that the result reaches the log's end, and is what etcd stored. */
    SalvageRun assertHas(Contents expected) throws IOException {
        return assertHas(expected, true);
    }

    SalvageRun assertHas(Contents expected, boolean complete) throws IOException {
        Contents actual = contents();
        assertThat(isComplete()).as("%s", run).isEqualTo(complete);
        explained(() -> actual.assertSameAs(expected));
        return this;
    }

    /** Asserts that the result is right as far as it claims to be. */
    SalvageRun assertTrueTo(History history) throws IOException {
        if (exists() && exactRevision() > 0) {
            assertThat(exactRevision()).as("%s", run).isLessThanOrEqualTo(history.revision());
            assertRightUpTo(exactRevision(), history);
        }
        return this;
    }

    void assertRightUpTo(long revision, History history) throws IOException {
        Contents actual = contents();
        List<History.Row> claimed =
                actual.rows().stream().filter(row -> row.revision() <= revision).toList();
        explained(() -> {
            assertThat(Contents.firstNotIn(claimed, history.rows()))
                    .as("rows that etcd never had")
                    .isEmpty();
            if (revision >= actual.compacted()) {
                Contents.assertSameRows(
                        "the keys at revision " + revision,
                        History.keysAt(claimed, revision).values(),
                        history.keysAt(revision).values());
                Predicate<History.Row> kept = row -> row.revision() > actual.compacted() && row.revision() <= revision;
                Contents.assertSameRows(
                        "the changes",
                        claimed.stream().filter(kept).toList(),
                        history.rows().stream().filter(kept).toList());
            }
        });
    }

    private void assertConsistent() throws IOException {
        boolean exact = label().equals("exact");
        assertThat(label()).as("%s", run).isIn("exact", "unconfirmed", "partial");
        assertThat(run.exit()).as("%s", run).isEqualTo(exact && isComplete() ? 0 : 30);
        assertThat(Files.readString(Path.of(file + ".manifest.json")))
                .contains('"' + label() + '"')
                .doesNotContain(Clients.SECRET);
        Contents contents = contents();
        assertThat(contents.revision()).as("the file of %s", run).isEqualTo(revision());
        assertThat(contents.alarms()).as("alarms after %s", run).isZero();
        assertThat(exactRevision()).as("%s", run).isBetween(exact ? revision() : 0, revision());
        if (exact) {
            assertThat(contents.keys().values())
                    .as("leases after %s", run)
                    .allMatch(row -> row.lease() == 0 || contents.leases().containsKey(row.lease()));
        } else {
            assertThat(json().path("doubts")).as("%s", run).isNotEmpty();
        }
    }

    private void explained(Runnable assertions) {
        try {
            assertions.run();
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nafter " + run, e);
        }
    }
}
