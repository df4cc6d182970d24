package dev.rekindle.source.flags;

import dev.rekindle.source.Place;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The place of a command that also takes it as its argument. */
public final class PlaceArgument {
    @Parameters(arity = "0..1", paramLabel = "PLACE", description = "The same as --from.")
    private Optional<String> argument = Optional.empty();

    @Mixin
    private final PlaceFlags flags = new PlaceFlags();

    public Place place() throws IOException, CommandFailedException {
        return flags.place("PLACE", argument);
    }
}
