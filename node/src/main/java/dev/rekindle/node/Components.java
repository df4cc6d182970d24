package dev.rekindle.node;

import dev.rekindle.localize.datadir.MemberFiles;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.TargetRefusedException;
import dev.rekindle.localize.request.Target;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Stops and starts the control plane of this node. Every method can be repeated. */
record Components(Session session) {
    /** The kubelet would restart a container whose manifest it still knows. */
    private static final Duration KUBELET_DELAY = Duration.ofSeconds(1);

    /** The API server has no state, and without its etcd it ends only after half a minute. */
    private static final Duration CLIENT_GRACE = Duration.ofSeconds(3);

    private static final Duration ETCD_GRACE = Duration.ofSeconds(15);
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(2);

    /** Returns when the processes have ended and etcd's files are unlocked. A closed port shows neither. */
    void stop(Target target) throws IOException, CommandFailedException, InterruptedException {
        session.user().note("stopping the control plane");
        if (isUnit()) {
            session.run("systemctl", "stop", "etcd");
        }
        stopPods(StaticPod.CONTROL_PLANE);
        session.await("etcd to stop", STOP_TIMEOUT, () -> {
            try {
                new MemberFiles(target.dataDir(), new PosixDisk()).refuseIfInUse(target.walDir());
                return true;
            } catch (TargetRefusedException e) {
                throw new IOException(
                        "it still runs. The kubelet also starts it from a copy of etcd.yaml in " + StaticPod.DIRECTORY,
                        e);
            }
        });
    }

    /** Stops all but etcd. */
    void stopClients() throws IOException, CommandFailedException, InterruptedException {
        session.user().note("stopping the API server and the controllers");
        stopPods(StaticPod.CLIENTS);
    }

    private void stopPods(List<String> names) throws IOException, CommandFailedException, InterruptedException {
        Map<List<String>, Duration> graces = new HashMap<>();
        for (String name : names) {
            StaticPod.find(session.root(), name)
                    .ifPresent(
                            pod -> graces.put(pod.command(), name.equals(StaticPod.ETCD) ? ETCD_GRACE : CLIENT_GRACE));
            rename(StaticPod.runningFile(name), StaticPod.stoppedFile(name));
        }
        if (graces.isEmpty()) {
            return;
        }
        Thread.sleep(KUBELET_DELAY);
        long started = System.nanoTime();
        Set<Long> asked = new HashSet<>();
        session.await("the static pods to stop", STOP_TIMEOUT, () -> {
            signal(graces, Duration.ofNanos(System.nanoTime() - started), asked);
            return true;
        });
    }

    /** Ends the pods' processes, which a dead kubelet would leave running. A process is the pod's only if its whole command line is. */
    private static void signal(Map<List<String>, Duration> graces, Duration waited, Set<Long> asked)
            throws IOException {
        List<String> running = new ArrayList<>();
        ProcessHandle.allProcesses().forEach(process -> {
            List<String> command = commandOf(process);
            Duration grace = command.isEmpty() ? null : graces.get(command);
            if (grace != null) {
                running.add(command.getFirst());
                if (waited.compareTo(grace) > 0) {
                    process.destroyForcibly();
                } else if (asked.add(process.pid())) {
                    process.destroy();
                }
            }
        });
        if (!running.isEmpty()) {
            throw new IOException("these still run: " + String.join(", ", running));
        }
    }

    private static List<String> commandOf(ProcessHandle process) {
        try {
            String text = new String(
                    Files.readAllBytes(Path.of("/proc", Long.toString(process.pid()), "cmdline")),
                    StandardCharsets.UTF_8);
            return text.isEmpty()
                    ? List.of()
                    : List.of(text.substring(0, text.length() - 1).split("\0", -1));
        } catch (IOException _) {
            return List.of(); // it has ended
        }
    }

    void startEtcd() throws IOException, CommandFailedException, InterruptedException {
        session.user().note("starting etcd");
        if (isUnit()) {
            // The unit is active only once etcd has a quorum.
            session.run("systemctl", "start", "--no-block", "etcd");
        } else {
            rename(StaticPod.stoppedFile(StaticPod.ETCD), StaticPod.runningFile(StaticPod.ETCD));
        }
        // A kubelet may back off for minutes, and without an API server it never starts a pod that it has stopped.
        restartKubelet();
    }

    void startClients() throws IOException {
        for (String name : StaticPod.CLIENTS) {
            rename(StaticPod.stoppedFile(name), StaticPod.runningFile(name));
        }
    }

    /** Does nothing on a host that runs only etcd. */
    void restartKubelet() throws IOException, CommandFailedException, InterruptedException {
        if (!isUnit() || StaticPod.find(session.root(), StaticPod.API_SERVER).isPresent()) {
            session.run("systemctl", "restart", "kubelet");
        }
    }

    private boolean isUnit() throws IOException {
        return LocalEtcd.find(session.root())
                .filter(etcd -> etcd.pod().isEmpty())
                .isPresent();
    }

    private void rename(String from, String to) throws IOException {
        if (session.root().has(from)) {
            DurableFiles.rename(session.root().locate(from), session.root().locate(to));
        }
    }
}
