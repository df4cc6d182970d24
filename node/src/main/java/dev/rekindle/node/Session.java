package dev.rekindle.node;

import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What every step of a node command needs.
 *
 * @param timeout for each wait, such as that for the other nodes
 */
record Session(NodeRoot root, NodeState state, NodeUser user, Duration timeout, String toolVersion) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(30);
    private static final int LAST_LINES = 6;

    /** A check that may pass later. An {@link IOException} says what is still missing, and any other ends the wait. */
    interface Attempt<T> {
        T run() throws IOException, CommandFailedException, InterruptedException;
    }

    <T> T await(String what, Attempt<T> attempt) throws CommandFailedException, InterruptedException {
        return await(what, timeout, attempt);
    }

    /** Repeats an attempt until it succeeds. */
    <T> T await(String what, Duration limit, Attempt<T> attempt) throws CommandFailedException, InterruptedException {
        long started = System.nanoTime();
        for (long reports = 1; ; ) {
            try {
                return attempt.run();
            } catch (IOException e) {
                Duration waited = Duration.ofNanos(System.nanoTime() - started);
                String cause = String.valueOf(e.getMessage() == null ? e : e.getMessage());
                if (waited.compareTo(limit.compareTo(timeout) < 0 ? limit : timeout) > 0) {
                    throw Refusals.failed(
                            "TimedOut",
                            "waited " + waited.toSeconds() + " s for " + what + ": " + cause,
                            "fix that and run the same command again, or go back with: rekindle node undo");
                }
                if (waited.dividedBy(REPORT_INTERVAL) >= reports) {
                    user.note("still waiting for " + what + ": " + cause);
                    reports++;
                }
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** Returns a program of the node, such as systemctl or kubeadm. */
    Path program(String name) throws CommandFailedException {
        return find(name, user)
                .orElseThrow(() -> Refusals.failed(
                        "ProgramMissing",
                        name + " is not on the PATH",
                        "install it, or add its directory to the PATH"));
    }

    static Optional<Path> find(String program, NodeUser user) {
        // sudo may leave out the directory of kubespray's programs.
        return Stream.of((user.environment().getOrDefault("PATH", "") + ":/usr/local/bin:/opt/bin").split(":", -1))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Runs a program of the node, and returns its output. That goes to a private file, because it may have secrets. */
    String run(String name, String... arguments) throws IOException, CommandFailedException, InterruptedException {
        Path log = state.directory().resolve(name + ".log");
        DurableFiles.write(log, new byte[0], DurableFiles.PRIVATE);
        List<String> command = Stream.concat(Stream.of(program(name).toString()), Stream.of(arguments))
                .toList();
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            process.getOutputStream().close();
            boolean hasFailed = !process.waitFor(timeout) || process.exitValue() != 0;
            String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
            if (hasFailed) {
                List<String> lines = output.lines()
                        .filter(line -> !line.matches("(?i).*(token|certificate.key).*"))
                        .toList();
                throw Refusals.failed(
                        "ProgramFailed",
                        name + " " + String.join(" ", arguments) + " failed: "
                                + String.join(
                                        " / ", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())),
                        "see " + log + ", fix the cause, and run the same command again");
            }
            return output;
        } finally {
            process.destroy();
        }
    }

    /** Returns the settings of this node's member, as they are now. */
    LocalEtcd etcd() throws IOException, CommandFailedException {
        return LocalEtcd.find(root)
                .orElseThrow(() -> Refusals.refused(
                        "NoMember",
                        "this machine has neither " + StaticPod.runningFile(StaticPod.ETCD) + " nor /etc/etcd.env",
                        "put the file back, or run this on a control-plane node"));
    }
}
