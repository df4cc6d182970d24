package dev.rekindle.localize.source;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rekindle.testing.TestCa;
import dev.rekindle.testing.TestCa.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceTrustStoreTest {
    @Test
    void readsCertificatesAmongKeysAndComments(@TempDir Path directory) throws IOException {
        TestCa authority = TestCa.create("store-ca");
        String key = Files.readString(
                authority.issue(directory, "store", Validity.now()).key());
        String certificate = Files.readString(authority.write(directory));

        assertThatCode(() -> SourceTrustStore.of("\uFEFF# the store's\r\n" + key + certificate.replace("\n", "\r\n")))
                .doesNotThrowAnyException();
        assertThatIllegalArgumentException().isThrownBy(() -> SourceTrustStore.of(key));
    }
}
