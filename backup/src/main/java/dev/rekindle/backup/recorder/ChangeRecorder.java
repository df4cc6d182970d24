package dev.rekindle.backup.recorder;

import dev.rekindle.backup.recorder.ContinuousBackup.Config;
import dev.rekindle.backup.recorder.RecorderState.Part;
import dev.rekindle.backup.recorder.Timeline.EndedException;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.TimeMark;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Connects to one member after another, and decides whether the timeline continues or a new one starts. */
final class ChangeRecorder {
    /** etcd does not split a response that is ready before it has confirmed the watch, so one failure decides nothing. */
    private static final int MAX_LARGE_RESPONSES = 3;

    private final Config config;
    private final RecorderOptions options;
    private final RecorderState state;
    private final MemoryShare memory;
    private final SegmentUploader uploader;
    private final LogMaintenance maintenance;
    private final RetryDelay connectDelay;
    private final RetryDelay timelineDelay;
    private final RetryDelay fenceDelay;
    private @Nullable Timeline timeline;
    private Optional<SegmentId> newest = Optional.empty();
    private Optional<String> cause = Optional.empty();
    private boolean loaded;
    private int member;
    private int largeResponses;

    ChangeRecorder(
            Config config,
            RecorderState state,
            MemoryShare memory,
            SegmentUploader uploader,
            LogMaintenance maintenance) {
        this.config = config;
        this.options = config.options();
        this.state = state;
        this.memory = memory;
        this.uploader = uploader;
        this.maintenance = maintenance;
        this.connectDelay = new RetryDelay(options, 1, 4);
        this.timelineDelay = new RetryDelay(options, 1, 300);
        this.fenceDelay = new RetryDelay(options, 15, 600);
    }

    void run() throws InterruptedException {
        while (!state.closing) {
            try {
                if (state.fenced) {
                    standBy();
                } else if (!loaded) {
                    load();
                } else {
                    connect();
                }
            } catch (EndedException e) {
                end(String.valueOf(e.getMessage()));
            } catch (WatchSession.ResponseTooLargeException _) {
                if (++largeResponses > MAX_LARGE_RESPONSES) {
                    end(WatchSession.OVERSIZED);
                }
            } catch (WatchSession.QueueFullException e) {
                state.report(Part.WATCH, e);
                if (uploader.drain()) {
                    pause(options.retryInterval());
                } else {
                    state.event("the queue is full, so its changes are dropped: " + uploader.describeBacklog());
                    uploader.discard();
                    end("the store did not accept changes for too long");
                }
            } catch (IOException | RuntimeException e) {
                largeResponses = 0;
                state.report(Part.WATCH, e);
                pause(connectDelay.next());
            }
        }
    }

    private void pause(Duration length) throws InterruptedException {
        state.await(length, () -> state.closing);
    }

    /** Each timeline costs a full backup, so they start more and more slowly while a fault lasts. */
    private void end(String why) throws InterruptedException {
        // A timeline without a segment does not hide why the one before ended.
        if (timeline == null || timeline.next().previous().isPresent() || why.equals(WatchSession.OVERSIZED)) {
            cause = Optional.of(why);
        }
        timeline = null;
        largeResponses = 0;
        String message = why + "; a new timeline starts, with a full backup";
        if (state.isFailing(Part.WATCH)) {
            state.event(message);
        }
        state.report(Part.WATCH, message);
        pause(timelineDelay.next());
    }

    /** Takes over only after the log has stopped growing. */
    private void standBy() throws IOException, InterruptedException {
        state.report(
                Part.WATCH,
                "another recorder writes to " + config.log().location()
                        + "; stop one of them, or give each its own directory");
        uploader.discard();
        load();
        Optional<SegmentId> seen;
        do {
            seen = newest;
            pause(fenceDelay.next());
            load();
        } while (!seen.equals(newest) && !state.closing);
        state.fenced = false;
    }

    private void load() throws IOException {
        timeline = null;
        newest = maintenance.load();
        try {
            if (newest.isPresent()) {
                timeline =
                        new Timeline(config, memory, Timeline.after(config.log().header(newest.get())));
            }
        } catch (LogException _) {
            cause = Optional.of("the last segment cannot be trusted");
        }
        loaded = true;
    }

    private void connect() throws IOException, InterruptedException {
        ContinuousBackup.Access access = config.etcd().open();
        try {
            var failure = new IOException("etcd has no endpoint; check that its members are running");
            List<Endpoint> endpoints = access.endpoints();
            for (int left = endpoints.size(); left > 0 && !state.closing; left--) {
                boolean answered = false;
                try (var etcd = EtcdConnection.open(
                        endpoints.get(Math.floorMod(member++, endpoints.size())), access.options())) {
                    Instant sent = options.clock().instant();
                    long revision =
                            etcd.kv().linearizableRevision(options.callTimeout().multipliedBy(2));
                    var mark = new TimeMark(sent, options.clock().instant(), revision, 0, 0);
                    Timeline current = timelineAt(mark, etcd.maintenance().status());
                    answered = true;
                    new WatchSession(options, state, uploader, etcd, current, largeResponses > 0).run(revision);
                    return;
                } catch (EtcdException e) {
                    if (answered) {
                        // The endpoints and credentials may be old by now.
                        throw e;
                    }
                    failure = e;
                }
            }
            throw failure;
        } finally {
            access.release().run();
        }
    }

    private Timeline timelineAt(TimeMark mark, MemberStatus status) throws EndedException {
        String clusterId = Long.toHexString(status.clusterId());
        long revision = mark.revision();
        if (timeline == null || timeline.next().previous().isEmpty()) {
            SegmentId id = timeline == null
                    ? SegmentId.first(mark.answered(), newest)
                    : Collections.max(
                            List.of(timeline.next().id(), SegmentId.first(mark.answered(), Optional.empty())));
            newest = Optional.of(id);
            timeline = new Timeline(
                    config,
                    memory,
                    new SegmentHeader(
                            id,
                            Optional.empty(),
                            cause,
                            clusterId,
                            status.raftIndex(),
                            revision,
                            revision,
                            List.of(mark),
                            List.of(),
                            List.of(),
                            List.of()));
        }
        SegmentHeader known = timeline.next();
        long behind = revision - known.afterRevision();
        if (!known.clusterId().equals(clusterId)) {
            throw new EndedException("etcd was restored or replaced: its cluster ID changed");
        }
        if (behind < 0) {
            throw new EndedException(
                    "etcd was restored: it went back from revision " + known.afterRevision() + " to " + revision);
        }
        if (status.raftIndex() < known.raftIndex()) {
            throw new EndedException("etcd was restored: its raft index went back");
        }
        if (behind > options.maxCatchUp()) {
            throw new EndedException("etcd was " + behind + " revisions ahead, too many to fetch without slowing it");
        }
        return timeline;
    }
}
