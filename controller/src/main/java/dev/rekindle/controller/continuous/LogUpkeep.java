package dev.rekindle.controller.continuous;

import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.continuous.RecordingServices.Directory;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.copy.CopySignature;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogCopy;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.StoredSegment;
import dev.rekindle.repository.mirror.Mirror;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Copies a schedule's log to {@code template.copies}, and applies the window where no recorder does. Each destination has its own
 * thread, so that a slow one delays nothing else.
 */
final class LogUpkeep implements AutoCloseable {
    private static final Duration COPY_INTERVAL = Duration.ofSeconds(20);
    private static final Duration RETENTION_INTERVAL = Duration.ofHours(1);
    private static final Duration LAST_COPY_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_DIGESTS = 20_000;

    /** Set if a copy has a new gap, which only a full backup ends. */
    final AtomicBoolean needsBase = new AtomicBoolean();

    /** The digests of the recorder's segments, until they are copied. In an unsigned store nothing else shows who wrote them. */
    private final NavigableMap<SegmentId, String> written = new ConcurrentSkipListMap<>();

    private final RecordingServices services;
    private final Consumer<String> events;
    private final Map<Directory, Target> targets = new LinkedHashMap<>();
    private long generation;

    LogUpkeep(RecordingServices services, Consumer<String> events) {
        this.services = services;
        this.events = events;
    }

    /** Starts the work that is due. {@code recorded} is empty without a recorder. */
    void startIfDue(EtcdBackupSchedule schedule, Optional<RestoreWindow> recorded, Instant now) {
        if (generation != schedule.getMetadata().getGeneration()) {
            close();
            generation = schedule.getMetadata().getGeneration();
            if (schedule.getSpec().continuous() == null) {
                targets.computeIfAbsent(Directory.of(schedule), Target::new);
            }
            schedule.getSpec()
                    .template()
                    .copies()
                    .forEach(name -> targets.computeIfAbsent(Directory.of(schedule, name), Target::new));
        }
        if (recorded.isPresent() || schedule.getSpec().continuous() == null) {
            targets.values().forEach(target -> target.startIfDue(schedule, recorded, now));
        }
        while (!written.isEmpty()
                && (written.size() > MAX_DIGESTS
                        || targets.values().stream().noneMatch(target -> target.awaits(written.firstKey())))) {
            written.pollFirstEntry();
        }
    }

    /** Lets copies sign a segment. Any thread may call it. */
    void trust(StoredSegment segment) {
        written.put(segment.header().id(), segment.sha256());
    }

    /** Copies the segments that the next controller could not sign, after the recorder has stopped. */
    void copyLast(EtcdBackupSchedule schedule, Instant now) throws InterruptedException {
        for (Target target : targets.values()) {
            if (!written.isEmpty()
                    && target.awaits(written.lastKey())
                    && target.thread.isPresent()
                    && target.thread.get().join(LAST_COPY_TIMEOUT)) {
                target.start(schedule, now).join(LAST_COPY_TIMEOUT);
            }
        }
    }

    /** Returns what remains of the log after {@code spec.continuous} was removed, or else of a copy; empty until that is known. */
    Optional<RestoreWindow> leftOf(EtcdBackupSchedule schedule) {
        return schedule.getSpec().continuous() != null
                ? Optional.empty()
                : targets.values().stream()
                        .map(target -> target.left)
                        .filter(left -> left.isEmpty() || left.get().segments() > 0)
                        .findFirst()
                        .orElse(Optional.of(RestoreWindow.EMPTY));
    }

    Optional<ProblemException> problem() {
        return targets.values().stream()
                .flatMap(target -> target.problem.stream())
                .findFirst();
    }

    @Override
    public void close() {
        targets.values().forEach(target -> target.thread.ifPresent(Thread::interrupt));
        targets.clear();
    }

    private final class Target {
        private final Directory directory;
        private Optional<Thread> thread = Optional.empty();
        private Instant started = Instant.EPOCH;
        private Instant listed = Instant.EPOCH;
        private List<Object> listedFor = List.of();
        private Optional<RestoreWindow> handled = Optional.empty();
        private Optional<LogCopy.Problem> gap = Optional.empty();
        private volatile boolean needsDigests = true;
        private volatile LogCopy.Result copied = LogCopy.Result.NONE;
        private volatile Optional<RestoreWindow> left = Optional.empty();
        private volatile Optional<ProblemException> problem = Optional.empty();

        Target(Directory directory) {
            this.directory = directory;
        }

