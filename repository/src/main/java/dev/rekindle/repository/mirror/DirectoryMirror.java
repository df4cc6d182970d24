package dev.rekindle.repository.mirror;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.copy.CopyException;
import dev.rekindle.repository.copy.CopyResult;
import dev.rekindle.repository.copy.CopySignature;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.history.Observation;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogCopy;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LogLayout;
import dev.rekindle.repository.log.RestorableRun;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs every step of a {@link Mirror} once, so that the copy restores and doubts what its source does. It deletes no data. */
public final class DirectoryMirror {
    private static final Duration WHOLE_LOG = Duration.ofDays(36_500);
    private static final Set<RefusalException.Kind> DOUBTS =
            Set.of(RefusalException.Kind.TWO_ETCDS, RefusalException.Kind.WENT_BACK, RefusalException.Kind.UNDONE);

    /**
     * What a run did.
     *
     * @param copied the new copies, by the source's key
     * @param failed why backups other than the latest could not be copied
     * @param log empty if no log was to be copied
     * @param warnings the user must see each
     */
    public record Result(
            CatalogueEntry latest,
            Map<ObjectKey, CopyResult> copied,
            Map<ObjectKey, IOException> failed,
            Optional<LogCopy.Result> log,
            List<String> warnings) {
        /** Fails if a backup or a segment was left out. */
        public void requireComplete() throws IOException {
            List<LogCopy.Problem> problems = log.orElse(LogCopy.Result.NONE).problems();
            if (!problems.isEmpty()) {
                throw new LogException(
                        LogException.Reason.DAMAGED,
                        problems.size() + (problems.size() < LogCopy.MAX_PROBLEMS ? "" : " or more")
                                + " of the segments could not be copied: "
                                + problems.getFirst().message());
            }
            if (!failed.isEmpty()) {
                throw failed.values().iterator().next();
            }
        }
    }

    /** The target belongs to another etcd. */
    public static final class ForeignTargetException extends IOException {
        private static final long serialVersionUID = 1L;

        ForeignTargetException(ChangeLog target, String what) {
            super(target.location() + " has " + what + " of another cluster; copy to another directory");
        }
    }

    private final Repository source;
    private final ChangeLog target;
    private final CopySignature signature;
    private final Function<CatalogueEntry, LongConsumer> progress;
    private final List<HistoryRecord> records = new ArrayList<>();
    private final Map<ObjectKey, CopyResult> copied = new LinkedHashMap<>();
    private final Map<ObjectKey, IOException> failed = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /** Prepares one run. {@code progress} is called before each backup, and its result receives the bytes read. */
    public DirectoryMirror(
            Repository source,
            ChangeLog target,
            CopySignature signature,
            Function<CatalogueEntry, LongConsumer> progress) {
        this.source = source;
        this.target = target;
        this.signature = signature;
        this.progress = progress;
    }

    /**
     * Copies the latest backup with what explains it, and the log unless a time limits the selection. Fails with {@link
     * RefusalException} only if there is no backup, or a doubt is between the subdirectories of different etcds.
     */
    public Result run(Instant before) throws IOException {
        List<CatalogueEntry> choices = choices(before);
        CatalogueEntry latest = choices.getLast();
        ObjectPrefix directory = BackupKeys.directoryOf(latest.key());
        Catalogue catalogue = source.catalogue();
        List<CatalogueEntry> own = ofSameEtcd(latest);
        Set<String> foreign = clusters(catalogue.entries().stream());
        foreign.removeAll(clusters(own.stream()));
        if (!foreign.isEmpty() && !Collections.disjoint(foreign, clusters(heldBackups().stream()))) {
            throw new ForeignTargetException(target, "backups");
        }
        Optional<LogIndex> held = before.equals(Instant.MAX) && catalogue.logs().contains(directory)
                ? Optional.of(listOwnLog(directory, clusters(own.stream())))
                : Optional.empty();
        for (ObjectPrefix each : own.stream()
                .map(one -> BackupKeys.directoryOf(one.key()))
                .distinct()
                .toList()) {
            if (!catalogue.history().recordsOf(each).isEmpty()) {
                records.addAll(
                        Mirror.trustedHistory(source.store(), each, signature).records());
            }
        }

        var mirror = Mirror.of(source.log(directory), target, signature, _ -> false, false);
        // Oldest first, so that an interrupted run never leaves an emptied etcd's backup without the one before it.
        var wanted = new TreeSet<>(CatalogueEntry.NEWEST_FIRST.reversed());
        wanted.addAll(choices);
        wanted.addAll(Mirror.evidence(
                own.stream()
                        .filter(each -> each.verified()
                                && manifest(each).time().finished().isBefore(before))
                        .toList(),
                records));
        for (CatalogueEntry backup : wanted) {
            copy(mirror, backup);
        }
        IOException failure = failed.get(latest.key());
        if (failure != null) {
            throw failure;
        }
        if (copied.isEmpty()) {
            mirror.copyHistory(records);
        }
        Optional<LogCopy.Result> log =
                held.isPresent() ? Optional.of(copyLog(mirror, source.index(directory), held.get())) : Optional.empty();
        return new Result(latest, copied, failed, log, warnings);
    }

