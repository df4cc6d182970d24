package dev.rekindle.cli.recover;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import dev.rekindle.cli.snapshot.EtcdOptions;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.OutputClosedException;
import dev.rekindle.cli.terminal.Printable;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.recovery.Difference.State;
import dev.rekindle.recovery.PartialRecovery;
import dev.rekindle.recovery.PartialRecovery.Mode;
import dev.rekindle.recovery.RecoveryReport;
import dev.rekindle.recovery.keys.KeyRange;
import dev.rekindle.recovery.keys.KeyTarget;
import dev.rekindle.recovery.keys.LiveEtcd;
import dev.rekindle.recovery.source.OpenedSnapshot;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.flags.RecoverFlags;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code rekindle recover}. */
@Command(
        name = "recover",
        header = "Brings keys from a backup back into a running etcd.",
        description = {
            "Shows how the chosen keys differ, and changes nothing without --apply. A key is written only if it is still as it was compared. To continue an interrupted run, run it again. Values are never printed.",
            "If the change log does not have the time of --at, the last recorded state or full backup before it is used, with a warning.",
            "The etcd user needs rights only on the chosen keys. For Kubernetes objects, use kubectl rekindle recover."
        },
        footer = {
            "  rekindle recover --file backup.db --endpoints http://127.0.0.1:2379 --prefix /shop/",
            "  rekindle recover --latest s3://backups/prod/ --endpoints http://127.0.0.1:2379 \\",
            "    /shop/widget --replace --apply"
        })
