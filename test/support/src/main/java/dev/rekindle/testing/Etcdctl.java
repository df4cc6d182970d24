package dev.rekindle.testing;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;

/** The etcdctl of one version. */
public final class Etcdctl {
    /** The defaults are 2 s to connect and 5 s per command. A later flag wins. */
    private static final String[] TIMEOUT_FLAGS = {"--dial-timeout=1m", "--command-timeout=5m"};

    private final Command command;

    private Etcdctl(Command command) {
        this.command = command;
    }

    public static Etcdctl of(EtcdVersion version) {
        return new Etcdctl(
                Command.of(version.binaries().etcdctl(), TIMEOUT_FLAGS).environment("ETCDCTL_API", "3"));
    }

    /** Sets the client URLs, comma-separated. */
    public Etcdctl endpoints(String urls) {
        return new Etcdctl(command.with(List.of("--endpoints=" + urls)));
    }

    /** Sets the client certificate. */
    public Etcdctl tls(TestCertificates certificates) {
        return new Etcdctl(command.with(List.of(
                "--cacert=" + certificates.ca(),
                "--cert=" + certificates.client().certificate(),
                "--key=" + certificates.client().key())));
    }

    /** Sets the user. The password is passed in the environment. */
    public Etcdctl user(String name, String password) {
        return new Etcdctl(command.environment("ETCDCTL_USER", name).environment("ETCDCTL_PASSWORD", password));
    }

    /** Runs the command and returns its result, whatever the exit code. */
    public CommandResult run(String... arguments) {
        return command.with(List.of(arguments)).run();
    }

    /** Saves a snapshot of the member that the endpoint names. */
    public void snapshotSave(Path file) {
        run("snapshot", "save", file.toString()).orFail();
    }

    /** HashKV of the member that the endpoint names, at a revision; 0 means the current one. */
    public KvHash hashKv(long revision) {
        JsonNode answer = run("endpoint", "hashkv", "--rev=" + revision, "--write-out=json")
                .orFail()
                .json()
                .path(0)
                .path("HashKV");
        return KvHash.of(answer, revision);
    }
}
