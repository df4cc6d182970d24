package dev.rekindle.cli.salvage;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.salvage.Backups;
import dev.rekindle.source.Place;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.flags.PlaceFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** The backups that the WAL may be applied to. They are optional. */
final class BaseFlags implements AutoCloseable {
    @Mixin
    private final PlaceFlags flags = new PlaceFlags();

    private Optional<Source> source = Optional.empty();

    /** @param fallback the directory to read if none is named */
    Backups open(Console console, ScratchSpace scratch, Optional<Path> fallback)
            throws IOException, CommandFailedException, RestoreException {
        if (isGiven() || fallback.isPresent()) {
            Place place = flags.place("--from", fallback.filter(_ -> !isGiven()).map(Path::toString));
            source = Optional.of(new Source(place, console));
            return Backups.in(source.get(), scratch);
        }
        return Backups.NONE;
    }

    boolean isGiven() {
        return flags.from().isPresent() || flags.keys().recoveryFile().isPresent();
    }

    /** Returns whether they name a bucket and no key for its signatures, which a node command refuses. */
    boolean isUnsignedBucket() throws IOException, CommandFailedException {
        return source.isPresent()
                && source.get().place().keys().verifier().isEmpty()
                && source.get().place().url().scheme() != StoreUrl.Scheme.FILE;
    }

    /** Returns the flags for another command, each after a space. Credentials in a URL become placeholders. */
    String asTyped() {
        return source.filter(_ -> flags.from().isPresent())
                        .map(Source::place)
                        .map(place -> " --from "
                                + place.argument(
                                        Place.isUrl(flags.from().orElseThrow())
                                                ? place.toString()
                                                : flags.from().orElseThrow()))
                        .orElse("")
                + flags.keys().asTyped();
    }

    @Override
    public void close() {
        source.ifPresent(Source::close);
    }
}
