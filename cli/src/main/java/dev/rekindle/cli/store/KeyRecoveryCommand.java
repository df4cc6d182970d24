package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.keys.RecoveryFile;
import dev.rekindle.common.text.UserInput;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rekindle key recovery}. */
@Command(
        name = "recovery",
        header = "Writes the file that restores a control plane on an empty machine.",
        description = {
            "It has a private key, the key that checks signatures, the location of the backups and the command to run. Keep it secret and outside"
                    + " the cluster, with the store's credentials, which it does not contain. An existing file is never overwritten."
        },
        footer = {
            "  rekindle key recovery new.recovery --location s3://backups/prod/ \\",
            "      --decrypt-key recipient.key --verify-key backup.pub"
        })
final class KeyRecoveryCommand implements Subcommand {
    @Parameters(paramLabel = "FILE", description = "The recovery file, created with mode 0600.")
    private Path file = Path.of("");

    @Option(names = "--location", paramLabel = "URL", required = true, description = "The --to of the nodes' backups.")
    private String location = "";

    @Option(
            names = "--decrypt-key",
            paramLabel = "FILE",
            description = "The private key of a --recipient. Can be repeated.")
    private List<Path> decrypting = List.of();

    @Option(
            names = "--verify-key",
            paramLabel = "FILE",
            description = "The public half of a --sign-key. Can be repeated.")
    private List<Path> verifying = List.of();

    @Override
    public void run(Console console) throws Exception {
        StoreUrl url = StoreArgument.parse(location);
        if (decrypting.isEmpty() || verifying.isEmpty()) {
            throw ErrorReport.usage(
                            "a recovery file needs --decrypt-key and --verify-key",
                            "create them with rekindle key generate, and with rekindle key generate --signing")
                    .asException();
        }
        List<String> decryptKeys = new ArrayList<>();
        for (Path key : decrypting) {
            decryptKeys.add(PrivateKeys.read(key).json());
        }
        List<String> verifyKeys = new ArrayList<>();
        for (Path key : verifying) {
            verifyKeys.add(UserInput.decode(Files.readAllBytes(key)));
        }
        var recovery = new RecoveryFile(UserInput.value(location), decryptKeys, verifyKeys, Optional.empty());
        // The keys are checked as a restore will read them.
        var _ = new KeyFiles(List.of(), List.of(), Optional.of(recovery)).verifier();
        String name = String.valueOf(file.getFileName());
        KeyGenerateCommand.write(file, recovery.toText(name), "rw-------");
        console.result(new Written(file, url, RecoveryFile.command(name)));
    }

    private record Written(Path file, StoreUrl location, String command) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            out.line("written: " + file + ", for the backups in " + location);
            out.line("  keep it secret and outside the cluster, with the store's credentials");
            out.line("  to restore: " + command);
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeStringField("file", file.toString());
            json.writeStringField("location", location.toString());
            json.writeStringField("command", command);
            json.writeEndObject();
        }
    }
}
