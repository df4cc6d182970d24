package dev.rekindle.kubectl.failure;

/** The exit codes of a failed command. They have the numbers of the {@code rekindle} command line. */
public enum ExitCode {
    ENVIRONMENT(10, "The network, login or permissions failed, or time ran out. A retry may succeed."),
    SNAPSHOT(20, "The backup is invalid. A retry never helps."),
    TARGET(30, "The state of the cluster needs your decision, or Rekindle is not installed."),
    USAGE(40, "The request is invalid: a flag, a name, the context or the kubeconfig."),
    INTERRUPTED(130, "You pressed Ctrl-C. Work in the cluster continues.");

    private final int status;
    private final String meaning;

    ExitCode(int status, String meaning) {
        this.status = status;
        this.meaning = meaning;
    }

    public int status() {
        return status;
    }

    public String meaning() {
        return meaning;
    }
}