        void startIfDue(EtcdBackupSchedule schedule, Optional<RestoreWindow> recorded, Instant now) {
            if (thread.filter(Thread::isAlive).isPresent()) {
                return;
            }
            // Only a new backup or timeline is worth a listing.
            List<Object> state = List.of(
                    Optional.ofNullable(schedule.getStatus().lastSuccess()),
                    schedule.getStatus().copies(),
                    recorded.flatMap(RestoreWindow::last).map(RestoreWindow.Range::timeline));
            boolean isNew = !state.equals(listedFor) || Recording.hasPassed(RETENTION_INTERVAL, listed, now);
            if (isNew
                    || ((problem.isPresent() || !recorded.equals(handled))
                            && Recording.hasPassed(COPY_INTERVAL, started, now))) {
                started = now;
                handled = recorded;
                if (isNew) {
                    listed = now;
                    listedFor = state;
                    copied = LogCopy.Result.NONE;
                }
                start(schedule, now);
            }
        }

        Thread start(EtcdBackupSchedule schedule, Instant now) {
            thread = Optional.of(Thread.ofVirtual().name("log-upkeep").start(() -> run(schedule, now)));
            return thread.get();
        }

        boolean awaits(SegmentId segment) {
            return needsDigests
                    && copied.last()
                            .filter(last -> last.compareTo(segment) >= 0)
                            .isEmpty();
        }

        private void run(EtcdBackupSchedule schedule, Instant now) {
            if (Stream.of(directory, Directory.of(schedule))
                    .flatMap(one -> services.owner(one).stream())
                    .anyMatch(name -> !name.equals(schedule.getMetadata().getName()))) {
                left = Optional.of(RestoreWindow.EMPTY); // another schedule's log
                return;
            }
            try (var to = services.stores().borrow(directory.destination(), directory.namespace())) {
                Optional<LogIndex> held = Optional.empty();
                if (copied.last().isEmpty()) {
                    try {
                        held = Optional.of(LogIndex.read(directory.log(to.open)));
                        Mirror.applyWindow(
                                        held.get(),
                                        now,
                                        DurationText.parse(Recording.window(schedule)),
                                        to.ownedSince(directory.namespace()))
                                .ifPresent(this::reportKept);
                    } catch (ObjectStoreException e) {
                        reportKept(e);
                    }
                }
                if (handled.isPresent()) {
                    copy(Directory.of(schedule), to.open, held);
                } else {
                    left = Optional.of(LogIndex.read(directory.log(to.open)).window());
                }
                problem = Optional.empty();
            } catch (ProblemException | IOException | RuntimeException e) {
                ProblemException cause = Problems.of(e, Reason.BUCKET_NOT_FOUND);
                String message = "the change log in destination " + directory.destination() + " is not up to date: "
                        + cause.userMessage();
                if (problem.isEmpty()) {
                    events.accept(message);
                }
                problem = Optional.of(new ProblemException(cause.reason(), message, e));
            }
        }

        /** An object lock must not stop the copies. */
        private void reportKept(ObjectStoreException cause) {
            events.accept("old changes stay in destination " + directory.destination() + ": " + cause.getMessage());
        }

        private void copy(Directory source, OpenDestination to, Optional<LogIndex> held)
                throws ProblemException, IOException {
            try (var from = services.stores().borrow(source.destination(), source.namespace())) {
                to.requireFitForCopy(
                        from.open, from.open.encoding().recipients().isPresent());
                needsDigests = to.signer().isPresent() && from.open.signer().isEmpty();
                ChangeLog log = source.log(from.open);
                var mirror = Mirror.of(
                        log,
                        directory.log(to),
                        CopySignature.of(from.open.verifier(), to.signer()),
                        file -> file.stored()
                                        .sha256()
                                        .equals(written.get(
                                                file.stored().header().id()))
                                || from.open.signer().filter(file::isSignedBy).isPresent(),
                        to.encoding().recipients().isPresent());
                copied = held.isPresent()
                        ? mirror.copyChanges(LogIndex.of(log, List.of()), held.get())
                        : mirror.copyChanges(copied);
            }
            if (!copied.problems().isEmpty()) {
                LogCopy.Problem newest = copied.problems().getLast();
                boolean untrusted = newest.kind() == LogCopy.Problem.Kind.UNTRUSTED;
                if (untrusted && !gap.equals(Optional.of(newest))) {
                    gap = Optional.of(newest);
                    needsBase.set(true);
                }
                throw new ProblemException(
                        untrusted ? Reason.SIGNATURE_INVALID : Reason.SNAPSHOT_CORRUPT, newest.message());
            }
        }
    }
}
