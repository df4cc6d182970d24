package dev.rekindle.controller.node;

import dev.rekindle.api.Reason;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.copy.CopyException;
import dev.rekindle.repository.copy.CopyResult;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.mirror.Mirror;
import dev.rekindle.repository.retention.PruneJob;
import dev.rekindle.repository.retention.PruneReport;
import dev.rekindle.repository.retention.RetentionPolicy;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a node's backups to one destination, on a thread of its own, and runs the retention there. That retention reads
 * only the bucket, so a missing local file never deletes its copy.
 */
final class BucketCopier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BucketCopier.class);
    private static final Duration MIN_RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MAX_RETRY_INTERVAL = Duration.ofMinutes(5);
    private static final Duration LIST_INTERVAL = Duration.ofHours(1);

    private final String name;
    private final CopyTarget target;
    private final SegmentCopier segments;
    private final ObjectStore local;
    private final ObjectPrefix directory;
    private final Runnable listener;
    private final InstantSource clock;
    private final PruneJob pruneJob;
    private final WorkLoop loop;

    private volatile RetentionPolicy retention = RetentionPolicy.EVERYTHING;
    private volatile Optional<Duration> logWindow = Optional.empty();
    private volatile CopyState state;

    // Only the loop's thread uses these.
    private final Map<String, CopyState.Failure> failures = new HashMap<>();
    private Duration retryInterval = MIN_RETRY_INTERVAL;

    /** The listener is called when the state may have changed. */
    BucketCopier(String name, Destinations destinations, ObjectStore local, AgentSettings settings, Runnable listener) {
        this.name = name;
        this.target = new CopyTarget(name, destinations);
        this.local = local;
        this.directory = new ObjectPrefix(ControlPlaneNames.COPY_PREFIX + settings.node() + "/");
        this.listener = listener;
        this.segments = new SegmentCopier(name, destinations, local, directory, listener);
        this.clock = settings.clock();
        this.pruneJob = new PruneJob(clock);
        this.state = CopyState.unknown(name);
        this.loop = new WorkLoop("copy-" + name, this::pass);
    }

    CopyState state() {
        CopyState known = state;
        return new CopyState(name, known.stored(), known.failures(), segments.problem());
    }

    void setRetention(RetentionPolicy policy, Optional<Duration> window) {
        if (logWindow.isEmpty() && window.isPresent()) {
            segments.start();
        }
        logWindow = window;
        retention = policy;
    }

    /** Looks for new backups. */
    void wake() {
        loop.wake();
    }

    private Duration pass() throws IOException {
        Instant now = clock.instant();
        Catalogue disk = new CatalogueReader(local, Optional.empty())
                .read(ObjectPrefix.ROOT)
                .withoutSubdirectories();
        List<HistoryRecord> records = disk.history().records();
        List<CatalogueEntry> backups = disk.entries().stream()
                .filter(entry -> entry.verified() && !entry.time().isAfter(now))
                .toList();
        failures.keySet().retainAll(backups.stream().map(CopyState::idOf).collect(Collectors.toSet()));
        // If the store fails, all of these count as failed, and so are copied later even after a newer one.
        var pending = new ArrayDeque<>(pending(backups, records, now));
        try {
            OpenDestination destination = target.reopen();
            List<HistoryRecord> held = list(destination).history().records();
            pending = new ArrayDeque<>(pending(backups, records, now));
            Mirror mirror = target.mirror(local, destination, directory);
            mirror.copyHistory(
                    records.stream().filter(each -> !held.contains(each)).toList());
            boolean hasCopied = false;
            while (!pending.isEmpty()) {
                hasCopied |= copy(mirror, destination, pending.getFirst());
                pending.removeFirst();
            }
            if (hasCopied) {
                prune(destination);
            }
        } catch (ProblemException | IOException | KubernetesClientException e) {
            LOG.atWarn()
                    .addKeyValue("destination", name)
                    .log(
                            "cannot copy: {}",
                            Problems.of(e, Reason.BUCKET_NOT_FOUND).userMessage());
            pending.forEach(entry -> failed(entry, e, false));
        }
        publish(state.stored());
        if (failures.values().stream().allMatch(CopyState.Failure::isFinal)) {
            retryInterval = MIN_RETRY_INTERVAL;
            return LIST_INTERVAL;
        }
        retryInterval = Collections.min(List.of(retryInterval.multipliedBy(2), MAX_RETRY_INTERVAL));
        return retryInterval;
    }

    /** Returns the newest backup, those after the newest copy, and those that failed. Retention has deleted the copies of others. */
    private List<CatalogueEntry> pending(List<CatalogueEntry> newestFirst, List<HistoryRecord> records, Instant now) {
        Map<String, CatalogueEntry> stored = state.stored().orElse(Map.of());
        Instant newestCopy = stored.values().stream()
                .map(CatalogueEntry::time)
                .filter(now::isAfter)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MAX);
        // An empty bucket also gets the backups that the window and the history need.
        boolean isEmpty = state.stored().filter(Map::isEmpty).isPresent();
        List<CatalogueEntry> evidence = Mirror.evidence(newestFirst, records);
        return newestFirst.stream()
                .filter(entry -> !stored.containsKey(CopyState.idOf(entry)))
                .filter(entry -> Optional.ofNullable(failures.get(CopyState.idOf(entry)))
                        .map(failure -> !failure.isFinal())
                        .orElse(entry.equals(newestFirst.getFirst())
                                || entry.time().isAfter(newestCopy)
                                || (isEmpty && (entry.logBase() || evidence.contains(entry)))))
                .toList();
    }

    /** Returns false if this backup cannot be copied, and throws if the store fails. */
    private boolean copy(Mirror mirror, OpenDestination destination, CatalogueEntry entry) throws IOException {
        try {
            CopyResult _ = mirror.copyBackup(entry, List.of(), _ -> {});
        } catch (CopyException | SnapshotCorruptException | EncodingException e) {
            failed(entry, e, true);
            return false;
        } catch (ObjectStoreException e) {
            if (e.kind() == ObjectStoreException.Kind.UNAVAILABLE
                    || e.kind() == ObjectStoreException.Kind.INTERRUPTED) {
                throw e;
            }
            failed(entry, e, e.kind() == ObjectStoreException.Kind.ALREADY_EXISTS);
            return false;
        }
        LOG.atInfo().addKeyValue("destination", name).log("copied {}", entry.key());
        list(destination);
        return true;
    }

    private void prune(OpenDestination destination) throws IOException {
        Optional<Duration> window = logWindow;
        if (window.isPresent()) {
            // This comes first, because it pins the backups that the changes need.
            var log = new ChangeLog(destination.store(), directory, destination.verifier(), List.of());
            Mirror.applyWindow(LogIndex.read(log), clock.instant(), window.get())
                    .ifPresent(denied -> LOG.atWarn()
                            .addKeyValue("destination", name)
                            .log("old changes stay: {}", denied.getMessage()));
        }
        PruneJob.Pass pass = pruneJob.run(destination.store(), list(destination), retention);
        pass.notes()
                .forEach(note -> LOG.atWarn().addKeyValue("destination", name).log("retention: {}", note));
        for (PruneReport.Pruned pruned : pass.report().pruned()) {
            LOG.atInfo()
                    .addKeyValue("destination", name)
                    .log("retention of {}: {}", pruned.entry().key(), pruned.outcome());
        }
        if (!pass.report().pruned().isEmpty()) {
            list(destination);
        }
    }

    private Catalogue list(OpenDestination destination) throws IOException {
        Catalogue catalogue = new CatalogueReader(destination.store(), destination.verifier()).read(directory);
        Map<String, CatalogueEntry> stored = catalogue.entries().stream()
                .filter(entry -> entry.verified() && entry.filesDefect().isEmpty())
                .collect(Collectors.toMap(CopyState::idOf, entry -> entry, (newer, _) -> newer));
        failures.keySet().removeAll(stored.keySet());
        publish(Optional.of(stored));
        return catalogue;
    }

    private void failed(CatalogueEntry entry, Exception cause, boolean isFinal) {
        ProblemException problem = Problems.of(cause, Reason.BUCKET_NOT_FOUND);
        failures.compute(
                CopyState.idOf(entry),
                (_, last) -> new CopyState.Failure(problem, last == null ? 1 : last.attempts() + 1, isFinal));
    }

    private void publish(Optional<Map<String, CatalogueEntry>> stored) {
        state = new CopyState(name, stored, Map.copyOf(failures), Optional.empty());
        listener.run();
    }

    @Override
    public void close() {
        loop.close();
        segments.close();
        target.close();
    }
}
