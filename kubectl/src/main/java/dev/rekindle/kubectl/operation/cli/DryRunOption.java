package dev.rekindle.kubectl.operation.cli;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code --dry-run}, with the values that kubectl has. */
final class DryRunOption {
    @Option(
            names = "--dry-run",
            arity = "0..1",
            paramLabel = "MODE",
            preprocessor = AttachedValueOnly.class,
            description = "Change nothing. --dry-run runs the checks; --dry-run=client only prints the resource.")
    private Mode mode = Mode.NONE;

    boolean isSet() {
        return mode != Mode.NONE;
    }

    boolean isClient() {
        return mode == Mode.CLIENT;
    }

    enum Mode {
        NONE,
        CLIENT,
        SERVER
    }

    /** Keeps a bare {@code --dry-run} from taking the next argument as its value. */
    static final class AttachedValueOnly implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli chose the Stack.
        public boolean preprocess(Stack<String> args, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (!"=".equals(info.get("separator"))) {
                args.push("server");
            }
            return false;
        }
    }
}
