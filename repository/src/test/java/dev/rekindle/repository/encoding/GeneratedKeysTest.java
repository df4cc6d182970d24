package dev.rekindle.repository.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.common.keys.KeyPairText;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The module common writes Tink's format without Tink, so Tink is the oracle. */
class GeneratedKeysTest {
    @Test
    void tinkReadsTheKeysAndWritesThemBackUnchanged() throws Exception {
        KeyPairText pair = KeyPairText.forEncryption();
        // Tink also checks that the two halves belong together.
        PrivateKeys parsed = PrivateKeys.parse(pair.privateKey(), "generated");

        assertThat(parsed.json().strip()).isEqualTo(pair.privateKey());
        assertThat(parsed.publicKey().json().strip()).isEqualTo(pair.publicKey());
        assertThat(KeyPairText.recipientsOf(parsed.json())).containsExactly(pair.publicKey());
        assertThat(KeyPairText.recipientsOf(pair.publicKey().replace(",", ",\n ")))
                .containsExactly(pair.publicKey());
        assertThat(KeyPairText.recipientsOf(pair.privateKey().substring(1))).isEmpty();
    }

    @Test
    void findsTheRecipientOfAKeyThatTinkGenerated() throws Exception {
        Path keys = Path.of("../test/released/src/test/resources/777ecb5/keys");

        assertThat(KeyPairText.recipientsOf(Files.readString(keys.resolve("escrow.key"))))
                .containsExactly(Files.readString(keys.resolve("escrow.pub")).strip());
    }
}
