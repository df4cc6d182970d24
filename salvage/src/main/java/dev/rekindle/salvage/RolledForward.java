package dev.rekindle.salvage;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.repository.replay.ReplayResult;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The snapshot that a restore with {@code --roll-forward} has built from its own member.
 *
 * @param notes what was passed over, and what else may exist
 * @param membersChangeLater whether the log changes the members after the last entry that was applied
 */
public record RolledForward(Outcome outcome, ReplayResult result, List<String> notes, boolean membersChangeLater) {
    /** What the user asks for. A refusal adds a flag to the whole command. */
    public record Demand(Backups backups, OptionalLong atRevision, boolean allowsUnconfirmed, String command) {}

    /** Writes a new file, unless writes would be lost or the result is in doubt. Its directory is the scratch space. */
    public static RolledForward build(MemberDirectory member, Demand request, Path file)
            throws IOException, CommandFailedException, InterruptedException {
        Survivors survivors = Survivors.of(List.of(member));
        var options = new Salvage.Options(
                Salvage.Purpose.WRITE, request.backups(), request.atRevision(), file.resolveSibling(""));
        try (Salvage salvage = Salvage.plan(survivors, options)) {
            Outcome outcome = salvage.require();
            Optional<String> newer = salvage.newerSource();
            if (newer.isPresent()) {
                throw refusal(
                        "NewerSourceExists",
                        member.path() + " reaches only revision " + outcome.revision() + ", but " + newer.get(),
                        "do that, without --roll-forward. To give up the later writes instead, run: "
                                + request.command() + " --at-revision " + outcome.revision());
            }
            if (!isTrusted(outcome) && !request.allowsUnconfirmed()) {
                throw refusal(
                        "RollForwardUnconfirmed",
                        String.join(
                                "\n  ",
                                Stream.of(
                                                List.of(member.path() + " gives a result that is in doubt:"),
                                                doubts(outcome),
                                                salvage.notes())
                                        .flatMap(List::stream)
                                        .toList()),
                        "to restore it anyway, up to revision " + outcome.revision() + ", run: " + request.command()
                                + " --allow-unconfirmed");
            }
            return new RolledForward(
                    outcome,
                    salvage.write(file),
                    salvage.notes(),
                    survivors.log().memberChanges().stream().anyMatch(index -> index > outcome.index()));
        }
    }

    private static CommandFailedException refusal(String reason, String message, String next) {
        return new ErrorReport(ExitCode.TARGET, reason, message, "", "", next).asException();
    }

    private static boolean isTrusted(Outcome outcome) {
        return outcome.isReplayedExactly() && outcome.isComplete();
    }

    private static List<String> doubts(Outcome outcome) {
        return Stream.concat(
                        outcome.doubts().stream().map(Outcome.Doubt::text),
                        outcome.stop().map(Object::toString).stream())
                .toList();
    }

    /** Returns whether it needs no {@code --allow-unconfirmed}. */
    public boolean isTrusted() {
        return isTrusted(outcome);
    }

    /** Returns what is in doubt or left out. */
    public List<String> warnings() {
        return doubts(outcome);
    }

    /** Says what it was built from, and how far it can be trusted. */
    public String describe() {
        return outcome.summary() + ", from " + outcome.baseName() + " at revision " + outcome.baseRevision()
                + " and the WAL";
    }
}
