package dev.rekindle.repository.retention;

import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Defines which backups to keep. It applies to each directory (each cluster) separately and counts only verified
 * backups. A broken backup neither displaces a good one nor is deleted.
 *
 * <p>A backup is kept if <em>any</em> {@link Keep} rule keeps it, or if it is within <em>all</em> configured {@link
 * Limits}. Limits therefore never override a rule. With only rules, all other backups are deleted. With neither rules
 * nor limits, everything is kept. {@link Guards} apply last and only keep more.
 *
 * @param makesRoom whether rules, limits and {@code minAge} give way in {@link RetentionPlan#forRoom}
 */
public record RetentionPolicy(Keep keep, Limits limits, Guards guards, boolean makesRoom) {

    /** Keeps everything. */
    public static final RetentionPolicy EVERYTHING = new RetentionPolicy(Keep.NONE, Limits.NONE, Guards.DEFAULTS);

    /**
     * Independent keep rules; 0 disables a rule. Each keeps the newest backup of the last N hours, days, ISO weeks or
     * months that have a backup.
     *
     * @param last the number of newest backups to keep
     * @param zone the time zone of the periods
     */
    public record Keep(int last, int hourly, int daily, int weekly, int monthly, ZoneId zone) {

        /** No rule. */
        public static final Keep NONE = new Keep(0, 0, 0, 0, 0, ZoneOffset.UTC);

        public Keep {
            if (last < 0 || hourly < 0 || daily < 0 || weekly < 0 || monthly < 0) {
                throw new IllegalArgumentException("the number of backups to keep must be 0 (rule disabled) or more");
            }
        }

        /** Keeps only the newest backups. */
        public static Keep last(int count) {
            return new Keep(count, 0, 0, 0, 0, ZoneOffset.UTC);
        }

        boolean isEmpty() {
            return last == 0 && hourly == 0 && daily == 0 && weekly == 0 && monthly == 0;
        }
    }

    /**
     * Limits for backups that no rule keeps.
     *
     * @param maxAge measured from the start of the backup
     * @param maxTotalSize the bytes of a directory's verified backups, including manifests; the oldest are deleted
     *     first
     */
    public record Limits(Optional<Duration> maxAge, OptionalLong maxTotalSize) {

        /** No limit. */
        public static final Limits NONE = new Limits(Optional.empty(), OptionalLong.empty());

        public Limits {
            if (maxAge.isPresent() && !maxAge.get().isPositive()) {
                throw new IllegalArgumentException("maxAge must be positive");
            }
            if (maxTotalSize.isPresent() && maxTotalSize.getAsLong() < 1) {
                throw new IllegalArgumentException("maxTotalSize must be at least 1 byte");
            }
        }

        boolean isEmpty() {
            return maxAge.isEmpty() && maxTotalSize.isEmpty();
        }
    }

    /**
     * Safety limits that override the rules.
     *
     * @param minVerified the number of verified backups that are always kept; at least 1
     * @param minAge protects backups that started or arrived in this store more recently
     * @param clockSkewLimit nothing is deleted if clocks differ by more
     * @param maxDeletesPerRun the limit for the whole store, oldest first; at least 1
     */
    public record Guards(int minVerified, Duration minAge, Duration clockSkewLimit, int maxDeletesPerRun) {

        /** One verified backup, 24 hours, 5 minutes, 25 deletions. */
        public static final Guards DEFAULTS = new Guards(1, Duration.ofHours(24), Duration.ofMinutes(5), 25);

        public Guards {
            if (minVerified < 1) {
                throw new IllegalArgumentException(
                        "minVerified must be at least 1: the last good backup is never deleted");
            }
            if (minAge.isNegative() || clockSkewLimit.isNegative()) {
                throw new IllegalArgumentException("minAge and clockSkewLimit must not be negative");
            }
            if (maxDeletesPerRun < 1) {
                throw new IllegalArgumentException("maxDeletesPerRun must be at least 1");
            }
        }
    }

    /** Creates a policy whose kept backups never give way. */
    public RetentionPolicy(Keep keep, Limits limits, Guards guards) {
        this(keep, limits, guards, false);
    }

    /** Returns a copy with these rules. */
    public RetentionPolicy with(Keep rules) {
        return new RetentionPolicy(rules, limits, guards, makesRoom);
    }

    /** Returns a copy with these limits. */
    public RetentionPolicy with(Limits bounds) {
        return new RetentionPolicy(keep, bounds, guards, makesRoom);
    }

    /** Returns a copy with these guards. */
    public RetentionPolicy with(Guards safeguards) {
        return new RetentionPolicy(keep, limits, safeguards, makesRoom);
    }

    /** Returns a copy whose kept backups do, or do not, give way to a new one. */
    public RetentionPolicy makesRoom(boolean enabled) {
        return new RetentionPolicy(keep, limits, guards, enabled);
    }

    /** Returns whether it has neither rules nor limits. */
    public boolean removesNothing() {
        return keep.isEmpty() && limits.isEmpty();
    }
}
