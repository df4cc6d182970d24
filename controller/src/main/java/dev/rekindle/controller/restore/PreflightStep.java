package dev.rekindle.controller.restore;

import static java.util.Objects.requireNonNull;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.KeyDifference;
import dev.rekindle.api.restore.PointInTime;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.kube.UnknownEnumValues;
import dev.rekindle.controller.restore.preflight.Preflight.PreflightResult;
import dev.rekindle.controller.restore.replay.ReplayJobs;
import dev.rekindle.controller.restore.source.ControlPlaneRefusal;
import dev.rekindle.controller.restore.source.SourceRequest;
import dev.rekindle.controller.restore.state.PreflightReportBuilder;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusDraft.AftermathReports;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the preflight until it passes, then pins snapshot, token and roles in one status write. The target is not
 * touched before that. If a Job has to build the snapshot, the preflight runs before it and again on its result.
 */
final class PreflightStep {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration JOB_INTERVAL = Duration.ofSeconds(1);
    private static final String TOKEN_ALPHABET = "abcdefghjkmnpqrstuvwxyz23456789";
    private static final int TOKEN_RANDOM_LENGTH = 12;
    private static final int MAX_TOKEN_NAME_LENGTH = 40;

    private final Function<EtcdRestore, PreflightResult> preflight;
    private final ReplayJobs jobs;
    private final RestoreStatusStore statuses;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    PreflightStep(
            Function<EtcdRestore, PreflightResult> preflight,
            ReplayJobs jobs,
            RestoreStatusStore statuses,
            Clock clock) {
        this.jobs = jobs;
        this.preflight = preflight;
        this.statuses = statuses;
        this.clock = clock;
    }

    /**
     * Runs the preflight once and writes the status. Returns the delay until the next reconcile, or empty if the
     * restore has ended.
     */
    Optional<Duration> run(EtcdRestore restore) {
        RestoreStatusDraft draft = RestoreStatusDraft.of(restore, clock);
        draft.status().target(Targets.reference(restore).text()).source(source(restore));
        if (Boolean.TRUE.equals(restore.getSpec().cancel())
                || Boolean.TRUE.equals(restore.getSpec().undo())) {
            draft.finish(RestorePhase.CANCELLED, Reason.CANCELLED, "cancelled by the user; nothing was touched");
        } else if (draft.isOlderThan(DurationText.parse(restore.getSpec().timeout()))) {
            draft.finish(
                    RestorePhase.FAILED,
                    Reason.DEADLINE_EXCEEDED,
                    "nothing was touched within " + restore.getSpec().timeout() + "; last status: " + draft.message());
        } else if (SourceRequest.of(restore).isBuilding()) {
            jobs.follow(SourceRequest.of(restore)).applyTo(draft);
        } else {
            runPreflight(restore, draft);
        }
        EtcdRestore written = statuses.write(restore, draft);
        EtcdRestoreStatus status = written.getStatus();
        if (Boolean.TRUE.equals(status.terminal())) {
            return Optional.empty();
        }
        if (SourceRequest.of(written).isBuilding()) {
            return Optional.of(JOB_INTERVAL);
        }
        return Optional.of(status.token() == null ? RETRY_INTERVAL : Duration.ZERO);
    }

    private void runPreflight(EtcdRestore restore, RestoreStatusDraft draft) {
        if (restore.getSpec().target().controlPlane() != null) {
            draft.finish(
                    RestorePhase.REFUSED,
                    Reason.BAD_REQUEST,
                    "nothing was touched; the API server stops while its own etcd is restored, so an EtcdRestore cannot do that. Instead, "
                            + ControlPlaneRefusal.ADVICE);
            return;
        }
        try {
            UnknownEnumValues.requireKnownSpec(restore);
        } catch (ProblemException e) {
            draft.finish(RestorePhase.REFUSED, e.reason(), "nothing was touched; " + e.userMessage());
            return;
        }
        applyResult(restore, draft, preflight.apply(restore));
    }

