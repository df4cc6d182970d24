package dev.rekindle.controller.drill;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.Reason;
import dev.rekindle.api.drill.DrillReason;
import dev.rekindle.api.drill.DrillResult;
import dev.rekindle.api.drill.DrillRun;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.controller.backup.SuspectBackups;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.restore.state.DrillRunBuilder;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.drill.check.DrillReport;
import dev.rekindle.drill.check.DrillStepResult;
import dev.rekindle.drill.check.DrillVerdict;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.drill.check.HtmlReport;
import dev.rekindle.drill.check.StoredReports;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.catalogue.SuspectMark;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the report of a run, and marks its backup if that is damaged. It never changes the result, and can be repeated after a restart. */
final class DrillEvidence {
    private static final Logger LOG = LoggerFactory.getLogger(DrillEvidence.class);
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    /** The pod lacked something, or it had already verified the bytes. */
    private static final List<Enum<?>> NOT_FROM_DAMAGE = List.of(
            Reason.NO_SPACE,
            Reason.DEADLINE_EXCEEDED,
            Reason.IMAGE_PULL_FAILED,
            Reason.POD_UNSCHEDULABLE,
            Reason.VOLUME_NOT_BOUND,
            Reason.WAITING_FOR_PODS,
            Reason.BOOT_FAILED,
            Reason.WRITE_PROBE_FAILED,
            DrillReason.EVICTED,
            DrillReason.IMAGE_WITHOUT_ETCD);

    private final KubernetesClient client;
    private final Destinations destinations;
    private final Map<String, Work> byRun = new ConcurrentHashMap<>();

    private record Work(FutureTask<DrillRun> task, long deadlineNanos) {}

    DrillEvidence(KubernetesClient client, Destinations destinations) {
        this.client = client;
        this.destinations = destinations;
    }

