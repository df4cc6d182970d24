package dev.rekindle.cli.snapshot;

import dev.rekindle.common.text.ShellWord;
import dev.rekindle.localize.datadir.MemberFiles;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.TargetRefusedException;
import dev.rekindle.localize.request.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Compares {@code --data-dir} and {@code --wal-dir} with the directories that etcd has used on this machine. */
final class DirectoryCheck {
    private final Path dataDir;
    private final Optional<Path> walDir;
    private final MemberFiles old;
    private final RestoreSettings settings;
    private final Consumer<String> warnings;

    DirectoryCheck(Target target, MemberFiles old, RestoreSettings settings, Consumer<String> warnings) {
        this.dataDir = target.dataDir();
        this.walDir = target.walDir();
        this.old = old;
        this.settings = settings;
        this.warnings = warnings;
    }

    void run() throws IOException, TargetRefusedException {
        checkAbove();
        EtcdDirectories below = EtcdDirectories.below(dataDir);
        for (Path nested : below.dataDirs()) {
            checkNested(nested);
        }
        checkWal(below);
    }

    /** Checks a finished restore. A WAL directory that existed keeps its owner, and etcd must create files in it. */
    static Optional<String> walOwnerWarning(Target target) throws IOException {
        if (target.walDir().isEmpty()) {
            return Optional.empty();
        }
        Path dir = target.walDir().get();
        String found = Files.getOwner(dir).getName();
        String wanted = Files.getOwner(target.dataDir().resolve("member")).getName();
        return found.equals(wanted)
                ? Optional.empty()
                : Optional.of(dir + " belongs to " + found + ", and the restored files to " + wanted
                        + "; etcd must be able to write to both, so chown them to its user");
    }

    private void checkAbove() throws IOException, TargetRefusedException {
        for (Path path = EtcdDirectories.resolved(dataDir); path.getParent() != null; path = path.getParent()) {
            if (path.endsWith("member") && EtcdDirectories.isMember(path)) {
                throw wrongDataDir(path.getParent(), "is inside the data directory " + path.getParent(), "");
            }
        }
        Path parent = dataDir.getParent();
        if (parent == null || old.hasDatabase()) {
            return;
        }
        if (dataDir.endsWith("member")) {
            warnings.accept("the data goes to " + dataDir.resolve("member") + "; if etcd's data directory is " + parent
                    + ", restore with --data-dir " + parent);
        } else if (EtcdDirectories.isMember(parent.resolve("member"))) {
            warnings.accept(otherMember(parent));
        }
    }

    private void checkNested(Path nested) throws IOException, TargetRefusedException {
        if (!old.hasDatabase()) {
            throw wrongDataDir(
                    nested,
                    "has no member, but " + nested + " has one",
                    ". If that is only a copy, move it out of " + dataDir);
        }
        new MemberFiles(nested, old.disk()).refuseIfInUse(Optional.empty());
        warnings.accept(otherMember(nested));
    }

    private static String otherMember(Path directory) {
        return directory + " holds another member, which is not restored; if etcd uses that one, restore with"
                + " --data-dir " + directory;
    }

    private TargetRefusedException wrongDataDir(Path right, String cause, String more) throws IOException {
        String advice = "restore with --data-dir " + ShellWord.quote(right.toString()) + more;
        try {
            new MemberFiles(right, old.disk()).refuseIfInUse(Optional.empty());
            return new TargetRefusedException(Reason.TARGET_NOT_EMPTY, dataDir + ": " + cause + "; " + advice);
        } catch (TargetRefusedException running) {
            return new TargetRefusedException(
                    running.reason(),
                    dataDir + ": " + cause + ", and an etcd process is using it; stop that etcd, and " + advice);
        }
    }

    /** etcd replays a WAL that the restore did not replace, and so repeats the writes that were to be undone. */
    private void checkWal(EtcdDirectories below) throws IOException, TargetRefusedException {
        if (walDir.isPresent()) {
            refuseIfInsideMember(walDir.get());
        }
        if (EtcdDirectories.hasWal(old.defaultWalDir())) {
            walDir.ifPresent(dir -> warnings.accept("the old member has its WAL in " + old.defaultWalDir()
                    + ", and the restored one in " + dir + "; start etcd with --wal-dir " + dir + " from now on"));
            if (walDir.isEmpty()) {
                below.walDirs()
                        .forEach(dir -> warnings.accept(dir
                                + " holds another WAL, which is not replaced; if etcd uses that one, restore with --wal-dir "
                                + dir));
            }
            return;
        }
        if (walDir.filter(EtcdDirectories::hasWal).isPresent()) {
            return;
        }
        List<Path> deeper =
                walDir.isPresent() ? EtcdDirectories.below(walDir.get()).walDirs() : List.of();
        List<Path> found = new ArrayList<>(deeper);
        found.addAll(below.walDirs());
        walDirOfEnvironment().ifPresent(found::add);
        if (old.hasDatabase() || !found.isEmpty()) {
            // A new disk in place of a lost one is a directory that exists. A mistyped path is not.
            boolean mayBeMeant = settings.isGiven("wal-dir")
                    && deeper.isEmpty()
                    && walDir.map(Files::isDirectory).orElse(true);
            reportMissingWal(found.stream().findFirst(), mayBeMeant);
        } else if (walDir.isEmpty()) {
            below.renamedMembers().stream()
                    .filter(member -> !EtcdDirectories.hasWal(member.resolve("wal")))
                    .findFirst()
                    .ifPresent(member -> warnings.accept(member + " has a database but no WAL; if etcd runs with"
                            + " --wal-dir, restore with the same --wal-dir, or etcd replays its old WAL"));
        }
    }

    /** Catches what {@link Target#of} cannot see in the paths' text. */
    private void refuseIfInsideMember(Path dir) throws IOException, TargetRefusedException {
        if (EtcdDirectories.resolved(dir)
                .startsWith(EtcdDirectories.resolved(dataDir).resolve("member"))) {
            throw new TargetRefusedException(
                    Reason.TARGET_NOT_EMPTY,
                    dir + ": leads into " + dataDir.resolve("member") + ", which the restore replaces; omit --wal-dir");
        }
    }

    /** Returns the variable's directory if it holds a WAL, unless this restore goes to a new place. */
    private Optional<Path> walDirOfEnvironment() {
        return settings.directoryOfEnvironment("wal-dir")
                .filter(EtcdDirectories::hasWal)
                .filter(_ -> old.hasDatabase() || settings.namesInEnvironment("data-dir", dataDir));
    }

    private void reportMissingWal(Optional<Path> found, boolean mayBeMeant) throws TargetRefusedException {
        String cause = "there is no WAL in " + walDir.orElse(old.defaultWalDir()) + ", but "
                + found.map(dir -> "there is one in " + dir).orElse("the old member has a database")
                + ". If etcd keeps its WAL elsewhere, it replays it onto the restored data; restore with "
                + found.map(dir -> "--wal-dir " + ShellWord.quote(dir.toString()))
                        .orElse("the --wal-dir that etcd has");
        if (mayBeMeant) {
            warnings.accept(cause + ", unless that WAL is lost or no longer used");
            return;
        }
        String otherwise = walDir.filter(dir -> !Files.isDirectory(dir))
                .map(dir -> "create " + dir + " first")
                .orElse(
                        walDir.isPresent()
                                ? "move it away"
                                : "pass --wal-dir "
                                        + ShellWord.quote(old.defaultWalDir().toString()));
        throw new TargetRefusedException(
                Reason.TARGET_NOT_EMPTY,
                dataDir + ": " + cause + ". If that WAL is lost or no longer used, " + otherwise);
    }
}
