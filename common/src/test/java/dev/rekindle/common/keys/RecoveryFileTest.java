package dev.rekindle.common.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryFileTest {
    @Test
    void readsWhatItWritesAndNeverOverwrites(@TempDir Path directory) throws Exception {
        var recovery = new RecoveryFile(
                "s3://b/?region=r&addressing=path", List.of("{\"a\":\"\\u0026\"}"), List.of("a\nb"), Optional.of("c"));
        Path file = directory.resolve("prod.recovery");
        KeyFileWriter.create(file, recovery.toText("prod.recovery"), "rw-------");

        assertThatThrownBy(() -> KeyFileWriter.create(file, "", "rw-------"))
                .isInstanceOf(FileAlreadyExistsException.class);
        assertThat(RecoveryFile.read(file)).isEqualTo(recovery);
        assertThat(file).content().contains(recovery.location(), "forge backups", "replace the signing key");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                 | damaged
            {"decryptKeys": [canary                            | damaged
            {"location": "s3://b", "decryptKeys": ["canary"]}  | damaged
            {"format": 2}                                      | later release
            """)
    void refusesOtherFilesWithoutQuotingThem(String text, String message, @TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("file"), text);

        assertThatThrownBy(() -> RecoveryFile.read(file))
                .hasMessageContaining(message)
                .hasMessageNotContaining("canary")
                .hasNoCause();
    }
}