    /** Returns the ended run with its evidence, or empty while that is gathered in the background, for at most {@code spec.timeout}. */
    Optional<DrillRun> record(EtcdRestoreDrill drill, DrillRun run) {
        if (run.backup() == null || run.destination() == null) {
            return Optional.of(run);
        }
        String id = drill.getMetadata().getUid() + "/" + run.startTime();
        if (drill.isMarkedForDeletion()) {
            return end(id, run);
        }
        Work work = byRun.computeIfAbsent(id, _ -> {
            var task = new FutureTask<>(() -> gather(drill, run));
            Thread.ofVirtual().name("drill-evidence").start(task);
            return new Work(
                    task,
                    System.nanoTime()
                            + DurationText.parse(drill.getSpec().timeout()).toNanos());
        });
        try {
            return end(id, work.task().get(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException _) {
            return System.nanoTime() - work.deadlineNanos() < 0
                    ? Optional.empty()
                    : end(id, noted(run, "the store was too slow for the report; raise spec.timeout"));
        } catch (ExecutionException e) {
            warn(run, "has no report", e.getCause() instanceof Exception cause ? cause : e);
            return end(id, run);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private Optional<DrillRun> end(String id, DrillRun run) {
        Optional.ofNullable(byRun.remove(id)).ifPresent(work -> work.task().cancel(true));
        return Optional.of(run);
    }

    void cancel() {
        byRun.values().forEach(work -> work.task().cancel(true));
    }

    private DrillRun gather(EtcdRestoreDrill drill, DrillRun run) throws ProblemException, IOException {
        String namespace = drill.getMetadata().getNamespace();
        var key = new ObjectKey(requireNonNull(run.backup()));
        try (OpenDestination open = destinations.open(requireNonNull(run.destination()), namespace)) {
            Optional<CatalogueEntry> entry = new CatalogueReader(open.store(), open.verifier()).readOne(key);
            // Another tool may not tolerate our files in its directory.
            if (entry.flatMap(CatalogueEntry::manifest).isEmpty()) {
                return run;
            }
            DrillRun checked = mayBeDamaged(run) ? check(open, entry.orElseThrow(), run) : run;
            try {
                destinations.writable(open.name(), namespace);
                // The page has only what the status has stored, so a second attempt signs the same bytes.
                ObjectKey report = StoredReports.store(
                        open.store(),
                        open.signer(),
                        key,
                        namespace + "_" + drill.getMetadata().getName(),
                        report(drill, run));
                return DrillRunBuilder.builder(checked).report(report.value()).build();
            } catch (ProblemException | IOException e) {
                warn(run, "has no report", e);
                return checked;
            }
        }
    }

    /** Only saves a download. What a pod reports never marks a backup. */
    static boolean mayBeDamaged(DrillRun run) {
        return run.result() == DrillResult.FAILED
                && run.recoveryMilliseconds() == null
                && NOT_FROM_DAMAGE.stream()
                        .noneMatch(reason -> reason.toString().equals(run.reason()));
    }

    private DrillRun check(OpenDestination open, CatalogueEntry entry, DrillRun run) {
        try {
            Optional<SuspectMark> mark = SuspectMark.check(open.store(), entry);
            if (mark.isEmpty()) {
                return run;
            }
            String note = "the backup is suspect: its stored bytes differ from its manifest";
            try {
                mark.get().write(open.store());
            } catch (ObjectStoreException e) {
                warn(run, "left no mark in the store", e);
                note += ", and it could not be marked in the store";
            }
            SuspectBackups.mark(client, open.name(), mark.get());
            return noted(run, note);
        } catch (IOException | KubernetesClientException e) {
            return noted(
                    run,
                    "the check for damage did not finish: "
                            + Problems.of(e, Reason.OBJECT_NOT_FOUND).userMessage());
        }
    }

    private static DrillRun noted(DrillRun run, String note) {
        return DrillRunBuilder.builder(run)
                .message(StatusText.truncate(run.message() + "; " + note))
                .build();
    }

    private static void warn(DrillRun run, String what, Exception failure) {
        LOG.warn(
                "the drill of {} {}: {}",
                run.backup(),
                what,
                Problems.of(failure, Reason.OBJECT_NOT_FOUND).userMessage());
    }

    private static DrillReport report(EtcdRestoreDrill drill, DrillRun run) {
        var steps = new ArrayList<DrillStepResult>();
        var identity = new ArrayList<Fact>();
        add(identity, "destination", run.destination(), String::valueOf);
        add(identity, "backup", run.backup(), String::valueOf);
        Optional.ofNullable(drill.getStatus().pinned())
                .map(EtcdRestoreDrillStatus.Pinned::object)
                .ifPresent(object -> identity.add(new Fact("expected SHA-256", object.sha256())));
        add(identity, "image", run.image(), String::valueOf);
        for (DrillRun.Step step : run.steps()) {
            if (step.result() == null && run.result() == DrillResult.PASSED) {
                identity.add(new Fact(step.name(), requireNonNullElse(step.message(), "not checked")));
            } else {
                steps.add(result(step));
            }
        }
        if (run.result() != DrillResult.PASSED) {
            steps.add(result(new DrillRun.Step(
                    "the drill passes", DrillResult.FAILED, null, run.reason() + ": " + run.message())));
        }
        var headlines = new ArrayList<Fact>();
        add(
                headlines,
                "recovery time",
                run.recoveryMilliseconds(),
                millis -> HtmlReport.duration(Duration.ofMillis(millis)));
        add(headlines, "of writes at risk", run.dataAtRiskSeconds(), seconds -> seconds + " s");
        add(headlines, "restored revision", run.revision(), String::valueOf);
        // The end is stored in whole seconds.
        long took = Math.max(
                Duration.between(run.startTime(), requireNonNull(run.completionTime()))
                        .toMillis(),
                steps.stream().mapToLong(step -> step.took().toMillis()).sum());
        return new DrillReport(
                "EtcdRestoreDrill " + drill.getMetadata().getNamespace() + "/"
                        + drill.getMetadata().getName(),
                run.startTime(),
                Duration.ofMillis(took),
                steps,
                List.of(),
                headlines,
                identity,
                List.of());
    }

    private static <T> void add(List<Fact> facts, String name, @Nullable T value, Function<T, String> text) {
        if (value != null) {
            facts.add(new Fact(name, text.apply(value)));
        }
    }

    private static DrillStepResult result(DrillRun.Step step) {
        boolean failed = step.result() == DrillResult.FAILED;
        return step.result() == null
                ? DrillStepResult.notReached(step.name())
                : new DrillStepResult(
                        step.name(),
                        failed ? DrillVerdict.FAILED : DrillVerdict.PROVED,
                        Duration.ofMillis(requireNonNullElse(step.milliseconds(), 0L)),
                        List.of(),
                        requireNonNullElse(step.message(), ""),
                        failed ? ExitCode.SNAPSHOT : ExitCode.DONE);
    }
}
