package dev.rekindle.cli.snapshot;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.KeyValueList;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.snapshot.KeyValue;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rekindle snapshot get}. */
@Command(
        name = "get",
        header = "Prints one key of a snapshot and its value.",
        description = "Prints what etcd would return at the given revision. Exits with 40 if the key does not exist.",
        footer = {
            "  rekindle snapshot get backup.db /registry/a",
            "  rekindle snapshot get backup.db /registry/a --rev 5",
            "  rekindle snapshot get backup.db /registry/a --raw > value"
        })
final class SnapshotGetCommand implements Subcommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "The snapshot.")
    private Path file = Path.of("");

    @Parameters(index = "1", paramLabel = "KEY", description = "The key, with the escapes that ls prints.")
    private String key = "";

    @Mixin
    private final RevisionOption revision = new RevisionOption();

    @Option(names = "--raw", description = "Print only the raw bytes of the value, for files and pipes.")
    private boolean raw;

    @Mixin
    private final KeyEncodingOptions keyText = new KeyEncodingOptions();

    @Override
    public void run(Console console) throws Exception {
        KeyEncoding form = keyText.get();
        byte[] wanted = form.parse("KEY", key);
        LocalSnapshot.read(file, open -> {
            long at = revision.of(open);
            Optional<KeyValue> found;
            try (var _ = console.progress("looking for the key in " + file.getFileName())) {
                found = open.get(wanted, at);
            }
            if (found.isEmpty()) {
                throw ErrorReport.usage(
                                "there is no key " + form.show(wanted) + " at revision " + at,
                                "use rekindle snapshot ls to list the keys, or rekindle snapshot history to see this key's changes")
                        .asException();
            }
            if (raw) {
                console.rawResult(found.get().valueBytes());
            } else {
                console.result(new Found(found.get(), form, at));
            }
            return found;
        });
    }

    private record Found(KeyValue content, KeyEncoding form, long revision) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            Value value = Value.of(content.value());
            new KeyValueList()
                    .add("key", form.show(content.keyBytes()))
                    .add("create revision", content.createRevision())
                    .add("mod revision", content.modRevision())
                    .add("version", content.version())
                    .add("lease", content.lease() == 0 ? "none" : RowOutput.lease(content.lease()))
                    .add("kubernetes", value.label().isPresent() ? value.kind() : "no")
                    .add("size", content.value().byteSize() + " bytes")
                    .add("value", value.show(form))
                    .print(out);
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            Value value = Value.of(content.value());
            json.writeStartObject();
            json.writeNumberField("revision", revision);
            json.writeStringField("key", form.show(content.keyBytes()));
            json.writeStringField("keyBase64", Base64.getEncoder().encodeToString(content.keyBytes()));
            json.writeNumberField("createRevision", content.createRevision());
            json.writeNumberField("modRevision", content.modRevision());
            json.writeNumberField("version", content.version());
            json.writeStringField("lease", RowOutput.lease(content.lease()));
            json.writeNumberField("valueSize", content.value().byteSize());
            value.writeLabel(json);
            value.write(json, form);
            json.writeEndObject();
        }
    }
}
