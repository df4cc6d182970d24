package dev.rekindle.cli.salvage;

import dev.rekindle.cli.snapshot.EtcdDirectories;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.salvage.MemberDirectory;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The directories that a user has named, opened. */
record DataDirectories(List<MemberDirectory> members) implements Closeable {
    /** @param walDirs none, or one for each */
    static DataDirectories open(List<Path> directories, List<Path> walDirs) throws IOException, CommandFailedException {
        if (!walDirs.isEmpty() && walDirs.size() != directories.size()) {
            throw ErrorReport.usage(
                            "there are " + directories.size() + " data directories and " + walDirs.size()
                                    + " --wal-dir",
                            "pass one --wal-dir for each, in the same order")
                    .asException();
        }
        var opened = new DataDirectories(new ArrayList<>());
        try {
            for (int i = 0; i < directories.size(); i++) {
                Optional<Path> walDir = walDirs.stream().skip(i).findFirst();
                requireMember(directories.get(i), walDir);
                opened.members.add(MemberDirectory.open(directories.get(i), walDir));
            }
            return opened;
        } catch (IOException | CommandFailedException | RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    private static void requireMember(Path directory, Optional<Path> walDir)
            throws IOException, CommandFailedException {
        for (Path given : Stream.concat(Stream.of(directory), walDir.stream()).toList()) {
            if (!Files.isDirectory(given.toRealPath())) {
                throw ErrorReport.usage(
                                given + ": is not a directory", "pass etcd's --data-dir, which contains member/")
                        .asException();
            }
        }
        if (MemberDirectory.memberOf(directory).isEmpty() && walDir.isEmpty()) {
            EtcdDirectories below = EtcdDirectories.below(directory);
            Optional<Path> found = Stream.concat(below.dataDirs().stream(), below.renamedMembers().stream())
                    .findFirst();
            throw ErrorReport.usage(
                            directory + ": has no data of etcd",
                            found.map(path -> "pass " + ShellWord.quote(path.toString()))
                                    .orElse(
                                            "pass etcd's --data-dir, which contains member/. If this is it, the data is gone: restore a backup"))
                    .asException();
        }
    }

    /** Returns whether a path is in one of the directories. */
    boolean contain(Path path) throws IOException {
        Path real = path.toRealPath();
        for (MemberDirectory member : members) {
            if (real.startsWith(member.path().toRealPath())
                    || (Files.exists(member.walDir())
                            && real.startsWith(member.walDir().toRealPath()))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() throws IOException {
        for (MemberDirectory member : members) {
            member.close();
        }
    }
}
