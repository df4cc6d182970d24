package dev.rekindle.cli.keep;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.ToolVersion;
import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Copies the running program, with its Java runtime, to the node. A restore then needs no image, registry or package. */
final class ProgramCopy {
    private static final String LAUNCHER = "rekindle";

    private ProgramCopy() {}

    /** Replaces an outdated copy. A failure does not keep backups from running. */
    static void leave(Path directory, FreeSpaceCheck freeSpace, Console console) {
        try {
            copy(files(), directory.toAbsolutePath(), freeSpace);
        } catch (IOException e) {
            console.note("warning: the program was not copied to " + directory + ": "
                    + ErrorReports.of(e).message());
        }
    }

    /** Returns the program's files by their names in the copy. */
    private static SortedMap<String, Path> files() throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        Path runtime = Path.of(System.getProperty("java.home"));
        try (Stream<Path> tree = Files.walk(runtime)) {
            tree.filter(Files::isRegularFile).forEach(file -> files.put("jre/" + runtime.relativize(file), file));
        }
        for (String jar : System.getProperty("java.class.path").split(":", -1)) {
            files.put("lib/" + Path.of(jar).getFileName(), Path.of(jar));
        }
        if (files.keySet().stream().noneMatch(name -> name.startsWith("lib/rekindle-cli-"))) {
            throw new IOException("only the program of the container image can be copied");
        }
        return files;
    }

    private static void copy(SortedMap<String, Path> files, Path directory, FreeSpaceCheck freeSpace)
            throws IOException {
        long bytes = 0;
        for (Path file : files.values()) {
            bytes += Files.size(file);
        }
        // A runtime that has its own glibc needs that one's loader.
        String loader = files.containsKey("jre/bin/ld.so") ? "\"$home/jre/bin/ld.so\" " : "";
        // The image has no jspawnhelper, without which Java starts programs only by fork.
        String script = """
                #!/bin/sh
                # rekindle %s, %d bytes, copied here by rekindle keep.
                home=$(dirname "$(readlink -f "$0")")
                LC_ALL=C.UTF-8 exec %s"$home/jre/bin/java" -XX:+UseSerialGC -XX:-UsePerfData -XX:MaxRAM=1g -XX:MaxRAMPercentage=50 \\
                  -Djdk.lang.Process.launchMechanism=FORK --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \\
                  -cp "$home/lib/*" dev.rekindle.cli.Rekindle "$@"
                """.formatted(ToolVersion.text(), bytes, loader);
        Path launcher = directory.resolve(LAUNCHER);
        if (Files.exists(launcher) && Files.readString(launcher).equals(script)) {
            return;
        }
        var disk = new PosixDisk();
        if (Files.exists(directory) && !Set.of(LAUNCHER, "jre", "lib").containsAll(disk.list(directory))) {
            throw new IOException("it has other files");
        }
        if (!freeSpace.hasSpaceFor(bytes)) {
            throw new IOException("that would leave less free space than --min-free");
        }
        Path staged = directory.resolveSibling(directory.getFileName() + ".new");
        disk.deleteTree(staged);
        for (var file : files.entrySet()) {
            Path copy = staged.resolve(file.getKey());
            Files.createDirectories(copy.resolveSibling(""));
            try (FileChannel written = FileChannel.open(Files.copy(file.getValue(), copy))) {
                written.force(true);
            }
        }
        DurableFiles.write(staged.resolve(LAUNCHER), script.getBytes(StandardCharsets.UTF_8), 0755);
        if (!Files.exists(directory) || disk.exchange(staged, directory) == Disk.Exchange.UNSUPPORTED) {
            disk.deleteTree(directory);
            DurableFiles.rename(staged, directory);
        }
        disk.deleteTree(staged);
    }
}