    private void applyResult(EtcdRestore restore, RestoreStatusDraft draft, PreflightResult result) {
        switch (result) {
            case PreflightResult.Refused(PreflightReport report) -> {
                draft.status().preflight(report);
                draft.finish(
                        RestorePhase.REFUSED, firstReason(report), "nothing was touched; " + describeObstacles(report));
            }
            case PreflightResult.Waiting waiting -> {
                draft.status()
                        .queuePosition(
                                waiting.queuePosition().isPresent()
                                        ? waiting.queuePosition().getAsInt()
                                        : null);
                draft.transition(RestorePhase.WAITING, waiting.reason(), waiting.message());
            }
            case PreflightResult.Clear clear -> {
                boolean dry = Boolean.TRUE.equals(restore.getSpec().dryRun());
                draft.status().queuePosition(null);
                draft.status().preflight(clear.report());
                draft.status().replay(clear.snapshot().replay().orElse(null));
                if (clear.snapshot().needsBuild()) {
                    // Retention keeps the object of a running restore.
                    draft.status().object(clear.snapshot().object());
                } else {
                    draft.pin(
                            clear.snapshot().object(),
                            clear.snapshot().snapshot(),
                            dry ? null : newToken(Targets.reference(restore).name()));
                }
                draft.status().aftermath(AftermathReports.chosen(clear.snapshot()));
                if (dry) {
                    draft.finish(
                            RestorePhase.COMPLETED,
                            Reason.DRY_RUN_CLEAR,
                            "preflight passed for "
                                    + Targets.reference(restore).text()
                                    + Optional.ofNullable(clear.report().keys())
                                            .map(KeyDifference::message)
                                            .map(keys -> "; " + keys)
                                            .orElse(""));
                } else if (clear.snapshot().needsBuild()) {
                    // The second preflight takes these over, and finds those about the target again.
                    draft.status()
                            .preflight(PreflightReportBuilder.builder(clear.report())
                                    .warnings(List.of())
                                    .build());
                    clear.snapshot().warnings().reversed().forEach(draft::warn);
                    draft.transition(RestorePhase.RESTORING, Reason.RUNNING, "preflight passed; building the snapshot");
                } else {
                    draft.transition(
                            RestorePhase.RESTORING,
                            Reason.RUNNING,
                            "preflight passed; locking "
                                    + Targets.reference(restore).text());
                }
            }
        }
    }

    private static Reason firstReason(PreflightReport report) {
        return report.obstacles().stream()
                .flatMap(obstacle -> Reason.of(obstacle.reason()).stream())
                .findFirst()
                .orElse(Reason.BAD_REQUEST);
    }

    private static String describeObstacles(PreflightReport report) {
        return StatusText.grouped(report.obstacles().stream()
                .map(PreflightReport.Obstacle::message)
                .toList());
    }

    private static String source(EtcdRestore restore) {
        RestoreSource source = restore.getSpec().source();
        if (source.backup() != null) {
            return "EtcdBackup/" + source.backup().name()
                    + (source.backup().from() == null
                            ? ""
                            : " from " + source.backup().from());
        }
        if (source.object() != null) {
            return source.object().destination().name() + ": " + source.object().key();
        }
        PointInTime point = source.pointInTime();
        if (point != null) {
            String moment = point.revision() != null
                    ? "revision " + point.revision()
                    : Objects.toString(point.time(), "the last change");
            return moment + " of " + subject(point.schedule(), point.cluster(), point.namespace());
        }
        RestoreSource.Latest latest = requireNonNull(source.latest());
        return "the latest of " + subject(latest.schedule(), latest.cluster(), latest.namespace());
    }

    private static String subject(@Nullable String schedule, @Nullable String cluster, @Nullable String namespace) {
        return (schedule == null ? cluster : "EtcdBackupSchedule/" + schedule)
                + (namespace == null ? "" : " in namespace " + namespace);
    }

    /**
     * Generates a unique cluster token that ends with the target's name: {@code 7f3k2m9qxw4h-prod}. Reusing the owner's
     * token can mix old and new data without an error, and only a new cluster ID keeps a terminating old leader away
     * from restored members.
     */
    private String newToken(String target) {
        var token = new StringBuilder();
        for (int i = 0; i < TOKEN_RANDOM_LENGTH; i++) {
            token.append(TOKEN_ALPHABET.charAt(random.nextInt(TOKEN_ALPHABET.length())));
        }
        String name = target.replace('.', '-');
        return token + "-"
                + name.substring(0, Math.min(name.length(), MAX_TOKEN_NAME_LENGTH))
                        .replaceAll("-+$", "");
    }
}
