package dev.rekindle.drill.check;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/**
 * The result of trying to restore a damaged snapshot.
 *
 * @param damage describes the damage: {@code one bit flipped in a value}
 * @param checkedAgainst what the restore could check: only the snapshot, or also its manifest
 * @param verdict {@link DrillVerdict#PROVED} if it was refused and the target is unchanged
 * @param reason the failure's reason code, or empty if it was accepted
 * @param message the restore engine's message
 */
public record DamageResult(
        String damage, String checkedAgainst, DrillVerdict verdict, String reason, String message, Duration took) {
    public DamageResult {
        requireNonNull(damage);
        requireNonNull(checkedAgainst);
        requireNonNull(verdict);
        requireNonNull(reason);
        requireNonNull(message);
        requireNonNull(took);
    }
}
