package dev.rekindle.controller.restore.run;

import java.time.Duration;

/**
 * Timeouts for trial pods. An image pull or download in progress is limited only by the restore's deadline.
 *
 * @param failing how long pulling or starting may keep failing, from the pod's creation
 * @param idle how long a pod may be unscheduled, or scheduled but not started
 * @param election how long a cluster may lack a leader before it counts as having no quorum
 */
public record TrialLimits(Duration failing, Duration idle, Duration election) {
    /** A kubelet tries a pull three or four times in a minute. Elections take a second or two. */
    public static final TrialLimits USUAL =
            new TrialLimits(Duration.ofMinutes(1), Duration.ofMinutes(2), Duration.ofSeconds(10));
}
