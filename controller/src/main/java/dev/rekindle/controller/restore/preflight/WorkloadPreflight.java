package dev.rekindle.controller.restore.preflight;

import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** The checks of a preflight that need only a StatefulSet or Deployment, so that its obstacles are known long before a restore. Does no I/O. */
public final class WorkloadPreflight {
    private WorkloadPreflight() {}

    /** Returns what would block a restore in place while the etcd runs and holds data; empty if nothing does. */
    public static Optional<String> obstacles(HasMetadata workload, String container) {
        var findings = new PreflightFindings();
        try {
            ObservedTarget target = Targets.declared(workload, container);
            // Whether the platform assigns users shows only in the namespace.
            TargetChecks.run(target, true, findings);
            new EntrypointChecks(target, findings).run(() -> true);
        } catch (ProblemException e) {
            return Optional.of(e.userMessage());
        }
        return findings.isEmpty() ? Optional.empty() : Optional.of(findings.joinedMessages());
    }
}
