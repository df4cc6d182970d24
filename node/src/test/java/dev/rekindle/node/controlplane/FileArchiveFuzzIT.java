package dev.rekindle.node.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rekindle.repository.verify.FilesScan;
import dev.rekindle.testing.Slow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.GZIPOutputStream;

/**
 * Any bytes as a node's files: an archive that stays below its root, or an {@link IOException}. An input is the tar archive without gzip, whose
 * checksum would hide every mutation. A normal test run replays the seeds; with {@code JAZZER_FUZZ=1} Jazzer makes up new ones.
 */
@Slow
class FileArchiveFuzzIT {
    @FuzzTest(maxDuration = "60s")
    void parsesAnyArchive(byte[] tar) throws IOException {
        var zipped = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(zipped)) {
            out.write(tar);
        }
        FileArchive files;
        try {
            files = FileArchive.parse(zipped.toByteArray());
        } catch (IOException _) {
            return;
        }
        long bytes = 0;
        for (var named : files.entries().entrySet()) {
            String below = named.getKey() + "/";
            assertThat(below).startsWith("/").doesNotContain("//", "/./", "/../", "\0");
            assertThat(files.entries().keySet()).noneMatch(other -> other.startsWith(below));
            assertThat(named.getValue().mode()).isBetween(0, 0777);
            bytes += named.getValue().content().size();
        }
        assertThat(bytes).isLessThanOrEqualTo(FilesScan.MAX_BYTES);
        // These parse the files' content.
        var _ = files.certificatesExpire();
        var _ = EncryptionConfig.fileIn(files);
    }
}
