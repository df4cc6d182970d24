package dev.rekindle.localize.source;

import java.time.Duration;

/**
 * Memory and time limits of a download.
 *
 * @param rangeBytes length of one ranged GET
 * @param parallel concurrent ranged GETs; memory is {@code rangeBytes × parallel}
 * @param stall a request that receives nothing for this long is cancelled and retried
 * @param progressTimeout the download fails if no range completes for this long
 * @param firstResponseTimeout the download fails if the store has never responded for this long
 */
public record HttpLimits(
        int rangeBytes, int parallel, Duration stall, Duration progressTimeout, Duration firstResponseTimeout) {
    /** 4 × 8 MiB in flight, 20 s without a byte, 5 minutes without progress, 25 s without any response. */
    public static final HttpLimits DEFAULT =
            new HttpLimits(8 << 20, 4, Duration.ofSeconds(20), Duration.ofMinutes(5), Duration.ofSeconds(25));

    /** Creates limits that wait for the first response as long as for progress. */
    public HttpLimits(int rangeBytes, int parallel, Duration stall, Duration progressTimeout) {
        this(rangeBytes, parallel, stall, progressTimeout, progressTimeout);
    }

    /** Rejects limits with which no download could succeed. */
    public HttpLimits {
        if (rangeBytes < 1
                || parallel < 1
                || stall.isNegative()
                || stall.isZero()
                || progressTimeout.compareTo(stall) < 0) {
            throw new IllegalArgumentException("limits: rangeBytes " + rangeBytes + ", parallel " + parallel
                    + ", stall " + stall + ", timeout " + progressTimeout);
        }
    }
}
