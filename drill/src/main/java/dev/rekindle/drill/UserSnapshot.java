package dev.rekindle.drill;

import dev.rekindle.drill.check.DrillStep;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.ScanProgress;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** A user's snapshot: a plain file, or a backup or point that is decoded into the working directory. It is only read. */
public final class UserSnapshot {
    private final String subject;
    private final Path file;
    private final Expectations recorded;
    private final Optional<Lookup> lookup;
    private final List<String> fileWarnings = new ArrayList<>();
    private Optional<SelectedSnapshot> selected = Optional.empty();

    private record Lookup(Source source, Selector selector, Callable<SelectedSnapshot> action) {}

    private UserSnapshot(String subject, Path file, Expectations recorded, Optional<Lookup> lookup) {
        this.subject = subject;
        this.file = file;
        this.recorded = recorded;
        this.lookup = lookup;
    }

    /** Takes a plain file, which must match the recorded values. */
    public static UserSnapshot ofFile(String name, Path file, Expectations recorded) {
        return new UserSnapshot("the snapshot " + name, file, recorded, Optional.empty());
    }

    /** Takes a backup or a point. The lookup is the first step, so that a refusal has a report too. The caller closes the source. */
    public static UserSnapshot ofBackup(Source source, Selector selector, Callable<SelectedSnapshot> lookup, Path dir) {
        String subject = switch (selector) {
            case Selector.At _ -> "a point in time in ";
            case Selector.Latest(Instant before)
            when source.place().isDirectory() ->
                "the newest backup " + (before.equals(Instant.MAX) ? "" : "before " + before + " ") + "in ";
            default -> "the backup ";
        };
        return new UserSnapshot(
                subject + source.place(),
                dir.resolve("copy.db"),
                Expectations.NONE,
                Optional.of(new Lookup(source, selector, lookup)));
    }

    /** Adds a warning to the report of a plain file. */
    public void warn(String warning) {
        fileWarnings.add(warning);
    }

    String subject() {
        return subject;
    }

    /** Returns the steps up to the restore. Their actions call {@link #scan} and {@link #restoreInput}. */
    List<DrillStep> steps(DrillStep.Action scan, DrillStep.Action restore) {
        var restoreFile = new DrillStep("it is verified again and restored", restore);
        if (lookup.isEmpty()) {
            return List.of(new DrillStep("the snapshot is valid", scan), restoreFile);
        }
        if (lookup.get().selector() instanceof Selector.At) {
            return List.of(
                    new DrillStep("a backup and the changes up to that point are found", this::find),
                    new DrillStep("the snapshot of that point is built and verified", scan),
                    restoreFile);
        }
        return List.of(
                new DrillStep(
                        source().place().isDirectory()
                                ? "the newest verified backup is found"
                                : "the backup is found and has a valid manifest",
                        this::find),
                new DrillStep("every byte is read, verified and compared with the manifest", scan),
                new DrillStep("it is restored directly from the store, with range requests and a ticket", restore));
    }

    private List<Fact> find() throws Exception {
        selected = Optional.of(lookup.orElseThrow().action().call());
        Chosen chosen = chosen().orElseThrow();
        // A missing key must not look like a backup that fails its verification.
        var _ = source().place().keys().dataKey(chosen.manifest());
        return List.of(
                new Fact("key", chosen.backup().key().value()),
                new Fact("taken", chosen.backup().time().toString()));
    }

    /** Reads and verifies every byte. */
    SnapshotReport scan() throws Exception {
        if (selected.isPresent()) {
            return selected.get().build(file).result().report();
        }
        try (SnapshotFile snapshot = SnapshotFile.open(file)) {
            return snapshot.scan(ScanOptions.snapshot(), ScanProgress.SILENT);
        }
    }

    /** Returns the snapshot as a plain file. Available after the scan. */
    Path file() {
        return file;
    }

    RestoreInput restoreInput() throws IOException, CommandFailedException {
        return chosen().filter(chosen -> chosen.replay().isEmpty()).isPresent()
                ? RestoreInput.of(selected.orElseThrow())
                : RestoreInput.file(file, recorded);
    }

    /** Records where it is stored. */
    void identify(DrillMeasurements measurements) throws IOException, CommandFailedException {
        Chosen chosen = chosen().orElse(null);
        if (chosen != null) {
            StoredObject object = chosen.backup().object().orElseThrow();
            measurements.identify("object", source().store().location() + object.key());
            measurements.identify("version", object.version().value());
            chosen.replay().ifPresent(plan -> {
                measurements.identify("timeline", plan.timeline());
                measurements.identify("state at", plan.time().toString());
            });
        }
    }

    Optional<Chosen> chosen() {
        return selected.flatMap(SelectedSnapshot::chosen);
    }

    List<String> warnings() {
        return selected.map(SelectedSnapshot::warnings).orElse(fileWarnings);
    }

    FileArchive files() throws IOException, CommandFailedException {
        return FileArchive.parse(source().files(chosen().orElseThrow().backup()));
    }

    private Source source() {
        return lookup.orElseThrow().source();
    }
}
