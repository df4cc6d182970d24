package dev.rekindle.controller.node;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.ListedSegment;
import dev.rekindle.repository.log.LogCopy;
import dev.rekindle.repository.log.SegmentId;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies a node's recorded changes to one destination. It has its own thread, so that a large backup does not delay them. */
final class SegmentCopier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentCopier.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(15);
    private static final Duration REOPEN_INTERVAL = Duration.ofMinutes(1);

    /** A timeline that has not grown for this long may have a successor. */
    private static final Duration QUIET_INTERVAL = Duration.ofSeconds(10);

    private final String name;
    private final CopyTarget target;
    private final ChangeLog local;
    private final ObjectPrefix directory;
    private final Runnable listener;
    private final WorkLoop loop;
    private volatile Optional<ProblemException> problem = Optional.empty();

    // Only the loop's thread uses these.
    private @Nullable LogCopy copy;
    private Optional<SegmentId> copied = Optional.empty();
    private long reopenNanos;
    private long listNanos = System.nanoTime();

    SegmentCopier(
            String name, Destinations destinations, ObjectStore local, ObjectPrefix directory, Runnable listener) {
        this.name = name;
        this.target = new CopyTarget(name, destinations);
        this.local = new ChangeLog(local, ObjectPrefix.ROOT);
        this.directory = directory;
        this.listener = listener;
        this.loop = new WorkLoop("changes-" + name, this::pass);
    }

    void start() {
        loop.wake();
    }

    Optional<ProblemException> problem() {
        return problem;
    }

    private Duration pass() {
        boolean hadProblem = problem.isPresent();
        try {
            if (copied.isPresent() && local.find(copied.get().next()).isPresent()) {
                LogCopy current = open();
                remember(copied.isPresent() ? current.after(copied.get()) : current.all());
            } else if (System.nanoTime() - listNanos >= 0) {
                List<ListedSegment> listed = local.list();
                if (!listed.isEmpty()
                        && !copied.equals(Optional.of(listed.getLast().id()))) {
                    remember(open().all());
                }
                listNanos = System.nanoTime() + QUIET_INTERVAL.toNanos();
            }
            problem = Optional.empty();
        } catch (ProblemException | IOException | KubernetesClientException e) {
            ProblemException cause = Problems.of(e, Reason.BUCKET_NOT_FOUND);
            LOG.atWarn().addKeyValue("destination", name).log("cannot copy changes: {}", cause.userMessage());
            // The first cause stays, so that retries do not write the status.
            problem = problem.or(() -> Optional.of(cause));
            // Only a listing shows which segments have arrived.
            copy = null;
            copied = Optional.empty();
        }
        if (hadProblem != problem.isPresent()) {
            listener.run();
        }
        return problem.isPresent() ? RETRY_INTERVAL : POLL_INTERVAL;
    }

    private void remember(LogCopy.Result result) {
        result.problems()
                .forEach(damage -> LOG.atWarn().addKeyValue("destination", name).log("not copied: {}", damage));
        copied = result.last();
        listNanos = System.nanoTime() + QUIET_INTERVAL.toNanos();
    }

    private LogCopy open() throws ProblemException, IOException {
        if (copy == null || System.nanoTime() - reopenNanos >= 0) {
            OpenDestination destination = target.reopen();
            var remote = new ChangeLog(destination.store(), directory);
            if (copied.isPresent() && remote.find(copied.get()).isEmpty()) {
                // The destination names another bucket now.
                copied = Optional.empty();
            }
            copy = new LogCopy(
                    local, remote, Optional.of(target.signer(destination)), Optional.of(destination.encoding()));
            reopenNanos = System.nanoTime() + REOPEN_INTERVAL.toNanos();
        }
        return copy;
    }

    @Override
    public void close() {
        loop.close();
        target.close();
    }
}
