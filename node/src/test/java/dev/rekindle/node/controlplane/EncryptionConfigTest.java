package dev.rekindle.node.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class EncryptionConfigTest {
    @Test
    void findsFileWithKeysAmongFilesThatMentionTheKind() {
        var files = new TreeMap<String, FileArchive.Entry>();
        files.put(
                "/etc/a.yaml",
                new FileArchive.Entry(ByteString.copyFromUtf8("note: EncryptionConfiguration"), 0600, ""));
        assertThat(EncryptionConfig.fileIn(new FileArchive(files))).isEmpty();

        String yaml = """
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [{aescbc: {keys: [{name: a, secret: AAAA}]}}]}]
                """;
        files.put("/etc/b.yaml", new FileArchive.Entry(ByteString.copyFromUtf8(yaml), 0600, ""));
        assertThat(EncryptionConfig.fileIn(new FileArchive(files))).contains("/etc/b.yaml");
    }
}
