package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.RestoreLocalize;
import dev.rekindle.localize.receipt.Receipt;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Uses a data directory that a release restored twice: as {@code first}, and then as {@code second}, which archived the
 * first.
 */
@Core
class DataDirectoryIT {
    private static final String SECOND = "second";

    @TempDir
    private Path work;

    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void repeatedRestoreChangesNothing(Release release) throws Exception {
        unpack(release);

        CommandResult again = restore(release, "--restore-id", SECOND);

        assertThat(release.assertAccepted("a restored member", again)
                        .json()
                        .path("result")
                        .asText())
                .as(
                        "restore --restore-id %s on a data directory that release %s restored with that id",
                        SECOND, release)
                .isEqualTo("alreadyDone");
        assertThat(token("member")).isEqualTo(SECOND);
    }

    /** A round trip shows which fields the current build understands. */
    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void readsEveryReceiptField(Release release) throws Exception {
        unpack(release);
        byte[] receipt = Files.readAllBytes(data().resolve("member").resolve(Receipt.FILE_NAME));

        byte[] understood = Receipt.parse(receipt).toBytes();

        assertThat(JsonComparison.losses(parse(receipt), parse(understood)))
                .as(
                        "fields of receipts that today's build does not read from members that release %s restored",
                        release)
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void isArchivedByAnotherRestore(Release release) throws Exception {
        unpack(release);

        CommandResult third = restore(release, "--restore-id", "third", "--existing-data", "archive");

        assertThat(release.assertAccepted("a restored member", third)
                        .json()
                        .path("archived")
                        .asText())
                .endsWith("archive-third");
        assertThat(token("member")).isEqualTo("third");
        assertThat(token(".rekindle/archive-third/member")).isEqualTo(SECOND);
        assertThat(token(".rekindle/archive-second/member")).isEqualTo("first");
    }

    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void rollsBackToArchivedData(Release release) throws Exception {
        unpack(release);

        CommandResult back = Command.java()
                .with(List.of("--enable-native-access=ALL-UNNAMED", "-cp"))
                .with(List.of(ClassPath.of(RestoreLocalize.class)
                        + File.pathSeparator
                        + ClassPath.of(ExitCode.class)
                        + File.pathSeparator
                        + ClassPath.of(BboltFile.class)))
                .with(List.of(RestoreLocalize.class.getName(), "--token=" + SECOND, "--role=Rollback"))
                .with(List.of("--termination-log=" + work.resolve("termination"), "--"))
                .with(List.of("etcd", "--name=m", "--data-dir=" + data()))
                .run();

        release.assertAccepted("a restored member", back);
        assertThat(token("member"))
                .as("the member that is in service after a rollback of what release %s had restored", release)
                .isEqualTo("first");
        assertThat(token(".rekindle/rolled-back-second/member")).isEqualTo(SECOND);
    }

    private Path data() {
        return work.resolve("data");
    }

    private void unpack(Release release) {
        Command.of(Path.of("tar"), "-xzf", release.file("data-directory.tar.gz").toString(), "-C", work.toString())
                .run()
                .orFail();
    }

    private CommandResult restore(Release release, String... more) throws Exception {
        ReleasedStore store = ReleasedStore.copy(release, work.resolve("store"));
        var words = new ArrayList<>(List.of("restore", "-o", "json"));
        words.addAll(List.of("--from", store.plainSnapshot().toUri().toString(), "--data-dir", data().toString()));
        words.addAll(List.of(more));
        return RekindleCommand.run(words);
    }

    /** Returns the restore token from a member's receipt. */
    private String token(String member) throws Exception {
        Path receipt = data().resolve(member).resolve(Receipt.FILE_NAME);
        return Receipt.parse(Files.readAllBytes(receipt)).token();
    }

    private static JsonNode parse(byte[] json) {
        return Release.parse(new String(json, StandardCharsets.UTF_8));
    }
}
