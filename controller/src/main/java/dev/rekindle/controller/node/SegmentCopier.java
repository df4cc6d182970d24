package dev.rekindle.controller.node;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogCopy;
import dev.rekindle.repository.mirror.Mirror;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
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
    private @Nullable Mirror mirror;
    private LogCopy.Result copied = LogCopy.Result.NONE;
    private boolean isFailing;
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
        try {
            if (copied.last().isPresent()
                    && local.find(copied.last().get().next()).isPresent()) {
                copy();
            } else if (System.nanoTime() - listNanos >= 0) {
                if (local.continuesAfter(copied.last())) {
                    copied = LogCopy.Result.NONE;
                    copy();
                }
                listNanos = System.nanoTime() + QUIET_INTERVAL.toNanos();
            }
            isFailing = false;
            report(gap());
            return POLL_INTERVAL;
        } catch (ProblemException | IOException | KubernetesClientException e) {
            // The first cause stays, so that retries do not write the status.
            if (!isFailing) {
                report(Optional.of(Problems.of(e, Reason.BUCKET_NOT_FOUND)));
            }
            isFailing = true;
            // Only a listing shows which segments have arrived.
            mirror = null;
            copied = LogCopy.Result.NONE;
            return RETRY_INTERVAL;
        }
    }

    /** Returns the newest gap of the copy, until it has left the node's window. */
    private Optional<ProblemException> gap() throws IOException {
        Optional<LogCopy.Problem> gap = copied.problems().stream().max(Comparator.comparing(LogCopy.Problem::segment));
        return gap.isPresent()
                        && (local.find(gap.get().segment()).isPresent()
                                || local.find(gap.get().segment().next()).isPresent())
                ? Optional.of(new ProblemException(
                        Reason.SNAPSHOT_CORRUPT,
                        "the copy of the change log has a gap: " + gap.get().message()))
                : Optional.empty();
    }

    private void report(Optional<ProblemException> next) {
        Optional<String> message = next.map(ProblemException::userMessage);
        if (!message.equals(problem.map(ProblemException::userMessage))) {
            message.ifPresent(
                    text -> LOG.atWarn().addKeyValue("destination", name).log("cannot copy changes: {}", text));
            problem = next;
            listener.run();
        }
    }

    private void copy() throws ProblemException, IOException {
        if (mirror == null || System.nanoTime() - reopenNanos >= 0) {
            OpenDestination destination = target.reopen();
            if (copied.last().isPresent()
                    && new ChangeLog(destination.store(), directory)
                            .find(copied.last().get())
                            .isEmpty()) {
                // The destination names another bucket now.
                copied = LogCopy.Result.NONE;
            }
            mirror = target.mirror(local.store(), destination, directory);
            reopenNanos = System.nanoTime() + REOPEN_INTERVAL.toNanos();
        }
        copied = mirror.copyChanges(copied);
        listNanos = System.nanoTime() + QUIET_INTERVAL.toNanos();
    }

    @Override
    public void close() {
        loop.close();
        target.close();
    }
}
