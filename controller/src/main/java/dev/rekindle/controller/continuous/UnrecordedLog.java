package dev.rekindle.controller.continuous;

import dev.rekindle.controller.continuous.RecordingServices.Directory;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.RestoreWindow;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Lists a log whose recorder cannot run, such as after the loss of etcd, so that the status still shows what the store holds. */
final class UnrecordedLog implements AutoCloseable {
    private static final Duration LIST_INTERVAL = Duration.ofMinutes(15);

    private final RecordingServices services;
    private Optional<Thread> thread = Optional.empty();
    private Instant listed = Instant.EPOCH;
    private volatile Optional<RestoreWindow> window = Optional.empty();

    UnrecordedLog(RecordingServices services) {
        this.services = services;
    }

    /** Returns the result of the last listing, and starts the next one if it is due. */
    Optional<RestoreWindow> window(Directory directory, Instant now) {
        if (thread.filter(Thread::isAlive).isEmpty() && Recording.hasPassed(LIST_INTERVAL, listed, now)) {
            listed = now;
            window = Optional.empty();
            thread = Optional.of(Thread.ofVirtual().name("unrecorded-log").start(() -> list(directory)));
        }
        return window;
    }

    private void list(Directory directory) {
        try (var store = services.stores().borrow(directory.destination(), directory.namespace())) {
            window = Optional.of(LogIndex.read(directory.log(store.open)).window());
        } catch (ProblemException | IOException | RuntimeException _) {
            // The status keeps what was known, beside the reason why nothing is recorded.
        }
    }

    /** Forgets the listing. It can be used again afterwards. */
    @Override
    public void close() {
        thread.ifPresent(Thread::interrupt);
        listed = Instant.EPOCH;
        window = Optional.empty();
    }
}
