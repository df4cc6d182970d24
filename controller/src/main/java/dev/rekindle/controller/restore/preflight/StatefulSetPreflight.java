package dev.rekindle.controller.restore.preflight;

import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;

/** The checks of a preflight that need only a StatefulSet, so that its obstacles are known long before a restore. Does no I/O. */
public final class StatefulSetPreflight {
    private StatefulSetPreflight() {}

    /** Returns what would block a restore in place while the etcd runs and holds data; empty if nothing does. */
    public static Optional<String> obstacles(StatefulSet set, String container) {
        var findings = new PreflightFindings();
        try {
            ObservedTarget target = Targets.declared(set, container);
            // Whether the platform assigns users shows only in the namespace.
            TargetChecks.run(target, true, findings);
            new EntrypointChecks(target, findings).run(() -> true);
        } catch (ProblemException e) {
            return Optional.of(e.userMessage());
        }
        return findings.isEmpty() ? Optional.empty() : Optional.of(findings.joinedMessages());
    }
}
