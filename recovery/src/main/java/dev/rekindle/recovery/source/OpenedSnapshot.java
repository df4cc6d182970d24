package dev.rekindle.recovery.source;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.node.controlplane.EncryptionConfig;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.Rule;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.source.Caller;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReports;
import dev.rekindle.source.flags.RecoverFlags;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A snapshot that was verified whole. Closing it frees its decoded copy, if it has one.
 *
 * @param description one line that says which backup it is, without credentials
 * @param options quoted flags that select this snapshot again; credentials in a URL are replaced by a placeholder
 * @param encryptionConfig the keys among the backup's files, if any
 * @param warnings what was skipped or is in doubt; they have been shown
 */
public record OpenedSnapshot(
        SnapshotFile file, String description, String options, EncryptionConfig encryptionConfig, List<String> warnings)
        implements AutoCloseable {
    /** Selects the snapshot, verifies all of it, and opens it. */
    public static OpenedSnapshot open(RecoverFlags flags, Caller caller)
            throws IOException, CommandFailedException, InterruptedException {
        Selector selector = flags.selector(caller);
        ScratchSpace scratch = flags.scratch(caller);
        Source source = flags.source(caller);
        try (source) {
            SelectedSnapshot snapshot = source.select(selector, Set.of(Rule.FALL_BACK), flags.increments(), true);
            Optional<Chosen> first = snapshot.chosen();
            EncryptionConfig encryption = first.isPresent()
                    ? encryptionConfig(source, first.get().backup(), caller)
                    : EncryptionConfig.none();
            SnapshotFile file = snapshot.open(scratch);
            String detail = snapshot.chosen()
                    .map(chosen -> age(chosen, selector))
                    .orElse(", revision " + file.revision() + " (no manifest tells its time and cluster)");
            return new OpenedSnapshot(
                    file, snapshot.describe() + detail, flags.flagsFor(snapshot), encryption, snapshot.warnings());
        } catch (SnapshotCorruptException e) {
            throw ErrorReports.ofSnapshot(source.place().toString(), e).asException();
        } catch (RestoreException e) {
            throw ErrorReports.of(e).asException();
        }
    }

    /** Returns a clause that says how much older a full backup is than what was asked for. */
    private static String age(Chosen chosen, Selector selector) {
        Optional<Instant> asked = selector instanceof Selector.At(RestorePoint.AtTime(Instant time))
                ? Optional.of(time)
                : Optional.empty();
        Duration age =
                Duration.between(chosen.time(), asked.orElseGet(Instant::now)).truncatedTo(ChronoUnit.SECONDS);
        return age.isNegative() || chosen.replay().isPresent()
                ? ""
                : ", " + age.toString().substring("PT".length()).toLowerCase(Locale.ROOT)
                        + (asked.isPresent() ? " before the time asked for" : " ago");
    }

    /** Damaged files must not keep anyone from the snapshot, whose keys can also be given by hand. */
    private static EncryptionConfig encryptionConfig(Source source, CatalogueEntry entry, Caller caller)
            throws IOException, CommandFailedException {
        Optional<String> defect = entry.filesDefect();
        if (entry.hasFiles()) {
            try {
                byte[] archive = source.files(entry);
                try {
                    return EncryptionConfig.in(FileArchive.parse(archive));
                } catch (IOException e) {
                    defect = Optional.of(String.valueOf(e.getMessage()));
                }
            } catch (EncodingException e) {
                if (ErrorReports.of(e).exitCode() == ExitCode.USAGE) {
                    throw e; // a missing key is no damage
                }
                defect = Optional.of(String.valueOf(e.getMessage()));
            }
        }
        defect.ifPresent(why -> caller.note("warning: the backup gives no EncryptionConfiguration: " + why));
        return EncryptionConfig.none();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
