package dev.rekindle.source.flags;

import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.Caller;
import dev.rekindle.source.Increments;
import dev.rekindle.source.Place;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that select the snapshot for {@code recover}, in both programs. */
public final class RecoverFlags {
    @Mixin
    private final PlaceFlags from = new PlaceFlags();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description =
                    "A snapshot of any tool, also compressed, or the db of a stopped member. An encrypted backup needs its manifest beside it.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--latest",
            paramLabel = "PLACE",
            description = "The same as --from. Both also take the https URL of a snapshot.")
    private Optional<String> latest = Optional.empty();

    @Mixin
    private final PointFlags at = new PointFlags();

    @Mixin
    private final IncrementFlags increments = new IncrementFlags();

    @Option(
            names = "--scratch-dir",
            paramLabel = "DIR",
            description =
                    "Room for a private, decoded copy of the snapshot, or two for a point in time (default: the temporary directory, or /var/tmp if that is in memory).")
    private Optional<Path> scratchDirectory = Optional.empty();

    /** Returns the source, which the caller closes. A directory needs no final slash. */
    public Source source(Caller caller) throws IOException, CommandFailedException {
        Place place = place();
        try (var named = new Source(place, caller)) {
            boolean inBucket =
                    place.isStored() && !place.isDirectory() && place.file().isEmpty();
            return new Source(inBucket && named.entry().isEmpty() ? place.asDirectory() : place, caller);
        }
    }

    private Place place() throws IOException, CommandFailedException {
        if (file.isPresent() && latest.isPresent()) {
            throw ErrorReport.usage("--file and --latest are mutually exclusive", "pass one of them")
                    .asException();
        }
        if (file.filter(path -> path.toString().matches("(?is)(s3|gs|https?|file):/.*"))
                .isPresent()) {
            throw ErrorReport.usage("--file takes a path", "pass a URL with --from")
                    .asException();
        }
        if (Stream.of(file, latest, from.from(), from.keys().recoveryFile()).allMatch(Optional::isEmpty)) {
            throw ErrorReport.usage(
                            "no backup was named",
                            "pass --file backup.db, --from s3://bucket/path/ (or a directory, such as a node's "
                                    + ControlPlaneNames.DIRECTORY
                                    + ") or --recovery-file FILE; with the last two, --at TIME selects an earlier state than the newest backup")
                    .asException();
        }
        return file.isPresent() ? from.place("--file", file.map(Path::toString)) : from.place("--latest", latest);
    }

    public Selector selector(Caller caller) throws CommandFailedException {
        return at.selector(caller);
    }

    public Increments increments() {
        return increments.choice();
    }

    public ScratchSpace scratch(Caller caller) throws CommandFailedException {
        return ScratchSpace.of(scratchDirectory, caller);
    }

    /** Returns all flags that open a snapshot again. */
    public String flagsFor(SelectedSnapshot snapshot) throws CommandFailedException {
        return snapshot.flags()
                + from.keys().asTyped()
                + scratchDirectory
                        .map(path -> " --scratch-dir " + ShellWord.quote(path.toString()))
                        .orElse("")
                + (increments().ignored() ? " --ignore-increments" : "");
    }
}
