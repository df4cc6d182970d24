package dev.rekindle.cli.archive;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The {@code rekindle archive} command group. */
@Command(
        name = "archive",
        synopsisSubcommandLabel = "COMMAND",
        header = "Lists and deletes old data that restores have archived.",
        description = {
            "A restore archives existing data in .rekindle/archive-… inside the data directory. A rollback moves the restored data to"
                    + " .rekindle/rolled-back-…. Both are kept until you delete them.",
            "",
            "To inspect an archive: rekindle snapshot ls DIR/.rekindle/archive-…/member/snap/db"
        },
        footer = {
            "  rekindle archive list /var/lib/etcd",
            "  rekindle archive delete /var/lib/etcd/.rekindle/archive-cli-4f1d2c3b5a697887"
        })
public final class ArchiveCommand {
    private ArchiveCommand() {}

    /** Adds this group to the root command. */
    public static void addTo(CommandLine root) {
        var archive = new CommandLine(new ArchiveCommand());
        root.addSubcommand(archive);
        archive.addSubcommand(new ArchiveListCommand());
        archive.addSubcommand(new ArchiveDeleteCommand());
    }
}
