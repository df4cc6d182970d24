package dev.rekindle.controller.restore;

import static java.util.Objects.requireNonNull;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.KeyDifference;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.kube.UnknownValues;
import dev.rekindle.controller.restore.preflight.Preflight.Verdict;
import dev.rekindle.controller.restore.run.Aftermath;
import dev.rekindle.controller.restore.run.StatusDraft;
import dev.rekindle.controller.restore.run.StatusStore;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.ProblemException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs the preflight until it passes, then pins snapshot, token and roles in one status write. The target is not
 * touched before that.
 */
final class FirstLook {
    private static final Duration AGAIN = Duration.ofSeconds(5);
    private static final String TOKEN_ALPHABET = "abcdefghjkmnpqrstuvwxyz23456789";
    private static final int TOKEN_RANDOM_LENGTH = 12;
    private static final int MAX_TOKEN_NAME_LENGTH = 40;

    private final Function<EtcdRestore, Verdict> preflight;
    private final StatusStore statuses;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    FirstLook(Function<EtcdRestore, Verdict> preflight, StatusStore statuses, Clock clock) {
        this.preflight = preflight;
        this.statuses = statuses;
        this.clock = clock;
    }

    /**
     * Runs the preflight once and writes the status. Returns the delay until the next reconcile, or empty if the
     * restore has ended.
     */
    Optional<Duration> take(EtcdRestore restore) {
        StatusDraft draft = StatusDraft.of(restore, clock);
        draft.status().target(Targets.reference(restore).text()).source(source(restore));
        if (Boolean.TRUE.equals(restore.getSpec().cancel())) {
            draft.end(RestorePhase.CANCELLED, Reason.CANCELLED, "cancelled by the user; nothing was touched");
        } else if (draft.isOlderThan(DurationText.parse(restore.getSpec().timeout()))) {
            draft.end(
                    RestorePhase.FAILED,
                    Reason.DEADLINE_EXCEEDED,
                    "nothing was touched within " + restore.getSpec().timeout() + "; last status: " + draft.message());
        } else {
            look(restore, draft);
        }
        EtcdRestoreStatus status = statuses.write(restore, draft).getStatus();
        if (Boolean.TRUE.equals(status.terminal())) {
            return Optional.empty();
        }
        return Optional.of(status.token() == null ? AGAIN : Duration.ZERO);
    }

    private void look(EtcdRestore restore, StatusDraft draft) {
        try {
            UnknownValues.refuseIn(restore);
        } catch (ProblemException e) {
            draft.end(RestorePhase.REFUSED, e.reason(), "nothing was touched; " + e.sentence());
            return;
        }
        judge(restore, draft, preflight.apply(restore));
    }

    private void judge(EtcdRestore restore, StatusDraft draft, Verdict verdict) {
        switch (verdict) {
            case Verdict.Refused(PreflightReport report) -> {
                draft.status().preflight(report);
                draft.end(RestorePhase.REFUSED, first(report), "nothing was touched; " + all(report));
            }
            case Verdict.Waiting waiting -> {
                draft.status()
                        .queuePosition(
                                waiting.queuePosition().isPresent()
                                        ? waiting.queuePosition().getAsInt()
                                        : null);
                draft.say(RestorePhase.WAITING, waiting.reason(), waiting.message());
            }
            case Verdict.Clear clear -> {
                boolean dry = Boolean.TRUE.equals(restore.getSpec().dryRun());
                draft.status().queuePosition(null);
                draft.status().preflight(clear.report());
                draft.pin(
                        clear.snapshot().object(),
                        clear.snapshot().snapshot(),
                        dry ? null : newToken(Targets.reference(restore).name()));
                draft.status().aftermath(Aftermath.chosen(clear.snapshot()));
                if (dry) {
                    draft.end(
                            RestorePhase.COMPLETED,
                            Reason.DRY_RUN_CLEAR,
                            "preflight passed for "
                                    + Targets.reference(restore).text()
                                    + Optional.ofNullable(clear.report().keys())
                                            .map(KeyDifference::message)
                                            .map(keys -> "; " + keys)
                                            .orElse(""));
                } else {
                    draft.say(
                            RestorePhase.RESTORING,
                            Reason.RUNNING,
                            "preflight passed; locking "
                                    + Targets.reference(restore).text());
                }
            }
        }
    }

    private static Reason first(PreflightReport report) {
        return report.obstacles().stream()
                .flatMap(obstacle -> Reason.of(obstacle.reason()).stream())
                .findFirst()
                .orElse(Reason.BAD_REQUEST);
    }

    private static String all(PreflightReport report) {
        return report.obstacles().stream()
                .map(PreflightReport.Obstacle::message)
                .collect(Collectors.joining("; "));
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
        RestoreSource.Latest latest = requireNonNull(source.latest());
        return "the latest of "
                + (latest.schedule() == null ? latest.cluster() : "EtcdBackupSchedule/" + latest.schedule())
                + (latest.namespace() == null ? "" : " in namespace " + latest.namespace());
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
