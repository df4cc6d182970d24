package dev.rekindle.drill;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.drill.check.DamageResult;
import dev.rekindle.drill.check.DrillVerdict;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.request.Acceptance;
import dev.rekindle.localize.request.Content;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.MemberPlan;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.request.RestoreRequest;
import dev.rekindle.localize.request.Target;
import dev.rekindle.localize.restore.Restore;
import dev.rekindle.localize.restore.RestoreResult;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Restores into the drill's working directory and starts etcd from the result. */
final class RestoreRunner {
    private final Path binary;
    private final Path dir;
    private final String peerUrl;
    private final ConnectionOptions options;

    /**
     * @param binary the etcd executable
     * @param dir the drill's working directory
     */
    RestoreRunner(Path binary, Path dir, ConnectionOptions options) throws IOException {
        this.binary = binary;
        this.dir = dir;
        this.peerUrl = TemporaryEtcd.freePeerUrl();
        this.options = options;
    }

    /** Starts etcd on a data directory that is empty or was restored here. */
    TemporaryEtcd boot(Path data) throws IOException, InterruptedException {
        return TemporaryEtcd.start(binary, data, peerUrl, dir.resolve(data.getFileName() + ".log"), options);
    }

    /** Starts a second etcd as a separate cluster. */
    TemporaryEtcd bootAnother(Path data) throws IOException, InterruptedException {
        Path log = dir.resolve(data.getFileName() + ".log");
        return TemporaryEtcd.start(binary, data, TemporaryEtcd.freePeerUrl(), log, TemporaryEtcd.LONG_TIMEOUTS);
    }

    /**
     * Restores into {@code data} as a single-member cluster.
     *
     * @param token identifies the restore; a second run with the same token finds the receipt of the first
     */
    RestoreResult restore(String token, RestoreInput from, Path data, OptionalLong bump) throws Exception {
        var plan = new MemberPlan(TemporaryEtcd.NAME, TemporaryEtcd.NAME + "=" + peerUrl, peerUrl, token);
        var acceptance = new Acceptance(
                from.expectations(), TrailerPolicy.REQUIRED, Acceptance.EmptyKeyspace.REFUSED, Optional.empty());
        var target = Target.of(data, Optional.empty(), ExistingData.REFUSE, new Ownership.Inherited());
        var content = new Content.FromSnapshot(from.source(), plan, acceptance, bump);
        return Restore.run(new RestoreRequest(token, target, content), new PosixDisk(), Progress.SILENT);
    }

    /** Verifies that repeating a restore changes nothing and that a different restore is refused. */
    List<Fact> restoreAgain(String token, RestoreInput from, Path data) throws Exception {
        RestoreResult again = restore(token, from, data, OptionalLong.empty());
        if (!(again instanceof RestoreResult.AlreadyDone)) {
            throw new CheckFailedException("expected the second run to find its receipt, found " + again);
        }
        try {
            restore(token + "-other", from, data, OptionalLong.empty());
        } catch (RestoreException e) {
            if (e.reason() == Reason.TARGET_NOT_EMPTY) {
                return List.of(
                        new Fact("second run", "nothing to do"),
                        new Fact("another restore", e.reason().toString()));
            }
            throw e;
        }
        throw new CheckFailedException("another restore replaced the data of an existing member");
    }

    /** Restores a damaged snapshot to an empty target and reports whether it was refused without creating a member. */
    DamageResult restoreDamaged(DamagedSnapshot damage) throws InterruptedException {
        Path data = dir.resolve("refused");
        long before = System.nanoTime();
        try {
            restore("drill-refusal", damage.opener().open(), data, OptionalLong.empty());
            return refusal(damage, DrillVerdict.FAILED, "", "it was accepted and restored", before);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            ErrorReport error = ErrorReports.of(e);
            if (error.isInterruption()) {
                throw Drill.interrupted(e);
            }
            boolean untouched = Files.notExists(data.resolve("member"));
            DrillVerdict verdict =
                    damage.expectedFailure().matches(error) && untouched ? DrillVerdict.PROVED : DrillVerdict.FAILED;
            return refusal(damage, verdict, reason(error, e), message(error), before);
        } finally {
            DrillFiles.delete(data);
        }
    }

    /** Returns the reason code, with the kind of corruption if it is known. */
    private static String reason(ErrorReport error, Exception e) {
        return e instanceof SnapshotCorruptException corrupt ? error.reason() + ": " + corrupt.kind() : error.reason();
    }

    private static String message(ErrorReport error) {
        String comparison =
                error.expected().isEmpty() ? "" : "; expected " + error.expected() + ", found " + error.found();
        return error.message() + comparison;
    }

    private static DamageResult refusal(
            DamagedSnapshot damage, DrillVerdict verdict, String reason, String message, long before) {
        Duration took = Duration.ofNanos(System.nanoTime() - before);
        return new DamageResult(damage.name(), damage.checkedAgainst(), verdict, reason, message, took);
    }
}
