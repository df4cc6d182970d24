package dev.rekindle.kubectl.view;

import dev.rekindle.common.keys.RecoveryFile;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.text.ShellWord;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The commands that restore the control plane. They run on its nodes, because the API server stops meanwhile.
 *
 * @param choices the user runs one of them
 * @param onEmptyMachine the command if the disks are lost
 * @param atPoint the command for a moment of the continuous backup, instead of the choices
 */
public record NodeRestoreCommands(List<Choice> choices, String onEmptyMachine, Optional<String> atPoint) {
    private static final String RESTORE = ControlPlaneNames.DIRECTORY + "/.rekindle-bin/rekindle node restore";

    /** The command that drills a node's newest backup. */
    public static final String DRILL = ControlPlaneNames.DIRECTORY + "/.rekindle-bin/rekindle drill --from file://"
            + ControlPlaneNames.DIRECTORY + "/";

    /** The command that leaves the choice to the node. */
    public static final String LATEST = RESTORE + " --latest";

    /** The command that restores a backup on the node that has it. */
    public record Choice(String node, BackupSummary backup, String command) {}

    /** Returns the command for the named backup, or else for each node with a backup, newest first. Only a node knows its history, so it chooses. */
    public static NodeRestoreCommands of(List<BackupSummary> backups, Optional<String> name, Optional<Instant> before) {
        String limit = before.map(time -> " --before " + time).orElse("");
        List<Choice> choices = BackupSummary.newestByNode(backups.stream()
                        .filter(backup -> name.map(backup.name()::equals).orElse(true))
                        .filter(backup -> backup.time().isBefore(before.orElse(Instant.MAX)))
                        .toList())
                .values()
                .stream()
                .sorted(BackupSummary.OLDEST_FIRST.reversed())
                .map(backup -> {
                    BackupSummary.OnNode node = Objects.requireNonNull(backup.node());
                    String command =
                            name.isPresent() ? RESTORE + " --from " + ShellWord.quote(node.path()) : LATEST + limit;
                    return new Choice(node.name(), backup, command);
                })
                .toList();
        return new NodeRestoreCommands(choices, RecoveryFile.command("FILE") + limit, Optional.empty());
    }

    /** Returns the commands for the moment that these flags name. */
    public static NodeRestoreCommands at(String flags) {
        return new NodeRestoreCommands(
                List.of(), RecoveryFile.command("FILE") + " " + flags, Optional.of(LATEST + " " + flags));
    }
}
