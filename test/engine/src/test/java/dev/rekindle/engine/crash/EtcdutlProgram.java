package dev.rekindle.engine.crash;

import dev.rekindle.engine.SourceSnapshot;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.EtcdVersion;

/** etcd's own restore, for comparison: etcdutl, or etcdctl for 3.4. */
record EtcdutlProgram(EtcdVersion version, SourceSnapshot origin) implements RestoreProgram {
    @Override
    public String name() {
        return (version == EtcdVersion.V3_4 ? "etcdctl " : "etcdutl ") + version.full();
    }

    @Override
    public Command restoreInto(Sandbox box) {
        var binaries = version.binaries();
        return Command.of(
                        binaries.etcdutl().orElseGet(binaries::etcdctl),
                        "snapshot",
                        "restore",
                        origin.snapshot().toString(),
                        "--data-dir=" + box.dataDir(),
                        "--name=" + Sandbox.MEMBER_NAME,
                        "--initial-cluster=" + Sandbox.INITIAL_CLUSTER,
                        "--initial-advertise-peer-urls=" + Sandbox.PEER_URL,
                        "--initial-cluster-token=" + Sandbox.TOKEN)
                .environment("ETCDCTL_API", "3");
    }
}
