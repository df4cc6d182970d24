package dev.rekindle.controller.restore.run;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.backup.SnapshotReport;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the init container computed from the restored bytes. It substitutes for a missing manifest. A tenant's pod
 * writes it, so it can only make the verification fail.
 *
 * @param compactRevision used for the hash; -1 if never compacted, null without a hash
 * @param hashKv eight hex digits; null if the rows did not fit into memory
 * @param liveKeys null if the rows did not fit into memory
 */
record RestoredBytes(
        long revision,
        @Nullable Long compactRevision,
        @Nullable String hashKv,
        @Nullable Long totalKeys,
        @Nullable Long liveKeys) {

    /** Reads the init container's last result. Empty if it had nothing to do or reported nothing. */
    static Optional<RestoredBytes> of(Pod pod) {
        return InjectedPod.lastEnd(pod)
                .map(ContainerStateTerminated::getMessage)
                .map(LocalizeEnd::line)
                .filter(line -> line.path("revision").isIntegralNumber())
                .map(line -> new RestoredBytes(
                        line.path("revision").asLong(),
                        number(line, "compactRevision"),
                        line.path("hashKv").isTextual() ? line.path("hashKv").asText() : null,
                        number(line, "totalKeys"),
                        number(line, "liveKeys")));
    }

    /** Fills in the report of a snapshot without a manifest. Returns any other report unchanged. */
    SnapshotReport complete(SnapshotReport known) {
        if (known.totalKeys() > 0) {
            return known;
        }
        return new SnapshotReport(
                known.size(),
                known.sha256(),
                revision,
                compactRevision == null || compactRevision < 0 ? null : compactRevision,
                hashKv,
                null,
                totalKeys == null ? 0 : totalKeys,
                liveKeys,
                null,
                known.storageVersion(),
                known.clusterVersion(),
                known.authEnabled(),
                known.alarms());
    }

    private static @Nullable Long number(JsonNode line, String name) {
        return line.path(name).isIntegralNumber() ? line.path(name).asLong() : null;
    }
}
