package dev.rekindle.cli.snapshot;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.snapshot.RowOutput.RowDetail;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Format;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Table;
import dev.rekindle.cli.terminal.Table.Column;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.snapshot.Row;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rekindle snapshot ls}. */
@Command(
        name = "ls",
        header = "Lists the live keys of a snapshot.",
        description = {
            "Keys are listed in byte order. Kubernetes objects are labelled with group, version and kind,"
                    + " but not decoded. Unprintable bytes in keys are escaped, and PREFIX accepts the same"
                    + " escapes."
        },
        footer = {
            "  rekindle snapshot ls backup.db /registry/",
            "  rekindle snapshot ls backup.db --keys-only",
            "  rekindle snapshot ls backup.db /registry/ --limit 2 --after /registry/a",
            "  rekindle snapshot ls -o json backup.db /registry/ --values --rev 5"
        })
final class SnapshotListCommand implements Subcommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "The snapshot.")
    private Path file = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PREFIX",
            description = "Only keys with this prefix (default: all).")
    private String prefix = "";

    @Mixin
    private final RevisionOption revision = new RevisionOption();

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of keys; 0 for all (default).")
    private long limit;

    @Option(names = "--after", paramLabel = "KEY", description = "Start after this key, to get the next page.")
    private @Nullable String after;

    @ArgGroup
    private @Nullable Shown shown;

    @Mixin
    private final KeyEncodingOptions keyText = new KeyEncodingOptions();

    /** Mutually exclusive options. */
    static final class Shown {
        @Option(names = "--keys-only", description = "Print only the keys, one per line.")
        private boolean keys;

        @Option(names = "--values", description = "Print the values, too.")
        private boolean values;

        RowDetail detail() {
            return values ? RowDetail.VALUES : keys ? RowDetail.KEYS : RowDetail.FACTS;
        }
    }

    @Override
    public void run(Console console) throws Exception {
        if (limit < 0) {
            throw ErrorReport.usage("--limit " + limit + " is negative", "use a positive number, or 0 for all")
                    .asException();
        }
        KeyEncoding form = keyText.get();
        byte[] start = form.parse("PREFIX", prefix);
        LocalSnapshot.read(file, open -> {
            long at = revision.of(open);
            List<Row> rows;
            try (var _ = console.progress("reading keys of " + file.getFileName())) {
                rows = open.list(start, at);
            }
            KeyPage page = KeyPage.of(rows, after == null ? null : form.parse("--after", after), limit);
            var output = new RowOutput(open, form, shown == null ? RowDetail.FACTS : shown.detail());
            console.result(new Listing(output, page, at));
            if (page.more() && console.format() == Format.TEXT) {
                console.note("note: " + page.rows().size() + " of " + page.matching() + " keys; continue with --after "
                        + ShellWord.quote(output.key(page.rows().getLast())));
            }
            return page;
        });
    }

    private record Listing(RowOutput output, KeyPage page, long revision) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            switch (output.detail()) {
                case KEYS -> {
                    for (Row row : page.rows()) {
                        out.line(output.key(row));
                    }
                }
                case FACTS -> writeTable(out);
                case VALUES -> {
                    for (Row row : page.rows()) {
                        out.line(output.key(row));
                        out.line("  " + output.value(row).show(output.form()));
                    }
                }
            }
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeNumberField("revision", revision);
            json.writeNumberField("count", page.matching());
            json.writeBooleanField("more", page.more());
            json.writeArrayFieldStart("keys");
            for (Row row : page.rows()) {
                output.write(json, row);
            }
            json.writeEndArray();
            json.writeEndObject();
        }

        private void writeTable(TextOutput out) throws IOException {
            var table = new Table(
                    out,
                    Column.right("REVISION"),
                    Column.right("VERSION"),
                    Column.right("SIZE"),
                    Column.left("LEASE"),
                    Column.left("KIND"),
                    Column.left("KEY"));
            for (Row row : page.rows()) {
                table.row(
                        Long.toString(row.revision().main()),
                        Long.toString(row.version()),
                        Long.toString(row.valueSize()),
                        RowOutput.lease(row.lease()),
                        output.value(row).kind(),
                        output.key(row));
            }
            table.end();
        }
    }

    /**
     * One page of a key listing.
     *
     * @param rows sorted by key bytes
     * @param matching the total number of keys
     * @param remaining the number of keys after this page
     */
    record KeyPage(List<Row> rows, long matching, long remaining) {
        /** Returns up to {@code limit} rows after a key. A limit of 0 means all. */
        static KeyPage of(List<Row> all, byte @Nullable [] after, long limit) {
            int from = after == null ? 0 : firstBehind(all, after);
            int to = limit == 0 ? all.size() : (int) Math.min(all.size(), from + limit);
            return new KeyPage(all.subList(from, to), all.size(), all.size() - to);
        }

        boolean more() {
            return remaining > 0 && !rows.isEmpty();
        }

        private static int firstBehind(List<Row> sorted, byte[] key) {
            int low = 0;
            int high = sorted.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (Arrays.compareUnsigned(sorted.get(middle).keyBytes(), key) <= 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }
}
