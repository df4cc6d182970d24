package dev.rekindle.repository.select;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.catalogue.SuspectMark;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.history.History;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.history.Observation;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LogLayout;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.manifest.ManifestVerifier;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The backups, change logs and history below a prefix. It lists each once, and never writes. Not thread-safe; the caller closes the store. */
public final class Repository {
    private final ObjectStore store;
    private final ObjectPrefix prefix;
    private final Optional<ManifestVerifier> verifier;
    private final List<PrivateKeys> keys;
    private final List<HistoryRecord> unpublished = new ArrayList<>();
    private final Map<ObjectPrefix, LogIndex> indexes = new HashMap<>();
    private final Map<ObjectPrefix, List<Observation>> outlines = new HashMap<>();
    private final Set<ObjectKey> confirmedSuspects = new HashSet<>();
    private @Nullable Catalogue catalogue;

    /** Reads a choice, such as to build its snapshot. */
    public interface Reader<T> {
        T read(Chosen chosen) throws IOException;
    }

    /**
     * Reads nothing yet.
     *
     * @param verifier if empty, signatures are ignored
     * @param keys needed only to read encrypted changes
     */
    public Repository(
            ObjectStore store, ObjectPrefix prefix, Optional<ManifestVerifier> verifier, List<PrivateKeys> keys) {
        this.store = store;
        this.prefix = prefix;
        this.verifier = verifier;
        this.keys = keys;
    }

    /** Adds records that the store may lack, from a node's journals or from EtcdRestores. */
    public Repository knowing(Collection<HistoryRecord> records) {
        unpublished.addAll(records);
        return this;
    }

    /** Leaves out subdirectories, and the entries that fail a test. */
    public Repository only(Predicate<CatalogueEntry> test) throws IOException {
        Catalogue own = catalogue().withoutSubdirectories();
        use(own.withEntries(own.entries().stream().filter(test).toList()));
        return this;
    }

    public ObjectStore store() {
        return store;
    }

    public Catalogue catalogue() throws IOException {
        if (catalogue == null) {
            catalogue = new CatalogueReader(store, verifier).read(prefix);
        }
        return catalogue;
    }

    /** Opens the change log of a directory, which may be empty. */
    public ChangeLog log(ObjectPrefix directory) {
        return new ChangeLog(store, directory, verifier, keys);
    }

    /** Lists the ends of a directory's change log. A selection lists the changes that it needs. */
    public LogIndex index(ObjectPrefix directory) throws IOException {
        LogIndex index = indexes.get(directory);
        if (index == null) {
            index = new LogIndex(LogLayout.outline(log(directory)), catalogue().entries());
            indexes.put(directory, index);
        }
        return index;
    }

    List<Observation> outline(ObjectPrefix directory) throws IOException {
        List<Observation> outline = outlines.get(directory);
        if (outline == null) {
            outline = LogIndex.outline(log(directory));
            outlines.put(directory, outline);
        }
        return outline;
    }

    /** Returns the history that backups, timelines and records show. */
    public History history() throws IOException {
        return new StoreSurvey(this, Selector.LATEST, unpublished).inventory().history();
    }

    /** Selects a state. Fails with {@link RefusalException}, or because the store does. A named backup needs no listing. */
    public Chosen resolve(Selector selector, Set<Rule> rules) throws IOException {
        if (selector instanceof Selector.Named(ObjectKey key)) {
            return named(key);
        }
        while (true) {
            try {
                Chosen chosen = new StoreSurvey(this, selector, unpublished).choose(rules);
                // A hole in the part of the log that was not listed yet would change the choice.
                boolean wasPresumed = chosen.replay().isPresent()
                        && index(BackupKeys.directoryOf(chosen.backup().key()))
                                .listPresumed(chosen.replay().get().chain());
                if (!wasPresumed && !clearWrongMark(chosen.backup().time(), rules)) {
                    return chosen;
                }
            } catch (RefusalException e) {
                if (!clearWrongMark(Instant.MIN, rules)) {
                    throw e;
                }
            }
        }
    }

