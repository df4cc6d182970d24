package dev.rekindle.cli.drill;

import dev.rekindle.common.text.ExpectFlags;
import dev.rekindle.drill.check.DataCheck;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** What the data of a drilled backup must contain. */
public final class CheckOptions {
    @Option(names = "--expect-key", paramLabel = "KEY", description = "Fail the drill unless this key exists.")
    private List<String> keys = new ArrayList<>();

    @Option(
            names = "--expect-value",
            paramLabel = "KEY=REGEX",
            description = "Fail the drill unless the expression is found in the key's value.")
    private List<String> values = new ArrayList<>();

    @Option(
            names = "--expect-prefix",
            paramLabel = "PREFIX[=N]",
            description = "Fail the drill unless at least N keys have this prefix (default: 1).")
    private List<String> prefixes = new ArrayList<>();

    /** Returns the checks. They are refused without the flag that makes them run. */
    public List<DataCheck> checks(boolean run, String flag) throws CommandFailedException {
        List<DataCheck> checks = new ArrayList<>();
        keys.forEach(key -> checks.add(new DataCheck.Key(key, Optional.empty())));
        try {
            values.stream()
                    .map(ExpectFlags::value)
                    .forEach(value -> checks.add(new DataCheck.Key(value.key(), Optional.of(value.matches()))));
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage(
                            String.valueOf(e.getMessage()), "pass one such as --expect-value '/config/version=^v2'")
                    .asException();
        }
        prefixes.stream()
                .map(ExpectFlags::prefix)
                .forEach(prefix -> checks.add(new DataCheck.Prefix(prefix.prefix(), prefix.minKeys())));
        if (!run && !checks.isEmpty()) {
            throw ErrorReport.usage("the --expect options need " + flag, "add it, or omit them")
                    .asException();
        }
        return checks;
    }
}
