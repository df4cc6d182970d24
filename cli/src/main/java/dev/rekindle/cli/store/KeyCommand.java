package dev.rekindle.cli.store;

import dev.rekindle.cli.terminal.CommandGroup;
import java.util.List;
import picocli.CommandLine.Command;

/** The {@code rekindle key} command group. */
@Command(
        name = "key",
        synopsisSubcommandLabel = "COMMAND",
        header = "Generates keys for encrypting and signing backups.",
        description = {
            "An encrypted backup can be read only with the private key of one of its recipients. A signature shows that a backup is yours and was not"
                    + " planted by someone else. Encryption and signatures use separate key pairs:",
            "",
            "              the private key    the public key",
            "  encryption  --decrypt-key      --recipient",
            "  signatures  --sign-key         --verify-key"
        },
        footer = {
            "  rekindle key generate --private operator.key --public operator.pub",
            "  rekindle key generate --signing --private backup.key --public backup.pub"
        })
final class KeyCommand implements CommandGroup {

    @Override
    public List<Object> subcommands() {
        return List.of(new KeyGenerateCommand(), new KeyRecoveryCommand());
    }
}
