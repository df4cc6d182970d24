package dev.rekindle.cli;

import dev.rekindle.cli.terminal.OutputOptions;
import dev.rekindle.cli.terminal.ToolVersion;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ScopeType;

/** The {@code rekindle} root command. */
@Command(
        name = "rekindle",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        scope = ScopeType.INHERIT,
        abbreviateSynopsis = true,
        synopsisSubcommandLabel = "COMMAND",
        optionListHeading = "%nOptions:%n",
        parameterListHeading = "%nParameters:%n",
        commandListHeading = "%nCommands:%n",
        descriptionHeading = "%n",
        footerHeading = "%nExamples:%n",
        sortOptions = false,
        header = "Backs up, verifies and restores etcd.",
        footer = {
            "  rekindle snapshot save --endpoints http://127.0.0.1:2379 new.db",
            "  rekindle snapshot verify backup.db",
            "  rekindle snapshot restore backup.db --data-dir restored.etcd"
        })
final class RootCommand {
    @Mixin
    private final OutputOptions output;

    /** Sets help text for the root command only. Subcommands would inherit it from the annotation. */
    static void describe(UsageMessageSpec root) {
        root.description(
                "The result goes to stdout, as text or with -o json as one JSON object; notes, progress and errors go to stderr."
                        + " With -o json, errors are also printed to stdout as a JSON object.");
        Map<String, String> exitCodes = new LinkedHashMap<>();
        exitCodes.put("0", "Success, or nothing to do.");
        exitCodes.put("10", "Environment failure: disk, network, permissions or etcd. A retry may succeed.");
        exitCodes.put("20", "The snapshot is invalid or is not the expected one. A retry will not help.");
        exitCodes.put("30", "The target cannot be used in its current state. Manual action is needed.");
        exitCodes.put("40", "Invalid arguments or options.");
        exitCodes.put("130", "Interrupted by Ctrl-C.");
        exitCodes.put("143", "Terminated by SIGTERM, for example by the container runtime.");
        root.exitCodeListHeading("%nExit codes:%n");
        root.exitCodeList(exitCodes);
    }

    RootCommand(OutputOptions output) {
        this.output = output;
    }

    @Override
    public String toString() {
        return "rekindle -o " + output.format();
    }
}
