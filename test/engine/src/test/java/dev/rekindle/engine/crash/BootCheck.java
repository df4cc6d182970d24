package dev.rekindle.engine.crash;

import dev.rekindle.engine.SourceSnapshot;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdApiException;
import dev.rekindle.testing.EtcdProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Starts a real etcd on a copy of a data directory and classifies the result. Thread-safe.
 *
 * @param origin the expected data and the etcd version to start
 */
record BootCheck(SourceSnapshot origin) {
    private static final Duration LEASE = Duration.ofMinutes(5);

    /**
     * Starts etcd and waits for it to serve. A single member with a short election timeout needs less than a second.
     */
    BootResult boot(Path dataDir, Duration timeout) throws IOException {
        var work = Files.createTempDirectory("rekindle-boot");
        try {
            var copy = work.resolve("data");
            Tree.copy(dataDir, copy);
            try (var etcd = launch(copy)) {
                if (serves(etcd, timeout)) {
                    return classify(etcd, timeout);
                }
                return etcd.isAlive() ? BootResult.HANGS : BootResult.EXITS;
            }
        } finally {
            Tree.delete(work);
        }
    }

    /** Starts etcd as in production, without its optional self-checks. */
    private EtcdProcess launch(Path dataDir) {
        return EtcdProcess.of(origin.version())
                .dataDir(dataDir)
                .environment("ETCD_VERIFY", "")
                .flags("--heartbeat-interval=20", "--election-timeout=100")
                .launch();
    }

    private static boolean serves(EtcdProcess etcd, Duration timeout) {
        try {
            etcd.awaitReady(timeout);
            return true;
        } catch (AssertionError endedOrHangs) {
            return false;
        }
    }

    private BootResult classify(EtcdProcess etcd, Duration timeout) {
        try {
            Await.until(etcd + " to write", timeout, () -> writes(etcd));
        } catch (AssertionError never) {
            return BootResult.CANNOT_WRITE;
        }
        return origin.isHeldBy(etcd) ? BootResult.VERIFIED : BootResult.OTHER_DATA;
    }

    private static boolean writes(EtcdProcess etcd) {
        try {
            var leases = etcd.api().leases();
            leases.revoke(leases.grant(LEASE));
            return true;
        } catch (EtcdApiException refused) {
            return false;
        }
    }
}
