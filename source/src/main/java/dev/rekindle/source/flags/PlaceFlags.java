package dev.rekindle.source.flags;

import dev.rekindle.source.Place;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code --from}, the recovery file and the keys. */
public final class PlaceFlags {
    @Option(
            names = "--from",
            paramLabel = "PLACE",
            description = "What to read: a path, or a URL such as s3://bucket/path/. A directory's URL ends in '/'.")
    private Optional<String> from = Optional.empty();

    @Mixin
    private final KeyFlags keys = new KeyFlags();

    public Optional<String> from() {
        return from;
    }

    public KeyFlags keys() {
        return keys;
    }

    /**
     * Returns the place, by default the location of the recovery file.
     *
     * @param spelling names the command's other way to give it, such as {@code --latest}
     * @param other the value that was given that way
     */
    public Place place(String spelling, Optional<String> other) throws IOException, CommandFailedException {
        String either = "pass either --from or " + spelling;
        if (from.isPresent() && other.isPresent()) {
            throw ErrorReport.usage(spelling + " and --from are mutually exclusive", either)
                    .asException();
        }
        Optional<String> text = from.or(() -> other);
        return text.isPresent()
                ? Place.parse(text.get(), keys.read())
                : Place.ofRecovery(keys.read())
                        .orElseThrow(() -> ErrorReport.usage("no backup was named", either + ", or --recovery-file")
                                .asException());
    }
}
