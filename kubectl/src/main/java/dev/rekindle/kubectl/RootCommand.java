package dev.rekindle.kubectl;

import dev.rekindle.kubectl.install.InstallCommand;
import dev.rekindle.kubectl.install.UninstallCommand;
import dev.rekindle.kubectl.operation.cli.BackupCommand;
import dev.rekindle.kubectl.operation.cli.CancelCommand;
import dev.rekindle.kubectl.operation.cli.DeleteCommand;
import dev.rekindle.kubectl.operation.cli.EnableCommand;
import dev.rekindle.kubectl.operation.cli.RestoreCommand;
import dev.rekindle.kubectl.operation.cli.ScheduleCommand;
import dev.rekindle.kubectl.operation.cli.WaitCommand;
import dev.rekindle.kubectl.status.DestinationsCommand;
import dev.rekindle.kubectl.status.ListCommand;
import dev.rekindle.kubectl.status.StatusCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The list of commands, and the help that leads from nothing to a restore. */
@Command(
        name = "kubectl rekindle",
        subcommands = {
            // Setup
            InstallCommand.class,
            UninstallCommand.class,

            // Backup and restore
            EnableCommand.class,
            BackupCommand.class,
            ScheduleCommand.class,
            RestoreCommand.class,
            WaitCommand.class,
            CancelCommand.class,
            DeleteCommand.class,

            // Queries
            StatusCommand.class,
            ListCommand.class,
            DestinationsCommand.class,
        },
        description = "Backs up and restores etcd on Kubernetes.")
final class RootCommand {
    @Option(names = "--version", versionHelp = true, order = 109, description = "Show the version.")
    boolean version;
}
