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

class NextStepTest {
    private static final Instant START = Instant.parse("2026-11-27T03:00:00Z");
    private static final BackupSettings.Pace PACE = BackupSettings.Pace.USUAL;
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
                .isEqualTo(new NextStep.Attempt());
    }

    @Test
    void ignoresTerminalBackup() {
        EtcdBackupStatusBuilder draft = begun();
        draft.terminal(true);

        assertThat(next(draft, 999_999)).isEqualTo(new NextStep.Nothing());
    }

    @Test
    void takesOverOnlyAfterHeartbeatStops() {
        EtcdBackupStatusBuilder draft = begun();
        put(draft, attempt(1, 0, null, null));
        draft.progress(new Progress("Stream", 1L, 2L, 50, 1L, START.plusSeconds(100)));

        assertThat(next(draft, 105)).isEqualTo(new NextStep.Wait(Duration.ofSeconds(10)));
        assertThat(next(draft, 115)).isEqualTo(new NextStep.Attempt());
    }

    @Test
    void measuresSilenceFromStartWithoutHeartbeat() {
        EtcdBackupStatusBuilder draft = begun();
        put(draft, attempt(1, 0, null, null));

        assertThat(next(draft, 14)).isEqualTo(new NextStep.Wait(Duration.ofSeconds(1)));
        assertThat(next(draft, 15)).isEqualTo(new NextStep.Attempt());
    }

    @Test
    void backsOffAfterFailures() {
        EtcdBackupStatusBuilder draft = begun();
        put(draft, attempt(1, 0, 60, Reason.STREAM_STALLED));
        assertThat(next(draft, 60)).isEqualTo(new NextStep.Wait(Duration.ofSeconds(10)));
        assertThat(next(draft, 70)).isEqualTo(new NextStep.Attempt());

        put(draft, attempt(2, 70, 80, Reason.STREAM_STALLED));

        assertThat(next(draft, 80)).isEqualTo(new NextStep.Wait(Duration.ofSeconds(20)));
    }

    @Test
    void attemptsAreCapped() {
        EtcdBackupStatusBuilder draft = begun();
        for (int i = 1; i <= 3; i++) {
            put(draft, attempt(i, i * 10L, i * 10 + 1, Reason.NO_LEADER));
        }

        assertThat(next(draft, 500))
                .isEqualTo(new NextStep.Fail(Reason.ATTEMPTS_EXHAUSTED, "all 3 attempts failed; last error: said"));
    }

    @Test
    void doesNotCountControllerShutdowns() {
        EtcdBackupStatusBuilder draft = begun();
        for (int i = 1; i <= 5; i++) {
            put(draft, attempt(i, i * 10L, i * 10 + 1, Reason.INTERRUPTED));
        }

        assertThat(next(draft, 52)).isEqualTo(new NextStep.Attempt());
    }

    /** Beyond ten lost attempts, the backup itself is assumed to kill the process. */
    @Test
    void allowsTenLostAttemptsInARow() {
        EtcdBackupStatusBuilder draft = begun();
        for (int i = 1; i <= 10; i++) {
            put(draft, attempt(i, i * 10L, i < 10 ? i * 10 + 1 : null, i < 10 ? Reason.CUT_OFF : null));
        }
        assertThat(next(draft, 500)).isEqualTo(new NextStep.Attempt());

        put(draft, attempt(10, 100, 101, Reason.CUT_OFF));
        put(draft, attempt(11, 110, null, null));

        assertThat(next(draft, 500)).isEqualTo(new NextStep.Fail(Reason.ATTEMPTS_EXHAUSTED, NextStep.ALL_CUT_OFF));
    }

    /** The lost attempt may have stored everything. */
    @Test
    void checksLostAttemptOnceAfterDeadline() {
        EtcdBackupStatusBuilder draft = begun();
        put(draft, attempt(1, 3500, null, null));
        assertThat(next(draft, 999_999)).isEqualTo(new NextStep.Attempt());

        put(draft, attempt(1, 3500, 3700, Reason.JOB_FAILED));
        assertThat(next(draft, 3700)).as("reported by Kubernetes").isEqualTo(new NextStep.Attempt());

        put(draft, attempt(1, 3500, 999_999, Reason.CUT_OFF));
        assertThat(Attempts.limit(SPEC, draft.build(), START.plusSeconds(999_999)))
                .isEqualTo(START.plusSeconds(999_999).plus(Duration.ofMinutes(2)));
        put(draft, attempt(2, 999_999, null, null));

        assertThat(next(draft, 1_000_014)).isInstanceOf(NextStep.Fail.class);
    }

    @Test
    void timeoutCoversAllAttempts() {
        EtcdBackupStatusBuilder draft = begun();
        put(draft, attempt(1, 0, 10, Reason.INTERRUPTED));

        assertThat(next(draft, 3599)).isEqualTo(new NextStep.Attempt());
        assertThat(next(draft, 3600)).isInstanceOf(NextStep.Fail.class);
    }

    /** Otherwise the backup and its schedule would wait for as long as the clock was ahead. */
    @Test
    void ignoresFutureTimestamps() {
        int ahead = 24 * 3600;
        EtcdBackupStatusBuilder failed = begun();
        put(failed, attempt(1, ahead, ahead + 60, Reason.STREAM_STALLED));
        assertThat(next(failed, 100)).isEqualTo(new NextStep.Attempt());

        EtcdBackupStatusBuilder cutOff = begun();
        put(cutOff, attempt(1, ahead, null, null));
        assertThat(next(cutOff, 100)).isEqualTo(new NextStep.Attempt());
        cutOff.progress(new Progress("Stream", 1L, 2L, 50, 1L, START.plusSeconds(95)));
        assertThat(next(cutOff, 100))
                .as("the clock was corrected and the attempt is alive")
                .isEqualTo(new NextStep.Wait(Duration.ofSeconds(10)));
    }

    @Test
    void toleratesSmallClockSkew() {
        EtcdBackupStatusBuilder draft = begun();
        put(draft, attempt(1, 160, null, null));
        draft.progress(new Progress("Stream", 1L, 2L, 50, 1L, START.plusSeconds(160)));

        assertThat(next(draft, 100)).isEqualTo(new NextStep.Wait(Duration.ofSeconds(75)));
    }

    @Test
    void futureStartTimeDoesNotExtendTimeout() {
        EtcdBackupStatusBuilder draft = begun();

        Instant right = START.minus(Duration.ofDays(1));
        assertThat(Attempts.deadline(SPEC, draft.build(), right)).contains(right.plus(Duration.ofHours(1)));

        put(draft, attempt(1, -24 * 3600, null, null));

        assertThat(Attempts.deadline(SPEC, draft.build(), right.plusSeconds(600)))
                .as("the timeout does not restart with each attempt")
                .contains(right.plus(Duration.ofHours(1)));
    }

    @Test
    void capsBackoff() {
        assertThat(Attempts.delay(30, PACE)).isEqualTo(PACE.longestRetry());
    }

    @Test
    void keepsTenAttemptsInStatus() {
        EtcdBackupStatusBuilder draft = begun();
        for (int i = 1; i <= 11; i++) {
            put(draft, attempt(i, i, i, Reason.NO_LEADER));
        }

        assertThat(draft.build().attempts())
                .hasSize(10)
                .first()
                .extracting(BackupAttempt::number)
                .isEqualTo(2);
    }

    private static NextStep next(EtcdBackupStatusBuilder draft, long seconds) {
        EtcdBackupStatus status = draft.build();
        return NextStep.of(SPEC, status, PACE, START.plusSeconds(seconds));
    }

    private static EtcdBackupStatusBuilder begun() {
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
        draft.attempts(Attempts.put(draft.attempts(), attempt));
    }
}
