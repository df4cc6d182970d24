package dev.rekindle.engine;

import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.request.Acceptance;
import dev.rekindle.localize.request.Content;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.request.RestoreRequest;
import dev.rekindle.localize.request.Target;
import dev.rekindle.localize.restore.Restore;
import dev.rekindle.localize.restore.RestoreResult;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.MemberPlan;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** Restores members by calling the engine in this process. */
public final class InProcessRestore {
    private InProcessRestore() {}

    /** The options that vary between restores. */
    public record Options(String token, ExistingData existingData, OptionalLong bump, Expectations expectations) {}

    /** Restores one member of a planned cluster into a directory that does not exist yet. */
    public static RestoreResult member(Path snapshot, Path dataDir, ClusterPlan cluster, MemberPlan member)
            throws Exception {
        return member(snapshot, dataDir, cluster, member, Expectations.NONE);
    }

    /** Restores a member if the snapshot matches the expectations. */
    public static RestoreResult member(
            Path snapshot, Path dataDir, ClusterPlan cluster, MemberPlan member, Expectations expectations)
            throws Exception {
        var options = new Options("suite", ExistingData.REFUSE, OptionalLong.empty(), expectations);
        return member(snapshot, dataDir, cluster, member, options);
    }

    /** Restores a member with the given options. Accepts empty snapshots and copied db files. */
    public static RestoreResult member(
            Path snapshot, Path dataDir, ClusterPlan cluster, MemberPlan member, Options options) throws Exception {
        var acceptance = new Acceptance(
                options.expectations(), TrailerPolicy.OPTIONAL, Acceptance.EmptyKeyspace.ALLOWED, Optional.empty());
        var content = new Content.FromSnapshot(
                new FileSource(snapshot),
                new dev.rekindle.localize.request.MemberPlan(
                        member.name(), cluster.initialCluster(), member.advertisedPeerUrls(), cluster.token()),
                acceptance,
                options.bump());
        var target = Target.of(dataDir, Optional.empty(), options.existingData(), new Ownership.Inherited());
        return Restore.run(RestoreRequest.of(options.token(), target, content), new PosixDisk(), Progress.SILENT);
    }
}
