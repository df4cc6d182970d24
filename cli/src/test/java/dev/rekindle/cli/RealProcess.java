package dev.rekindle.cli;

import dev.rekindle.testing.Command;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Runs the command line as a separate process, for tests that involve the operating system. */
final class RealProcess {
    private RealProcess() {}

    static Command command(Object... arguments) {
        return ofJava(Command.java(), arguments);
    }

    /** Creates a command that resolves names only through this hosts file. */
    static Command withHosts(Path hosts, Object... arguments) {
        return ofJava(Command.java().with(List.of("-Djdk.net.hosts.file=" + hosts)), arguments);
    }

    private static Command ofJava(Command java, Object... arguments) {
        return java.with(List.of(
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-Drekindle.exit.immediate=true",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Rekindle.class.getName()))
                .with(Arrays.stream(arguments).map(String::valueOf).toList());
    }

    /** Creates a command without root's ability to bypass file permissions. */
    static Command withoutPrivileges(Object... arguments) {
        Command command = command(arguments);
        return System.getProperty("user.name").equals("root")
                ? command.under(List.of("setpriv", "--bounding-set", "-dac_override,-dac_read_search"))
                : command;
    }

    /** Creates a command that sees a private 16 KiB mount at the directory. */
    static Command onSmallVolume(Path directory, Object... arguments) {
        List<String> namespaces = System.getProperty("user.name").equals("root")
                ? List.of("unshare", "--mount", "--propagation", "private", "--")
                : List.of("unshare", "--mount", "--propagation", "private", "--user", "--map-root-user", "--");
        return command(arguments)
                .under(List.of(
                        "sh", "-c", "mount -t tmpfs -o size=16k rekindle \"$0\" && exec \"$@\"", directory.toString()))
                .under(namespaces);
    }

    /** Creates a command for which the given system calls fail on one path. */
    static Command withFailing(String calls, String error, Path path, Object... arguments) {
        return command(arguments)
                .under(List.of(
                        "strace",
                        "-f",
                        "-qqq",
                        "-o",
                        "/dev/null",
                        "-P",
                        path.toString(),
                        "-e",
                        "trace=" + calls,
                        "-e",
                        "inject=" + calls + ":error=" + error));
    }
}