    /** Marks are not signed, so whoever can write to the store could pick an older state with them. */
    private boolean clearWrongMark(Instant since, Set<Rule> rules) throws IOException {
        for (CatalogueEntry entry : catalogue().entries()) {
            if (!rules.contains(Rule.BELIEVE_MARKS)
                    && entry.state() instanceof BackupState.Suspect suspect
                    && !entry.time().isBefore(since)
                    && confirmedSuspects.add(entry.key())
                    && SuspectMark.check(store, entry).isEmpty()) {
                replace(entry.withState(new BackupState.Complete(suspect.manifest())));
                return true;
            }
        }
        return false;
    }

    private void replace(CatalogueEntry changed) throws IOException {
        use(catalogue()
                .withEntries(catalogue().entries().stream()
                        .map(each -> each.key().equals(changed.key()) ? changed : each)
                        .toList()));
    }

    private void use(Catalogue changed) {
        catalogue = changed;
        indexes.replaceAll((_, index) -> index.with(changed.entries()));
    }

    /**
     * Selects a state and reads it. Only a replay finds some damage. The selection is then repeated without that base or segment, so
     * the reader may be called again.
     */
    public <T> T read(Selector selector, Set<Rule> rules, Reader<T> reader) throws IOException {
        Chosen chosen = resolve(selector, rules);
        while (true) {
            try {
                return reader.read(chosen);
            } catch (LogException e) {
                if (selector instanceof Selector.Named) {
                    throw new RefusalException(
                            RefusalException.Kind.DAMAGED,
                            e.damage().orElseThrow(() -> e).explanation(),
                            List.of());
                }
                if (e.reason() == LogException.Reason.MISMATCH
                        && selector instanceof Selector.At(RestorePoint.AtEnd())
                        && chosen.backup().time().isAfter(chosen.time())) {
                    // That backup may be the newest data.
                    throw e;
                }
                String damage = exclude(chosen.backup(), e);
                try {
                    chosen = resolve(selector, rules);
                } catch (RefusalException refusal) {
                    throw e.reason() == LogException.Reason.MISMATCH
                            ? e
                            : new RefusalException(RefusalException.Kind.DAMAGED, damage, refusal.candidates());
                }
            }
        }
    }

    private String exclude(CatalogueEntry base, LogException failure) throws IOException {
        LogException.Damage damage = failure.damage().orElseThrow(() -> failure);
        if (damage.segment().isPresent()) {
            index(BackupKeys.directoryOf(base.key())).exclude(damage.segment().get(), failure);
        } else {
            confirmedSuspects.add(base.key());
            replace(base.suspect(damage.explanation()));
        }
        return damage.explanation();
    }

    private Chosen named(ObjectKey key) throws IOException {
        String name = store.location() + key;
        CatalogueEntry entry = new CatalogueReader(store, verifier)
                .readOne(key)
                .orElseThrow(() -> new RefusalException(
                        RefusalException.Kind.NOT_FOUND,
                        name + (BackupKeys.isManifest(key) ? " is a manifest, not a backup" : " does not exist"),
                        List.of()));
        if (entry.manifest().isEmpty()) {
            throw new RefusalException(
                    RefusalException.Kind.NO_MANIFEST,
                    name + " has no manifest to verify it against: " + entry.explanation(),
                    List.of());
        }
        if (!entry.restorable()) {
            throw new RefusalException(
                    entry.signatureCheck().permits()
                            ? RefusalException.Kind.INCOMPLETE
                            : RefusalException.Kind.BAD_SIGNATURE,
                    name + " cannot be trusted: " + entry.explanation(),
                    List.of());
        }
        return new Chosen(
                entry,
                Optional.empty(),
                entry.state().readManifest().orElseThrow().snapshot().bootRevision(),
                List.of(),
                Optional.empty());
    }
}
