package dev.rekindle.testing;

import java.nio.file.Path;
import java.util.Optional;

/** The paths of one etcd version's binaries. */
public final class EtcdBinaries {
    private final EtcdVersion version;
    private final String tool;

    private EtcdBinaries(EtcdVersion version) {
        this.version = version;
        this.tool = "etcd-" + version.minor();
    }

    static EtcdBinaries of(EtcdVersion version) {
        var binaries = new EtcdBinaries(version);
        binaries.etcd();
        return binaries;
    }

    public Path directory() {
        return TestCache.directory().resolve("bin").resolve(tool);
    }

    public Path etcd() {
        return TestCache.binary(tool, "etcd");
    }

    public Path etcdctl() {
        return TestCache.binary(tool, "etcdctl");
    }

    /** Returns empty for 3.4, where etcdctl has these commands. */
    public Optional<Path> etcdutl() {
        return version == EtcdVersion.V3_4 ? Optional.empty() : Optional.of(TestCache.binary(tool, "etcdutl"));
    }
}
