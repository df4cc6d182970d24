package dev.rekindle.e2e.release;

import dev.rekindle.testing.Command;
import dev.rekindle.testing.EtcdVersion;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** A root file system with nothing but Debian's base, and an etcd binary in {@code /srv} for drills. */
record DebianRoot(Path directory) {
    static DebianRoot createIn(Path parent) {
        var root = new DebianRoot(parent.resolve("root"));
        onHost("cp", "-a", cached("debian"), root.directory());
        root.add(EtcdVersion.V3_6.binaries().etcd());
        return root;
    }

    /** Returns a root of {@code packaging/test-root}, which must not be changed. */
    static Path cached(String name) {
        return Path.of(Command.of(Path.of("../../packaging/test-root"), name)
                .within(Duration.ofMinutes(20))
                .run()
                .orFail()
                .out()
                .strip());
    }

    /** Runs a program of this machine and returns its stdout. */
    static String onHost(String program, Object... arguments) {
        return Command.of(Path.of(program))
                .with(Stream.of(arguments).map(String::valueOf).toList())
                .run()
                .orFail()
                .out();
    }

    /** Copies a file to {@code /srv}, the working directory of scripts. */
    void add(Path file) {
        onHost("cp", file, file("srv"));
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    /** Returns a command that runs a script without locale and HOME. Java fails there if it cannot use its AOT cache. */
    Command script(String script) {
        return Command.of(
                Path.of("unshare"),
                // The root is a mount point, as on a real machine.
                "--mount",
                "sh",
                "-c",
                "mount --bind \"$0\" \"$0\" && exec unshare \"$@\"",
                directory.toString(),
                "--pid",
                "--kill-child",
                "--mount-proc",
                "--root=" + directory,
                "--wd=/srv",
                "env",
                "-i",
                "PATH=/usr/local/bin:/usr/sbin:/usr/bin",
                "REKINDLE_JAVA_OPTS=-XX:AOTMode=on",
                "bash",
                "-ec",
                script);
    }

    String run(String script) {
        return script(script).run().orFail().out();
    }
}
