package dev.rekindle.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings to start and restart one member.
 *
 * @param initialCluster the value of {@code --initial-cluster}; etcd ignores it once it has a WAL
 * @param token the value of {@code --initial-cluster-token}
 * @param certificates null without TLS
 * @param atClose releases the member's own resources
 */
record EtcdSettings(
        EtcdVersion version,
        MemberPlan plan,
        String initialCluster,
        String token,
        Path dataDir,
        List<String> flags,
        Map<String, String> environment,
        @Nullable TestCertificates certificates,
        Runnable atClose) {

    void cleanUp() {
        atClose.run();
    }

    List<String> command() {
        var words = new ArrayList<String>();
        words.add(version.binaries().etcd().toString());
        words.add("--name=" + plan.name());
        words.add("--data-dir=" + dataDir);
        words.add("--listen-client-urls=" + plan.clientUrl());
        words.add("--advertise-client-urls=" + plan.clientUrl());
        words.add("--listen-peer-urls=" + plan.peerUrl());
        words.add("--initial-advertise-peer-urls=" + plan.advertisedPeerUrls());
        words.add("--initial-cluster=" + initialCluster);
        words.add("--initial-cluster-token=" + token);
        if (version.atLeast(EtcdVersion.V3_5)) {
            // Saves disk I/O. A killed process loses nothing, because the page cache outlives it.
            words.add("--unsafe-no-fsync");
        }
        if (certificates != null) {
            words.addAll(certificates.serverFlags());
        }
        words.addAll(flags);
        return words;
    }
}
