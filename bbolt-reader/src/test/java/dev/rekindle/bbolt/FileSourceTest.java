package dev.rekindle.bbolt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSourceTest {
    @Test
    void returnsTheSameBytesInAnyOrderOfReads(@TempDir Path directory) throws IOException {
        var random = new Random(1);
        var content = new byte[1_000_003];
        random.nextBytes(content);
        try (FileSource source = FileSource.open(Files.write(directory.resolve("file"), content))) {
            int position = 0;
            for (int i = 0; i < 5_000; i++) {
                int length = random.nextInt(random.nextInt(20) == 0 ? 200_000 : 9_000);
                int end = Math.min(content.length, position + length);

                assertThat(Arrays.mismatch(source.read(position, length), Arrays.copyOfRange(content, position, end)))
                        .as("%d bytes at %d", length, position)
                        .isEqualTo(-1);

                position = position == content.length || random.nextInt(100) == 0
                        ? random.nextInt(content.length)
                        : Math.min(content.length, position + random.nextInt(9_000));
            }
        }
    }
}
