package dev.rekindle.controller.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.Progress;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.Execution;
import dev.rekindle.api.backup.MemberComparison;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BackupDecisionTest {
    private static final Instant START = Instant.parse("2026-11-27T03:00:00Z");
    private static final BackupSettings.Intervals INTERVALS = BackupSettings.Intervals.DEFAULT;
    private static final EtcdBackupSpec SPEC = new EtcdBackupSpec(
            new BackupSource(null, null, null, null, null),
            new DestinationReference("offsite"),
            List.of(),
            DeletionPolicy.RETAIN,
            MemberComparison.COMPARE,
            Execution.IN_PROCESS,
            3,
            "1h");

    @Test
    void startsNewBackup() {
        assertThat(next(EtcdBackupStatusBuilder.builder().attempts(List.of()), 0))
                .isEqualTo(new BackupDecision.Attempt());
    }

    @Test
    void ignoresTerminalBackup() {
        EtcdBackupStatusBuilder draft = started();
        draft.terminal(true);

        assertThat(next(draft, 999_999)).isEqualTo(new BackupDecision.Nothing());
    }

    @Test
    void takesOverOnlyAfterHeartbeatStops() {
        EtcdBackupStatusBuilder draft = started();
        put(draft, attempt(1, 0, null, null));
        draft.progress(new Progress("Stream", 1L, 2L, 50, 1L, START.plusSeconds(100)));

        assertThat(next(draft, 105)).isEqualTo(new BackupDecision.Wait(Duration.ofSeconds(10)));
        assertThat(next(draft, 115)).isEqualTo(new BackupDecision.Attempt());
    }

    @Test
    void measuresSilenceFromStartWithoutHeartbeat() {
        EtcdBackupStatusBuilder draft = started();
        put(draft, attempt(1, 0, null, null));

        assertThat(next(draft, 14)).isEqualTo(new BackupDecision.Wait(Duration.ofSeconds(1)));
        assertThat(next(draft, 15)).isEqualTo(new BackupDecision.Attempt());
    }

    @Test
    void backsOffAfterFailures() {
        EtcdBackupStatusBuilder draft = started();
        put(draft, attempt(1, 0, 60, Reason.STREAM_STALLED));
        assertThat(next(draft, 60)).isEqualTo(new BackupDecision.Wait(Duration.ofSeconds(10)));
        assertThat(next(draft, 70)).isEqualTo(new BackupDecision.Attempt());

        put(draft, attempt(2, 70, 80, Reason.STREAM_STALLED));

        assertThat(next(draft, 80)).isEqualTo(new BackupDecision.Wait(Duration.ofSeconds(20)));
    }

    @Test
    void attemptsAreCapped() {
        EtcdBackupStatusBuilder draft = started();
        for (int i = 1; i <= 3; i++) {
            put(draft, attempt(i, i * 10L, i * 10 + 1, Reason.NO_LEADER));
        }

        assertThat(next(draft, 500))
                .isEqualTo(
                        new BackupDecision.Fail(Reason.ATTEMPTS_EXHAUSTED, "all 3 attempts failed; last error: said"));
    }

    @Test
    void doesNotCountControllerShutdowns() {
        EtcdBackupStatusBuilder draft = started();
        for (int i = 1; i <= 5; i++) {
            put(draft, attempt(i, i * 10L, i * 10 + 1, Reason.INTERRUPTED));
        }

        assertThat(next(draft, 52)).isEqualTo(new BackupDecision.Attempt());
    }

    /** Beyond ten lost attempts, the backup itself is assumed to kill the process. */
    @Test
    void allowsTenLostAttemptsInARow() {
        EtcdBackupStatusBuilder draft = started();
        for (int i = 1; i <= 10; i++) {
            put(draft, attempt(i, i * 10L, i < 10 ? i * 10 + 1 : null, i < 10 ? Reason.CUT_OFF : null));
        }
        assertThat(next(draft, 500)).isEqualTo(new BackupDecision.Attempt());

        put(draft, attempt(10, 100, 101, Reason.CUT_OFF));
        put(draft, attempt(11, 110, null, null));

        assertThat(next(draft, 500))
                .isEqualTo(new BackupDecision.Fail(Reason.ATTEMPTS_EXHAUSTED, BackupDecision.ALL_LOST));
    }

    /** The lost attempt may have stored everything. */
    @Test
    void checksLostAttemptOnceAfterDeadline() {
        EtcdBackupStatusBuilder draft = started();
        put(draft, attempt(1, 3500, null, null));
        assertThat(next(draft, 999_999)).isEqualTo(new BackupDecision.Attempt());

        put(draft, attempt(1, 3500, 3700, Reason.JOB_FAILED));
        assertThat(next(draft, 3700)).as("reported by Kubernetes").isEqualTo(new BackupDecision.Attempt());

        put(draft, attempt(1, 3500, 999_999, Reason.CUT_OFF));
        assertThat(AttemptHistory.attemptDeadline(SPEC, draft.build(), START.plusSeconds(999_999)))
                .isEqualTo(START.plusSeconds(999_999).plus(Duration.ofMinutes(2)));
        put(draft, attempt(2, 999_999, null, null));

        assertThat(next(draft, 1_000_014)).isInstanceOf(BackupDecision.Fail.class);
    }

    @Test
    void timeoutCoversAllAttempts() {
        EtcdBackupStatusBuilder draft = started();
        put(draft, attempt(1, 0, 10, Reason.INTERRUPTED));

        assertThat(next(draft, 3599)).isEqualTo(new BackupDecision.Attempt());
        assertThat(next(draft, 3600)).isInstanceOf(BackupDecision.Fail.class);
    }

    /** Otherwise the backup and its schedule would wait for as long as the clock was ahead. */
    @Test
    void ignoresFutureTimestamps() {
        int ahead = 24 * 3600;
        EtcdBackupStatusBuilder failed = started();
        put(failed, attempt(1, ahead, ahead + 60, Reason.STREAM_STALLED));
        assertThat(next(failed, 100)).isEqualTo(new BackupDecision.Attempt());

        EtcdBackupStatusBuilder cutOff = started();
        put(cutOff, attempt(1, ahead, null, null));
        assertThat(next(cutOff, 100)).isEqualTo(new BackupDecision.Attempt());
        cutOff.progress(new Progress("Stream", 1L, 2L, 50, 1L, START.plusSeconds(95)));
        assertThat(next(cutOff, 100))
                .as("the clock was corrected and the attempt is alive")
                .isEqualTo(new BackupDecision.Wait(Duration.ofSeconds(10)));
    }

    @Test
    void toleratesSmallClockSkew() {
        EtcdBackupStatusBuilder draft = started();
        put(draft, attempt(1, 160, null, null));
        draft.progress(new Progress("Stream", 1L, 2L, 50, 1L, START.plusSeconds(160)));

        assertThat(next(draft, 100)).isEqualTo(new BackupDecision.Wait(Duration.ofSeconds(75)));
    }

    @Test
    void futureStartTimeDoesNotExtendTimeout() {
        EtcdBackupStatusBuilder draft = started();

        Instant right = START.minus(Duration.ofDays(1));
        assertThat(AttemptHistory.deadline(SPEC, draft.build(), right)).contains(right.plus(Duration.ofHours(1)));

        put(draft, attempt(1, -24 * 3600, null, null));

        assertThat(AttemptHistory.deadline(SPEC, draft.build(), right.plusSeconds(600)))
                .as("the timeout does not restart with each attempt")
                .contains(right.plus(Duration.ofHours(1)));
    }

    @Test
    void capsBackoff() {
        assertThat(AttemptHistory.delay(30, INTERVALS)).isEqualTo(INTERVALS.maxRetry());
    }

    @Test
    void keepsTenAttemptsInStatus() {
        EtcdBackupStatusBuilder draft = started();
        for (int i = 1; i <= 11; i++) {
            put(draft, attempt(i, i, i, Reason.NO_LEADER));
        }

        assertThat(draft.build().attempts())
                .hasSize(10)
                .first()
                .extracting(BackupAttempt::number)
                .isEqualTo(2);
    }

    private static BackupDecision next(EtcdBackupStatusBuilder draft, long seconds) {
        EtcdBackupStatus status = draft.build();
        return BackupDecision.of(SPEC, status, INTERVALS, START.plusSeconds(seconds));
    }

    private static EtcdBackupStatusBuilder started() {
        var draft = EtcdBackupStatusBuilder.builder().attempts(List.of());
        draft.startTime(START);
        return draft;
    }

    private static BackupAttempt attempt(int number, long from, @Nullable Integer to, @Nullable Reason reason) {
        return new BackupAttempt(
                number,
                "5f3a9c1e-" + number,
                null,
                null,
                START.plusSeconds(from),
                to == null ? null : START.plusSeconds(to),
                reason == null ? null : reason.toString(),
                reason == null ? null : "said");
    }

    private static void put(EtcdBackupStatusBuilder draft, BackupAttempt attempt) {
        draft.attempts(AttemptHistory.put(draft.attempts(), attempt));
    }
}
