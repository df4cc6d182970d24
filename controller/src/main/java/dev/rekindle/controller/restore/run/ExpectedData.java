package dev.rekindle.controller.restore.run;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.controller.restore.run.ProofResult.Hash;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The data that each restored member must have. The init container computes it from the database it wrote, including
 * any revision bump. The manifest is not used, because that of an older backup may count a key that no client can read.
 *
 * @param revision the revision at which a restored member starts
 * @param hashKv empty if it was not computed
 * @param keys the number of keys readable at that revision; empty if they were not counted
 */
record ExpectedData(long revision, Optional<Hash> hashKv, OptionalLong keys) {
    private static final int HEX = 16;

    /** Reads the init container's last result. Empty for an older image and for a run that restored nothing. */
    static Optional<ExpectedData> of(Pod pod) {
        return InjectedPod.lastEnd(pod)
                .map(ContainerStateTerminated::getMessage)
                .map(LocalizeEnd::line)
                .flatMap(line -> hash(line.path("restoredHashKv"))
                        .map(hash -> new ExpectedData(hash.revision(), Optional.of(hash), keys(line))));
    }

    /** Falls back to the recorded snapshot. Its hash is only valid if the revision is not bumped. */
    static ExpectedData recorded(SnapshotReport snapshot, long bump) {
        Long compacted = snapshot.compactRevision();
        long compactRevision = compacted == null || compacted <= 0 ? -1 : compacted;
        return new ExpectedData(
                Math.max(1, Math.max(snapshot.revision(), compactRevision)) + bump,
                Optional.ofNullable(snapshot.hashKv())
                        .filter(_ -> bump == 0)
                        .map(hex -> new Hash(Long.parseLong(hex, HEX), snapshot.revision(), compactRevision)),
                OptionalLong.empty());
    }

    private static Optional<Hash> hash(JsonNode json) {
        String hex = json.path("hash").asText();
        return hex.matches("[0-9a-f]{8}")
                        && json.path("revision").isIntegralNumber()
                        && json.path("compactRevision").isIntegralNumber()
                ? Optional.of(new Hash(
                        Long.parseLong(hex, HEX),
                        json.path("revision").asLong(),
                        json.path("compactRevision").asLong()))
                : Optional.empty();
    }

    private static OptionalLong keys(JsonNode line) {
        return line.path("liveKeys").isIntegralNumber()
                ? OptionalLong.of(line.path("liveKeys").asLong())
                : OptionalLong.empty();
    }
}