public final class RecoverCommand implements Subcommand {
    @Parameters(paramLabel = "KEY", description = "A single key. Write \\xNN for a byte, and \\\\ for a backslash.")
    private List<String> keys = new ArrayList<>();

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "All keys that start with PREFIX. Repeatable.")
    private List<String> prefixes = new ArrayList<>();

    @Option(names = "--apply", description = "Write. By default only missing keys are created.")
    private boolean apply;

    @Option(names = "--replace", description = "Also overwrite keys that have changed.")
    private boolean replace;

    @Option(
            names = "--exact",
            description = "Like --replace, and also delete keys that the backup does not have. Asks for their count.")
    private boolean exact;

    @Option(
            names = "--confirm-deletions",
            paramLabel = "COUNT",
            description = "With --exact: do not ask, and change nothing if more than COUNT keys would be deleted.")
    private @Nullable Long confirmed;

    @Option(names = "--details", description = "List every key that differs.")
    private boolean details;

    @Mixin
    private final RecoverFlags source = new RecoverFlags();

    @Mixin(name = "etcd")
    private final EtcdOptions connection = new EtcdOptions();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        List<KeyRange> ranges = ranges();
        if (confirmed != null && !exact) {
            throw ErrorReport.usage("--confirm-deletions needs --exact", "pass both or neither")
                    .asException();
        }
        try (var etcd = new LiveEtcd(connection.endpoints(console), connection.connection(console), ranges)) {
            etcd.check();
            try (OpenedSnapshot snapshot = OpenedSnapshot.open(source, console)) {
                recover(snapshot, etcd, console);
            }
        }
    }

    private void recover(OpenedSnapshot snapshot, LiveEtcd etcd, Console console) throws Exception {
        Mode mode = exact ? Mode.EXACT : replace ? Mode.REPLACE : Mode.ADD;
        var target = new KeyTarget(snapshot.file(), etcd, mode, Printable::escape, snapshot.options());
        if (target.isOtherCluster()) {
            console.note("note: this etcd has none of the backup's members; it is another cluster, or was rebuilt");
        }
        PartialRecovery<?> run;
        try (var _ = console.progress("comparing")) {
            run = PartialRecovery.compare(target, mode);
        }
        var report = new RecoveryReport(run, details);
        var lines = new ArrayList<>(List.of("Backup: " + snapshot.description(), "etcd:   " + etcd.endpoint(), ""));
        lines.addAll(report.preview("KEYS"));
        lines.add("");
        if (mode == Mode.ADD && run.count(State.CHANGED) > 0) {
            lines.add("Changed keys are kept; --replace overwrites them.");
        }
        if (!exact && run.count(State.NEWER) > 0) {
            lines.add("Newer keys are kept; --exact deletes them.");
        }
        long deletions = exact ? run.count(State.NEWER) : 0;
        boolean idle = run.planned().isEmpty();
        lines.add(
                idle
                        ? "There is nothing to write."
                        : "Plan: create " + run.count(State.MISSING) + ", replace "
                                + (mode == Mode.ADD ? 0 : run.count(State.CHANGED)) + ", delete " + deletions + ".");
        if (!apply) {
            String next = idle ? "" : nextCommand(snapshot, deletions);
            if (!idle) {
                lines.addAll(List.of("Nothing was changed. To write, run:", "  " + next));
            }
            console.result(new Output(lines, report, snapshot, next));
            return;
        }
        lines.forEach(console::note);
        confirm(deletions, console);
        try (var _ = console.progress("writing")) {
            run.apply();
        } finally {
            try {
                console.result(new Output(report.results(), report, snapshot, ""));
            } catch (OutputClosedException _) {
                // The exit code must still report a failure.
            }
        }
        run.requireComplete();
    }

    private List<KeyRange> ranges() throws CommandFailedException {
        if (keys.isEmpty() && prefixes.isEmpty()) {
            throw ErrorReport.usage(
                            "no keys are chosen",
                            "pass --prefix PREFIX, or single keys as arguments (--key is the TLS key)")
                    .asException();
        }
        // An unset shell variable must not choose everything.
        if (keys.contains("") || prefixes.contains("")) {
            throw ErrorReport.usage("a key or prefix is empty", "name a part, or use rekindle restore for everything")
                    .asException();
        }
        try {
            return Stream.concat(
                            prefixes.stream().map(text -> range(text, true)),
                            keys.stream().map(text -> range(text, false)))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage("a key or prefix is invalid", String.valueOf(e.getMessage()))
                    .asException();
        }
    }

    private static KeyRange range(String text, boolean isPrefix) {
        return new KeyRange(ByteString.copyFrom(Printable.parse(text)), isPrefix);
    }

    /** Accepts fewer deletions than the flag states, so that the same command continues an interrupted run. */
    private void confirm(long deletions, Console console) throws IOException, CommandFailedException {
        if (deletions > 0
                && (confirmed == null
                        ? !console.ask("Type the number of keys to delete (" + deletions + ") to go on:")
                                .equals(String.valueOf(deletions))
                        : deletions > confirmed)) {
            throw ErrorReport.of(
                            ExitCode.TARGET,
                            "NotConfirmed",
                            "the number of keys to delete, " + deletions
                                    + ", was not confirmed, so nothing was changed; check them with --details, then pass --confirm-deletions "
                                    + deletions)
                    .asException();
        }
    }

    /** Returns the command that writes what the preview shows, without a password. */
    private String nextCommand(OpenedSnapshot snapshot, long deletions) {
        var words = new ArrayList<>(List.of("rekindle recover", snapshot.options()));
        for (var option : Objects.requireNonNull(spec.mixins().get("etcd")).options()) {
            String flag = option.longestName();
            if (!flag.equals("--password")) {
                option.originalStringValues()
                        .forEach(value -> words.add(
                                flag + " " + ShellWord.quote(flag.equals("--user") ? value.split(":", 2)[0] : value)));
            }
        }
        prefixes.forEach(prefix -> words.add("--prefix " + argument(prefix)));
        keys.forEach(key -> words.add(argument(key)));
        if (exact || replace) {
            words.add(exact ? "--exact --confirm-deletions " + deletions : "--replace");
        }
        return String.join(" ", words) + " --apply";
    }

    /** Quotes a key, and escapes a dash that would make it a flag. */
    private static String argument(String key) {
        return ShellWord.quote(Printable.escape(Printable.parse(key)).replaceFirst("^-", "\\\\x2d"));
    }

    private record Output(List<String> lines, RecoveryReport report, OpenedSnapshot snapshot, String next)
            implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            for (String line : lines) {
                out.line(Printable.sanitize(line));
            }
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            var document =
                    report.document(snapshot.description(), snapshot.file().revision());
            document.put("warnings", snapshot.warnings());
            document.put("next", next);
            new JsonMapper().writeValue(json, document);
        }
    }
}
