package dev.rekindle.controller.events;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.controller.kube.Watches;
import dev.rekindle.controller.status.Conditions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes an Event for each condition change of a resource. The name derives from the resource and its version, so two
 * controllers write a single Event. Delivery is asynchronous and best effort: failed writes are dropped, and changes
 * while no controller runs get no Event.
 */
public final class Events implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Events.class);

    /** Enough to outlast an API server restart. Further Events are dropped. */
    private static final int MOST_WAITING = 1_000;

    private static final List<Condition> NONE = List.of();
    private static final int LONGEST_NOTE = 1_024;
    private static final int LONGEST_NAME = 220;
    private static final int HASH_CHARACTERS = 16;
    private static final DateTimeFormatter MICROS = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final KubernetesClient client;
    private final InstantSource clock;
    private final Budget budget = new Budget();
    private final ThreadPoolExecutor writer;

    /** Creates the writer. The caller keeps ownership of the client. */
    public Events(KubernetesClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
        this.writer = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MOST_WAITING),
                Thread.ofVirtual().name("events").factory());
    }

    /** Starts to report changes of the cached resources. */
    public void tellOf(Watches watches) {
        watches.schedules().listen(of("Schedule", EtcdBackupScheduleStatus::conditions));
        watches.schedules().listen(this::tellOfFurtherFailure);
        watches.backups().listen(of("Backup", EtcdBackupStatus::conditions));
        watches.backups().listen(of("Copy", Events::copies));
        watches.restores().listen(of("Restore", EtcdRestoreStatus::conditions));
        watches.destinations().listen(of("Try", EtcdBackupDestinationStatus::conditions));
        watches.policies().listen(of("Protect", EtcdBackupPolicyStatus::conditions));
    }

    /** Reports consecutive failed runs, which do not change the condition's reason. */
    private void tellOfFurtherFailure(EtcdBackupSchedule before, EtcdBackupSchedule now) {
        Optional<String> known = failed(before);
        failed(now)
                .filter(run -> known.isPresent() && !known.get().equals(run))
                .filter(_ -> budget.allows(
                        now.getMetadata().getUid(), now.getStatus().conditions(), clock.instant()))
                .ifPresent(_ -> tell(
                        now,
                        "Schedule",
                        Reason.LAST_RUN_FAILED,
                        String.valueOf(now.getStatus().message())));
    }

    /** Returns the name of the last run's backup, if it failed. */
    private static Optional<String> failed(EtcdBackupSchedule schedule) {
        return Optional.ofNullable(schedule.getStatus())
                .filter(status -> Conditions.holding(status.conditions())
                        .filter(one -> one.reason().equals(Reason.LAST_RUN_FAILED.toString()))
                        .isPresent())
                .flatMap(status -> Optional.ofNullable(status.lastFailure()))
                .map(ScheduledRun::backup);
    }

    /** Maps the Copied condition to kstatus conditions. Returns none while copies are in progress. */
    private static List<Condition> copies(EtcdBackupStatus status) {
        return status.conditions().stream()
                .filter(condition -> condition.type().equals(Condition.COPIED))
                .flatMap(copied -> Reason.of(copied.reason())
                        .filter(reason -> reason.meaning() != Reason.Meaning.PROGRESS)
                        .map(reason ->
                                new Conditions(NONE, 0, copied.lastTransitionTime()).by(reason, copied.message()))
                        .stream())
                .flatMap(List::stream)
                .toList();
    }

    private <S, R extends CustomResource<?, S>> BiConsumer<R, R> of(
            String action, Function<S, List<Condition>> ofStatus) {
        Function<R, List<Condition>> conditions =
                resource -> resource.getStatus() == null ? NONE : ofStatus.apply(resource.getStatus());
        return (before, now) -> Happening.of(conditions.apply(before), conditions.apply(now))
                .filter(_ -> budget.allows(now.getMetadata().getUid(), conditions.apply(now), clock.instant()))
                .ifPresent(happening -> enqueue(event(action, now, happening, Happening.identity(now))));
    }

    /**
     * Writes an Event that has no condition. The same message is written once per resource, until the Event expires.
     */
    public void tell(HasMetadata about, String action, Reason reason, String sentence) {
        Happening.of(NONE, new Conditions(NONE, 0, clock.instant()).by(reason, sentence))
                .ifPresent(happening -> enqueue(
                        event(action, about, happening, about.getMetadata().getUid() + "/" + sentence)));
    }

    private Event event(String action, HasMetadata about, Happening happening, String identity) {
        String name = about.getMetadata().getName();
        String place = Optional.ofNullable(about.getMetadata().getNamespace()).orElse("default");
        return new EventBuilder()
                .withNewMetadata()
                .withName(name.substring(0, Math.min(LONGEST_NAME, name.length())) + "." + hash(identity))
                .withNamespace(place)
                .endMetadata()
                .withEventTime(new MicroTime(MICROS.format(clock.instant())))
                .withType(
                        switch (happening.kind()) {
                            case NORMAL -> "Normal";
                            case WARNING -> "Warning";
                        })
                .withReason(happening.reason())
                .withAction(action)
                .withNote(happening
                        .note()
                        .substring(0, Math.min(LONGEST_NOTE, happening.note().length())))
                .withReportingController("rekindle.dev/controller")
                .withReportingInstance("rekindle-controller")
                .withRegarding(new ObjectReferenceBuilder()
                        .withApiVersion(about.getApiVersion())
                        .withKind(about.getKind())
                        .withNamespace(about.getMetadata().getNamespace())
                        .withName(name)
                        .withUid(about.getMetadata().getUid())
                        .withResourceVersion(about.getMetadata().getResourceVersion())
                        .build())
                .build();
    }

    private static String hash(String identity) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(identity.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest).substring(0, HASH_CHARACTERS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    private void enqueue(Event event) {
        try {
            writer.execute(() -> write(event));
        } catch (RejectedExecutionException e) {
            LOG.debug("dropped an Event: {} are already queued", MOST_WAITING);
        }
    }

    private void write(Event event) {
        try {
            client.resource(event).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                LOG.atWarn()
                        .addKeyValue("event", event.getMetadata().getName())
                        .log("failed to write an Event: {}", e.getMessage());
            }
        } catch (RuntimeException e) {
            LOG.atWarn().setCause(e).log("failed to write an Event");
        }
    }

    /** Drops the queued Events. */
    @Override
    public void close() {
        writer.shutdownNow();
    }

    /**
     * Allows ten Events per resource and hour, and reserves the last for Ready or Stalled. A flapping resource still shows
     * its state in its status. Thread-safe.
     */
    static final class Budget {
        private static final int MOST = 10;
        private static final Duration WINDOW = Duration.ofHours(1);
        private static final int MOST_RESOURCES = 10_000;

        private final Map<String, Spent> spent = new LinkedHashMap<>();

        private record Spent(Instant since, int events) {}

        /** Returns whether another Event may be written, and counts it if so. */
        synchronized boolean allows(String uid, List<Condition> conditions, Instant now) {
            Spent before = spent.getOrDefault(uid, new Spent(now, 0));
            Spent current = before.since().plus(WINDOW).isAfter(now) ? before : new Spent(now, 0);
            boolean ends = Conditions.holding(conditions)
                    .filter(condition -> !condition.type().equals(Condition.RECONCILING))
                    .isPresent();
            if (current.events() >= (ends ? MOST : MOST - 1)) {
                return false;
            }
            spent.put(uid, new Spent(current.since(), current.events() + 1));
            if (spent.size() > MOST_RESOURCES) {
                spent.remove(spent.keySet().iterator().next());
            }
            return true;
        }
    }

    /**
     * A change in the type or reason of the condition that is true.
     *
     * @param reason the text of a {@link Reason}
     * @param note the condition's message
     */
    record Happening(Kind kind, String reason, String note) {
        /** Queueing is not worth an Event; the status shows it. */
        private static final Set<String> NO_NEWS = Set.of(Reason.PENDING.toString(), Reason.QUEUED.toString());

        /** The Event type. Anything that needs attention is a warning. */
        enum Kind {
            NORMAL,
            WARNING
        }

        static Optional<Happening> of(List<Condition> before, List<Condition> now) {
            Optional<Condition> was = Conditions.holding(before);
            return Conditions.holding(now)
                    .filter(is -> !NO_NEWS.contains(is.reason()))
                    .filter(is -> was.filter(one ->
                                    one.type().equals(is.type()) && one.reason().equals(is.reason()))
                            .isEmpty())
                    .map(is -> new Happening(kind(is), is.reason(), is.message()));
        }

        private static Kind kind(Condition condition) {
            boolean bad = condition.type().equals(Condition.STALLED)
                    || Reason.of(condition.reason())
                            .filter(reason -> reason == Reason.RETRYING
                                    || switch (reason.meaning()) {
                                        case RETRIED, FAILURE -> true;
                                        case PROGRESS, SUCCESS -> false;
                                    })
                            .isPresent();
            return bad ? Kind.WARNING : Kind.NORMAL;
        }

        /** Identifies a change by UID and resource version, so that two controllers write a single Event. */
        static String identity(HasMetadata now) {
            return now.getMetadata().getUid() + "/" + now.getMetadata().getResourceVersion();
        }
    }
}
