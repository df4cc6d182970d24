package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.NamespaceClient;
import dev.rekindle.kubectl.terminal.Console;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.view.ControlPlaneSetup;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The console and the namespace of a running command, and the arguments that it was given. */
record CommandContext(Console console, NamespaceClient namespace, CommandSpec spec) {
    /** Connects, and fails if Rekindle is not installed. */
    static CommandContext open(Invocation invocation, CommandSpec spec) {
        Cluster cluster = invocation.cluster();
        cluster.requireInstalled();
        return new CommandContext(
                invocation.console(), new NamespaceClient(cluster.client(), cluster.namespace()), spec);
    }

    /** Connects for the cluster's own etcd, whatever the context's namespace is. */
    static CommandContext openControlPlane(Invocation invocation, CommandSpec spec, boolean check) {
        requireControlPlaneNamespace(invocation);
        reject(
                spec,
                "does not apply to control-plane, which its nodes back up to their disks",
                "--to",
                "--survivor",
                "--auth-secret",
                "--tls-secret",
                "--etcd-server-name",
                "--container",
                "--no-reuse");
        Cluster cluster = invocation.cluster();
        cluster.requireInstalled();
        if (check) {
            ControlPlaneSetup.requireAgents(cluster);
        }
        return new CommandContext(
                invocation.console(), new NamespaceClient(cluster.client(), ControlPlaneNames.NAMESPACE), spec);
    }

    /** Fails for another {@code -n}, because the user may mean an etcd of the same name there. */
    static void requireControlPlaneNamespace(Invocation invocation) {
        String namespace = invocation.explicitNamespace().orElse(ControlPlaneNames.NAMESPACE);
        if (!namespace.equals(ControlPlaneNames.NAMESPACE)) {
            throw PluginException.usage(
                    "control-plane is the cluster's own etcd, which is not in namespace " + namespace,
                    "leave out -n, or name the kind, as in statefulset/control-plane");
        }
    }

    /** Fails if the user gave one of these options. */
    static void reject(CommandSpec spec, String why, String... options) {
        for (String option : options) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw PluginException.usage(option + " " + why, spec.qualifiedName() + " --help");
            }
        }
    }

    /** Returns the user's command with some arguments added and some options removed. */
    String repeat(String added, String... removed) {
        var words = new ArrayList<>(List.of(spec.name()));
        spec.positionalParameters().forEach(parameter -> words.addAll(parameter.originalStringValues()));
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptionsSet()) {
            String name = option.longestName();
            if (option.inherited() || List.of(removed).contains(name)) {
                continue;
            }
            if (option.getValue() instanceof Boolean set) {
                words.add(set ? name : name + "=false");
            } else if (option.arity().min() == 0) {
                words.add(name + "=" + option.originalStringValues().getLast());
            } else {
                option.originalStringValues().forEach(value -> words.addAll(List.of(name, value)));
            }
        }
        return namespace.command(
                (words.stream().map(ShellWord::quote).collect(Collectors.joining(" ")) + " " + added).strip());
    }

    /** Prints a resource if {@code -o} asks for it. */
    void result(HasMetadata resource) {
        if (console.isStructured()) {
            print(resource);
        }
    }

    /** Prints what a dry run would apply, and the command that applies it. */
    void preview(HasMetadata resource) {
        print(resource);
        console.next(repeat("", "--dry-run"));
    }

    private void print(HasMetadata resource) {
        resource.getMetadata().setManagedFields(List.of());
        console.document(resource);
    }

    void next(String arguments) {
        console.next(namespace.command(arguments));
    }

    /** Fails unless the user types the expected answer. */
    void confirm(String action, String expected, String flag, String commandWithFlag) throws IOException {
        Optional<String> answer = console.ask("To " + action + ", type '" + expected + "':");
        if (!answer.equals(Optional.of(expected))) {
            throw new PluginException(
                    ExitCode.TARGET,
                    "NotConfirmed",
                    "nothing was changed: "
                            + (answer.isPresent()
                                    ? "the answer was not '" + expected + "'"
                                    : "to " + action + ", confirm it on a terminal or with " + flag),
                    answer.isPresent() ? repeat("") : commandWithFlag);
        }
    }
}
