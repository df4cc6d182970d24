package dev.rekindle.controller.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.Progress;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.controller.backup.CopyScheduler.CopyDecision;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CopyDecisionTest {
    private static final Instant COMPLETE = Instant.parse("2026-11-27T03:00:00Z");
    private static final BackupSettings.Intervals PACE = BackupSettings.Intervals.DEFAULT;

    private final EtcdBackup complete = complete("b", "c");

    @Test
    void doesNothingWithoutCopies() {
        assertThat(next(complete(), 0)).isEqualTo(new CopyDecision.Nothing());
        assertThat(condition(complete())).isEmpty();
    }

    @Test
    void copiesSequentially() {
        assertThat(next(complete, 0)).isEqualTo(new CopyDecision.Copy("b"));

        EtcdBackup begun = at(complete, 0).started("b");
        assertThat(next(begun, 5)).isEqualTo(new CopyDecision.Wait(Duration.ofSeconds(10)));

        EtcdBackup copied = at(begun, 6).copied("b", stored("b"));
        assertThat(next(copied, 6)).isEqualTo(new CopyDecision.Copy("c"));

        EtcdBackup both = at(copied, 9).copied("c", stored("c"));
        assertThat(next(both, 9)).isEqualTo(new CopyDecision.Nothing());
        assertThat(condition(both)).hasValueSatisfying(condition -> {
            assertThat(condition.status()).isEqualTo(ConditionStatus.TRUE);
            assertThat(condition.message()).isEqualTo("a verified copy is in b, c");
        });
    }

    @Test
    void takesOverSilentAttempt() {
        EtcdBackup begun = at(complete, 0).started("b");
        EtcdBackup heard =
                at(begun, 20).progressed("b", new Progress("Copy", 1L, 2L, 50, null, COMPLETE.plusSeconds(20)));

        assertThat(next(heard, 34)).isEqualTo(new CopyDecision.Wait(Duration.ofSeconds(1)));
        assertThat(next(heard, 35)).as("whose turn it is").isEqualTo(new CopyDecision.Copy("c"));
        assertThat(next(at(heard, 36).copied("c", stored("c")), 36)).isEqualTo(new CopyDecision.Copy("b"));
    }

    /** Otherwise a copy that kills the controller would cause a crash loop. */
    @Test
    void backsOffAfterLostAttempt() {
        EtcdBackup begun = at(complete("b"), 400).started("b");

        assertThat(next(begun, 415)).isEqualTo(new CopyDecision.Wait(Duration.ofSeconds(85)));
        assertThat(next(begun, 500)).isEqualTo(new CopyDecision.Copy("b"));
    }

    @Test
    void checksLostAttemptOnceAfterDeadline() {
        EtcdBackup begun = at(complete("b"), 86_000).started("b");
        assertThat(next(begun, 999_999)).isEqualTo(new CopyDecision.Copy("b"));

        EtcdBackup again = at(begun, 999_999).started("b");

        assertThat(next(again, 1_000_014)).isEqualTo(new CopyDecision.GiveUp("b"));
    }

    /** The clock was a day ahead until now. */
    @Test
    void ignoresFutureTimestamps() {
        int past = -24 * 3600;
        EtcdBackup begun = at(complete("b"), 0).started("b");

        assertThat(next(complete, past)).isEqualTo(new CopyDecision.Copy("b"));
        assertThat(next(begun, past)).isEqualTo(new CopyDecision.Copy("b"));
        assertThat(next(failedAt(complete("b"), 4), past)).isEqualTo(new CopyDecision.Copy("b"));
        assertThat(next(failedAt(complete("b"), past), past))
                .as("once it fails by the right time")
                .isEqualTo(new CopyDecision.Wait(Duration.ofHours(1)));
        assertThat(CopyDecision.hasLiveAttempt(begun, PACE, COMPLETE.plusSeconds(past)))
                .as("it would hold the backup, and its namespace, when they go")
                .isFalse();
        assertThat(CopyDecision.hasLiveAttempt(begun, PACE, COMPLETE.minusSeconds(60)))
                .as("clocks of two machines differ")
                .isTrue();
    }

    @Test
    void unavailableStoreDoesNotBlockOtherCopy() {
        EtcdBackup failed = at(at(complete, 0).started("b"), 4).failed("b", BackupPhase.RETRYING, down());

        assertThat(next(failed, 4)).isEqualTo(new CopyDecision.Copy("c"));
        assertThat(condition(failed)).hasValueSatisfying(condition -> {
            assertThat(condition.status()).isEqualTo(ConditionStatus.FALSE);
            assertThat(condition.reason()).isEqualTo("StoreUnavailable");
            assertThat(condition.message()).isEqualTo("no copy in b yet: no answer");
        });
    }

    @Test
    void backoffGrowsWithBackupAge() {
        EtcdBackup one = complete("b");

        assertThat(next(failedAt(one, 4), 4)).isEqualTo(new CopyDecision.Wait(Duration.ofSeconds(10)));
        assertThat(next(failedAt(one, 400), 400)).isEqualTo(new CopyDecision.Wait(Duration.ofSeconds(100)));
        assertThat(next(failedAt(one, 80_000), 80_000)).isEqualTo(new CopyDecision.Wait(Duration.ofHours(1)));
    }

    @Test
    void givesUpAfterOneDayWithLastError() {
        EtcdBackup failed = failedAt(complete("b"), 86_000);

        assertThat(next(failed, 86_400)).isEqualTo(new CopyDecision.GiveUp("b"));

        EtcdBackup given = at(failed, 86_400).timedOut("b");
        assertThat(next(given, 86_400)).isEqualTo(new CopyDecision.Nothing());
        assertThat(CopyStatusTransitions.of(given)).singleElement().satisfies(copy -> {
            assertThat(copy.phase()).isEqualTo(BackupPhase.FAILED);
            assertThat(copy.reason()).isEqualTo("StoreUnavailable");
            assertThat(copy.message())
                    .isEqualTo("not copied within 24 h; copy it manually with rekindle copy; last error: no answer");
        });
    }

    /** Otherwise each attempt would repeat the same Event. */
    @Test
    void retryKeepsPreviousReason() {
        EtcdBackup failed = failedAt(complete("b"), 4);

        assertThat(condition(at(failed, 20).started("b"))).isEqualTo(condition(failed));
    }

    @Test
    void deletesCompleteCopyOnlyWithPolicyDelete() {
        assertThat(BackupFinalizer.isNeeded(copiedWithPolicy("Retain"))).isFalse();
        assertThat(BackupFinalizer.isNeeded(copiedWithPolicy("Delete"))).isTrue();
    }

    /** The status names no original object, so only the copy can need a cleanup. */
    private static EtcdBackup copiedWithPolicy(String policy) {
        EtcdBackup backup = at(at(complete("b"), 0).started("b"), 6).copied("b", stored("b"));
        backup.setSpec(Serialization.unmarshal("""
                source: {statefulSet: {name: prod}}
                destination: {name: a}
                copies: [b]
                deletionPolicy: %s
                """.formatted(policy), EtcdBackupSpec.class));
        return backup;
    }

    private static EtcdBackup failedAt(EtcdBackup backup, int second) {
        return at(at(backup, 0).started("b"), second).failed("b", BackupPhase.RETRYING, down());
    }

    private static ProblemException down() {
        return new ProblemException(Reason.STORE_UNAVAILABLE, "no answer");
    }

    private static CopyDecision next(EtcdBackup backup, int second) {
        return CopyDecision.of(backup, PACE, COMPLETE.plusSeconds(second));
    }

    private static CopyStatusTransitions at(EtcdBackup backup, int second) {
        return new CopyStatusTransitions(backup, COMPLETE.plusSeconds(second));
    }

    private static Optional<Condition> condition(EtcdBackup backup) {
        return backup.getStatus().conditions().stream()
                .filter(condition -> condition.type().equals(Condition.COPIED))
                .findFirst();
    }

    private static EtcdBackup complete(String... copies) {
        EtcdBackup backup = Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: nightly, namespace: shop, uid: 5f3a9c1e-0b44, generation: 1}
                spec: {source: {statefulSet: {name: prod}}, destination: {name: a}, copies: %s}
                status: {phase: Completed, terminal: true, completionTime: "%s"}
                """.formatted(List.of(copies), COMPLETE), EtcdBackup.class);
        List<CopyReport> awaited = CopyStatusTransitions.pending(backup.getSpec());
        return new BackupStatusTransitions(backup, COMPLETE).withCopies(awaited);
    }

    private static StoredObjectReport stored(String destination) {
        return new StoredObjectReport(
                destination, "shop/prod/x.db", "1", 9, "00", null, "shop/prod/x.manifest.json", "1", false);
    }
}
