package dev.rekindle.controller.restore.state;

import dev.rekindle.api.restore.ArchiveReport;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.common.ticket.OutputLine;
import dev.rekindle.controller.restore.state.MemberPodState.MemberState;
import dev.rekindle.controller.status.StatusText;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds {@code status.archives} from what the init containers reported. */
public final class ArchiveReports {
    public static final String KEPT = "Kept";
    public static final String DELETING = "Deleting";
    public static final String DELETED = "Deleted";
    public static final String FAILED = "Failed";

    private static final String WORK_DIRECTORY = "/.rekindle/";

    /** An archive of the directory {@code /a/b} is in {@code /a/b/.rekindle} or in {@code /a/.rekindle-b}. */
    private static final Pattern PATH = Pattern.compile("(|/.*)/\\.rekindle(?:-([^/]+))?/([^/]+)");

    /** The data directory and a separate WAL directory. */
    private static final int MAX_PER_MEMBER = 2;

    private ArchiveReports() {}

    /** Lists each member's archives, or after its rollback the restored data. Known entries keep their state. */
    public static void update(RestoreContext context) {
        context.status()
                .archives(context.status().members().stream()
                        .flatMap(member -> of(context, member).stream())
                        .toList());
    }

    private static List<ArchiveReport> of(RestoreContext context, RestoredMember member) {
        boolean isRolledBack = MemberData.is(member, MemberState.ROLLED_BACK);
        String name = (isRolledBack ? "rolled-back-" : "archive-") + context.token();
        List<ArchiveReport> known = context.status().archives().stream()
                .filter(one -> one.pod().equals(member.pod()) && isPathOf(one.path(), name))
                .toList();
        if (!known.isEmpty()) {
            boolean isLost = context.podStates().stream()
                    .anyMatch(podState -> podState.role().pod().equals(member.pod()) && podState.hasLostArchive());
            return isLost
                    ? known.stream()
                            .map(one -> one.path().equals(member.archive())
                                    ? with(one, DELETED, "it is gone, and Rekindle did not delete it")
                                    : one)
                            .toList()
                    : known;
        }
        List<ArchiveReport> measured = measured(context, member.pod(), name);
        if (!measured.isEmpty()) {
            return measured;
        }
        // Older releases report no size, and keep the path of rolled-back data only in the message.
        Optional<String> path = isRolledBack
                ? context.target()
                        .etcd()
                        .dataDir()
                        .map(directory -> directory + WORK_DIRECTORY + name)
                        .filter(one -> String.valueOf(member.message()).endsWith(one))
                : Optional.ofNullable(member.archive());
        return path
                .filter(one -> isPathOf(one, name))
                .map(one -> new ArchiveReport(member.pod(), one, null, KEPT, null))
                .stream()
                .toList();
    }

    private static List<ArchiveReport> measured(RestoreContext context, String pod, String name) {
        return context
                .pod(pod)
                .filter(one -> InjectedPod.hasToken(one, context.token()) && InjectedPod.isDone(one))
                .flatMap(InjectedPod::lastTermination)
                .map(ContainerStateTerminated::getMessage)
                .map(OutputLine::last)
                .stream()
                .flatMap(line -> line.setAside().stream())
                .filter(one -> isPathOf(one.path(), name))
                .limit(MAX_PER_MEMBER)
                .map(one -> new ArchiveReport(pod, one.path(), Math.max(0, one.bytes()), KEPT, null))
                .toList();
    }

    /** A tenant's pod reports the path, so it counts only if it names this restore's own directory. */
    private static boolean isPathOf(String path, String name) {
        return path.length() <= StatusText.MAX_LENGTH
                && PATH.matcher(path).matches()
                && path.endsWith("/" + name)
                && !(directory(path) + "/").contains("/../");
    }

    /** Returns the path that the archive has if it is in the given data directory. */
    public static String path(String directory, String token) {
        return directory + WORK_DIRECTORY + "archive-" + token;
    }

    /** Returns the data or WAL directory that an archive belongs to. */
    public static String directory(String path) {
        return PATH.matcher(path).replaceFirst(parts -> parts.group(2) == null ? "$1" : "$1/$2");
    }

    /** Returns where the archives of a data directory are, with a trailing slash. */
    public static String workDirectory(String directory, boolean isBeside) {
        return isBeside ? directory.replaceFirst("/([^/]+)$", "/.rekindle-$1/") : directory + WORK_DIRECTORY;
    }

    public static boolean has(List<ArchiveReport> archives, String state) {
        return archives.stream().anyMatch(one -> one.state().equals(state));
    }

    public static ArchiveReport with(ArchiveReport archive, String state, @Nullable String message) {
        return new ArchiveReport(
                archive.pod(),
                archive.path(),
                archive.bytes(),
                state,
                message == null ? null : StatusText.truncate(message));
    }
}
