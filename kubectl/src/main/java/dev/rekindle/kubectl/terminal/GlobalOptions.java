package dev.rekindle.kubectl.terminal;

import dev.rekindle.common.text.ShellWord;
import dev.rekindle.kubectl.cluster.ConnectionSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The flags that every command accepts. They mean what they mean to kubectl. */
public final class GlobalOptions {
    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            order = 101,
            description = "The namespace.")
    private @Nullable String namespace;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            order = 102,
            description = "text (default), json or yaml.")
    private Format format = Format.TEXT;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            order = 103,
            description = "The context of the kubeconfig.")
    private @Nullable String context;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            order = 104,
            description = "Default: the files in KUBECONFIG, or ~/.kube/config.")
    private @Nullable Path kubeconfig;

    @Option(
            names = "--as",
            paramLabel = "USER",
            scope = ScopeType.INHERIT,
            order = 105,
            description = "Impersonate this user.")
    private @Nullable String asUser;

    @Option(
            names = "--as-group",
            paramLabel = "GROUP",
            scope = ScopeType.INHERIT,
            order = 106,
            description = "Impersonate this group too. Repeatable.")
    private List<String> asGroups = new ArrayList<>();

    @Option(
            names = "--request-timeout",
            paramLabel = "TIME",
            scope = ScopeType.INHERIT,
            order = 107,
            description = "Limit for each request; 0 for none. Default: 20s.")
    private Duration requestTimeout = Duration.ofSeconds(20);

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            order = 108,
            description = "Show this help.")
    boolean help;

    Format format() {
        return format;
    }

    String kubeconfigFlag() {
        return flag("--kubeconfig", kubeconfig);
    }

    /** Returns the given flags that select cluster and user, each after a space. */
    String connectionFlags() {
        return kubeconfigFlag()
                + flag("--context", context)
                + flag("--as", asUser)
                + asGroups.stream().map(group -> flag("--as-group", group)).collect(Collectors.joining());
    }

    private static String flag(String name, @Nullable Object value) {
        return value == null ? "" : " " + name + "=" + ShellWord.quote(value.toString());
    }

    ConnectionSettings connection() {
        return new ConnectionSettings(kubeconfig, context, namespace, asUser, asGroups, requestTimeout);
    }
}
