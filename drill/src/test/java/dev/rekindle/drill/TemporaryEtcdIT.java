package dev.rekindle.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.StubScript;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class TemporaryEtcdIT {
    @TempDir
    private Path directory = Path.of("");

    /** The client port can be taken just before etcd binds it, and the peer port at any time. */
    @Test
    void startsDespitePortConflicts() throws Exception {
        Path etcd = directory.resolve("etcd");
        StubScript.program(etcd, """
                if mkdir '%s' 2>/dev/null; then
                  echo 'listen tcp 127.0.0.1:1: bind: address already in use'
                  exit 1
                fi
                exec '%s' "$@"
                """.formatted(
                directory.resolve("started"), EtcdVersion.V3_6.binaries().etcd()));

        try (var somebody = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TemporaryEtcd started = TemporaryEtcd.start(
                        etcd,
                        directory.resolve("data"),
                        "http://127.0.0.1:" + somebody.getLocalPort(),
                        directory.resolve("log"),
                        TemporaryEtcd.LONG_TIMEOUTS)) {
            assertThat(started.connection().maintenance().status().isLeader()).isTrue();
        }
    }
}
