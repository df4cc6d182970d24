package dev.rekindle.cli.archive;

import dev.rekindle.cli.terminal.CommandGroup;
import java.util.List;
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
public final class ArchiveCommand implements CommandGroup {

    @Override
    public List<Object> subcommands() {
        return List.of(new ArchiveListCommand(), new ArchiveDeleteCommand());
    }
}