    /** Returns the latest backup, after those that a doubt offers instead. */
    private List<CatalogueEntry> choices(Instant before) throws IOException {
        try {
            Chosen chosen = source.resolve(new Selector.Latest(before), Set.of());
            warnings.addAll(chosen.warnings());
            chosen.newerChanges().filter(_ -> !before.equals(Instant.MAX)).ifPresent(warnings::add);
            return List.of(chosen.backup());
        } catch (RefusalException e) {
            List<CatalogueEntry> entries = source.catalogue().entries();
            List<CatalogueEntry> offered = e.candidates().stream()
                    .flatMap(one -> entries.stream()
                            .filter(each ->
                                    each.key().value().equals(one.source().name())))
                    .toList();
            if (!DOUBTS.contains(e.kind()) || !ofSameEtcd(offered.getLast()).containsAll(offered)) {
                throw e;
            }
            source.catalogue().requireChecked(offered.getLast().time(), before);
            warnings.add("the latest backup is in doubt: " + e.getMessage());
            return offered;
        }
    }

    /** Returns the entries of a backup's directory, and of those that share a cluster with it, as the nodes of a control plane do. */
    private List<CatalogueEntry> ofSameEtcd(CatalogueEntry backup) throws IOException {
        List<CatalogueEntry> all = source.catalogue().entries();
        Set<String> own = clusters(all.stream().filter(each -> each.directory().equals(backup.directory())));
        return all.stream().collect(Collectors.groupingBy(CatalogueEntry::directory)).values().stream()
                .filter(directory -> !Collections.disjoint(own, clusters(directory.stream())))
                .flatMap(List::stream)
                .toList();
    }

    private static Set<String> clusters(Stream<CatalogueEntry> entries) {
        return entries.flatMap(each -> each.observation().stream())
                .map(Observation::clusterId)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private List<CatalogueEntry> heldBackups() throws IOException {
        return new CatalogueReader(target.store(), target.verifier())
                .read(target.directory())
                .withoutSubdirectories()
                .entries();
    }

    private LogIndex listOwnLog(ObjectPrefix directory, Set<String> clusters) throws IOException {
        source.index(directory)
                .listPresumed(Integer.MAX_VALUE)
                .runs()
                .forEach(run -> clusters.add(run.last().clusterId()));
        var held = new LogIndex(LogLayout.outline(target).listAll(), List.of());
        if (!held.runs().isEmpty()
                && !clusters.contains(held.runs().getLast().last().clusterId())) {
            throw new ForeignTargetException(target, "the change log");
        }
        return held;
    }

    private LogCopy.Result copyLog(Mirror mirror, LogIndex from, LogIndex held) throws IOException {
        copyBases(mirror, from);
        List<CatalogueEntry> backups = heldBackups();
        LogCopy.Result result = mirror.copyChanges(from, held.with(backups));
        if (!result.problems().isEmpty()) {
            // The changes after a gap need a base of their own.
            result.problems().forEach(gap -> from.exclude(gap.segment(), gap.asDamage()));
            copyBases(mirror, from);
            backups = heldBackups();
        }
        var copy = new LogIndex(LogLayout.outline(target).listAll(), backups);
        // The pins keep a prune of the copies from deleting the bases.
        Mirror.applyWindow(copy, Instant.EPOCH, WHOLE_LOG)
                .ifPresent(denied -> warnings.add("an old pin stays: " + denied.getMessage()));
        copy.window().gaps().reversed().stream()
                .findFirst()
                .ifPresent(gap -> warnings.add("the copy cannot restore the times from " + gap.from() + " to "
                        + gap.to() + ": " + gap.cause()));
        return result;
    }

    private void copyBases(Mirror mirror, LogIndex from) throws IOException {
        for (RestorableRun run : from.restorable()) {
            for (CatalogueEntry base : run.bases()) {
                copy(mirror, base);
                if (!failed.containsKey(base.key())) {
                    break;
                }
            }
        }
    }

    /** Copies a backup unless the target has it. A damaged one must not hold up the others. */
    private void copy(Mirror mirror, CatalogueEntry backup) throws IOException {
        if (copied.containsKey(backup.key()) || failed.containsKey(backup.key()) || isHeld(backup)) {
            return;
        }
        try {
            copied.put(backup.key(), mirror.copyBackup(backup, records, progress.apply(backup)));
        } catch (CopyException | SnapshotCorruptException | ObjectStoreException e) {
            if (e instanceof ObjectStoreException store && store.kind() != ObjectStoreException.Kind.ALREADY_EXISTS) {
                throw e;
            }
            failed.put(backup.key(), e);
        }
    }

    private boolean isHeld(CatalogueEntry backup) throws IOException {
        String sha256 = manifest(backup).object().sha256();
        return new CatalogueReader(target.store(), target.verifier())
                .readOne(target.directory().key(backup.key().name()))
                .filter(copy ->
                        copy.verified() && manifest(copy).object().sha256().equals(sha256))
                .isPresent();
    }

    private static Manifest manifest(CatalogueEntry backup) {
        return backup.state().readManifest().orElseThrow();
    }
}
