package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.keys.KeyFileWriter;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.manifest.SigningKeys;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code rekindle key generate}. */
@Command(
        name = "generate",
        header = "Generates a key pair.",
        description = {
            "By default the pair is for encryption. A backup is encrypted for at least two public keys (--recipient), usually the operator's key and"
                    + " an escrow key that is kept offline. Any one of the private keys can restore it (--decrypt-key). If all of them"
                    + " are lost, the backup cannot be restored.",
            "",
            "With --signing the pair is for signatures. Backups are signed with the private key (--sign-key) and checked with the"
                    + " public key (--verify-key).",
            "",
            "Existing files are never overwritten."
        },
        footer = {
            "  rekindle key generate --private operator.key --public operator.pub",
            "  rekindle key generate --private escrow.key --public escrow.pub",
            "  rekindle key generate --signing --private backup.key --public backup.pub"
        })
final class KeyGenerateCommand implements Subcommand {
    @Option(
            names = "--private",
            paramLabel = "FILE",
            required = true,
            description = "File for the private key, created with mode 0600.")
    private Path privateFile = Path.of("");

    @Option(names = "--public", paramLabel = "FILE", required = true, description = "File for the public key.")
    private Path publicFile = Path.of("");

    @Option(names = "--signing", description = "Generate signing keys (Ed25519, PEM) instead of encryption keys.")
    private boolean signing;

    @Override
    public void run(Console console) throws Exception {
        if (signing) {
            SigningKeys pair = SigningKeys.generate();
            write(privateFile, pair.privatePem(), "rw-------");
            write(publicFile, pair.publicPem(), "rw-r--r--");
            console.result(new Generated(pair.id(), Purpose.SIGNING, privateFile, publicFile));
        } else {
            PrivateKeys pair = PrivateKeys.generate();
            write(privateFile, pair.json() + "\n", "rw-------");
            write(publicFile, pair.publicKey().json() + "\n", "rw-r--r--");
            console.result(new Generated(pair.publicKey().id(), Purpose.ENCRYPTION, privateFile, publicFile));
        }
    }

    static void write(Path file, String text, String mode) throws CommandFailedException {
        try {
            KeyFileWriter.create(file, text, mode);
        } catch (FileAlreadyExistsException e) {
            throw new ErrorReport(
                            ExitCode.TARGET,
                            "KeyExists",
                            file + " already exists and will not be overwritten",
                            "",
                            "",
                            "choose another name; existing backups may depend on this key")
                    .asException();
        } catch (IOException e) {
            throw ErrorReports.of(e).during("writing " + file).asException();
        }
    }

    /** The purpose of a key pair, with a usage hint for each key. */
    private enum Purpose {
        ENCRYPTION(
                "keep it safe and secret: it decrypts every backup encrypted for it (--decrypt-key)",
                "for rekindle backup --recipient"),
        SIGNING(
                "keep it secret: anyone who has it can sign (rekindle backup --sign-key)",
                "for checking signatures (--verify-key)");

        private final String ofPrivate;
        private final String ofPublic;

        Purpose(String ofPrivate, String ofPublic) {
            this.ofPrivate = ofPrivate;
            this.ofPublic = ofPublic;
        }
    }

    private record Generated(String id, Purpose purpose, Path privateFile, Path publicFile) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            out.line("key " + id);
            out.line("  private  " + privateFile + "  " + purpose.ofPrivate);
            out.line("  public   " + publicFile + "  " + purpose.ofPublic);
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeStringField("id", id);
            json.writeStringField("purpose", purpose.name().toLowerCase(Locale.ROOT));
            json.writeStringField("private", privateFile.toString());
            json.writeStringField("public", publicFile.toString());
            json.writeEndObject();
        }
    }
}
