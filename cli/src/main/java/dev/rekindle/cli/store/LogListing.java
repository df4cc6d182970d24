package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Printable;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.manifest.ManifestJson;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeSet;

/**
 * What {@code list} says about one change log.
 *
 * @param failure why the log could not be read, which must not hide the backups
 */
record LogListing(ChangeLog log, RestoreWindow window, Optional<String> failure) implements CommandOutput {
    static LogListing read(ChangeLog log, Catalogue catalogue) {
        try {
            return new LogListing(log, LogIndex.of(log, catalogue.entries()).window(), Optional.empty());
        } catch (IOException e) {
            return new LogListing(log, RestoreWindow.EMPTY, Optional.of(String.valueOf(e.getMessage())));
        }
    }

    @Override
    public void writeText(TextOutput out) throws IOException {
        out.line("");
        out.line("change log of " + log.location() + ": "
                + failure.map(why -> "NOT CHECKED: " + why)
                        .orElse((window.uncheckedBefore().isPresent() ? "about " : "") + window.segments()
                                + " segments, " + ByteSize.of(window.bytes())));
        // A line starts with its times, so text order is time order.
        var lines = new TreeSet<String>();
        for (RestoreWindow.Range range : window.ranges()) {
            String revisions = "revisions " + range.firstRevision() + " to " + range.lastRevision() + ", timeline "
                    + range.timeline();
            Optional<Instant> checked = window.checkedFrom(range);
            if (checked.equals(Optional.of(range.from()))) {
                lines.add(range.from() + " to " + range.to() + "  restorable: " + revisions);
            } else {
                lines.add(range.from() + " to " + checked.orElse(range.to()) + "  recorded: " + revisions
                        + "; rekindle verify checks these times for holes");
                checked.ifPresent(from -> lines.add(from + " to " + range.to() + "  restorable: up to revision "
                        + range.lastRevision() + ", timeline " + range.timeline()));
            }
        }
        window.gaps().forEach(gap -> lines.add(gap.from() + " to " + gap.to() + "  GAP: " + gap.cause()));
        for (String line : lines) {
            out.line("  " + Printable.sanitize(line));
        }
    }

    @Override
    public void writeJson(JsonGenerator json) throws IOException {
        JsonMapper mapper = ManifestJson.newMapper();
        ObjectNode fields = mapper.valueToTree(window);
        fields.put("directory", log.directory().value());
        failure.ifPresent(why -> fields.put("failure", why));
        mapper.writeTree(json, fields);
    }
}
