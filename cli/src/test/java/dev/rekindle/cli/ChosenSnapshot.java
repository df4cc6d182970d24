package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.node.controlplane.EncryptionConfig;
import dev.rekindle.recovery.source.OpenedSnapshot;
import dev.rekindle.source.Caller;
import dev.rekindle.source.failure.ErrorReports;
import dev.rekindle.source.flags.RecoverFlags;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * What the source flags of {@code recover} lead to.
 *
 * @param text the notes and the description
 */
public record ChosenSnapshot(
        long revision, List<String> keys, String text, String options, EncryptionConfig encryption) {
    /** Also checks that the printed options select the same snapshot. */
    public static ChosenSnapshot of(Object... flags) throws Exception {
        ChosenSnapshot first = once(flags);
        ChosenSnapshot again = once((Object[]) first.options.replace("'", "").split(" ", -1));
        assertThat(again.revision).isEqualTo(first.revision);
        assertThat(again.options).isEqualTo(first.options);
        return first;
    }

    /** Returns the error as a user sees it. */
    public static String refusal(Object... flags) {
        return ErrorReports.of(assertThatThrownBy(() -> once(flags)).actual()).toText();
    }

    /** Also checks that the open copy has no name. */
    public static ChosenSnapshot once(Object... flags) throws Exception {
        Path scratch = Files.createTempDirectory(Path.of("target"), "scratch");
        var user = new User(Map.of("TMPDIR", scratch.toString()), new StringBuilder());
        try (OpenedSnapshot snapshot = OpenedSnapshot.open(
                CommandLine.populateCommand(
                        new RecoverFlags(),
                        Stream.of(flags).map(String::valueOf).toArray(String[]::new)),
                user)) {
            assertThat(scratch).isEmptyDirectory();
            return new ChosenSnapshot(
                    snapshot.file().revision(),
                    snapshot.file().list(new byte[0]).stream()
                            .map(row -> StandardCharsets.UTF_8
                                    .decode(row.key().asByteBuffer())
                                    .toString())
                            .toList(),
                    user.notes + snapshot.description(),
                    snapshot.options(),
                    snapshot.encryptionConfig());
        } finally {
            Files.delete(scratch);
        }
    }

    private record User(Map<String, String> environment, StringBuilder notes) implements Caller {
        @Override
        public void note(String text) {
            notes.append(text).append('\n');
        }
    }
}
