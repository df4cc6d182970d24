package dev.rekindle.engine.conformance;

import dev.rekindle.engine.InProcessRestore;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.PreparedSnapshot;
import java.nio.file.Path;

/** A tool that restores a member. */
sealed interface Restorer {
    /** Restores one member of a planned cluster into a directory that does not exist yet. */
    void restore(PreparedSnapshot snapshot, Path dataDir, ClusterPlan cluster, MemberPlan member) throws Exception;

    record Rekindle() implements Restorer {
        @Override
        public void restore(PreparedSnapshot snapshot, Path dataDir, ClusterPlan cluster, MemberPlan member)
                throws Exception {
            InProcessRestore.member(snapshot.file(), dataDir, cluster, member);
        }
    }

    /** etcd's own tool in a given version. */
    record Peer(EtcdVersion version) implements Restorer {
        @Override
        public void restore(PreparedSnapshot snapshot, Path dataDir, ClusterPlan cluster, MemberPlan member) {
            var flags = snapshot.shape().hasTrailer() ? new String[0] : new String[] {"--skip-hash-check"};
            Etcdutl.of(version)
                    .snapshotRestore(snapshot.file(), dataDir, cluster, member, flags)
                    .orFail();
        }
    }
}
