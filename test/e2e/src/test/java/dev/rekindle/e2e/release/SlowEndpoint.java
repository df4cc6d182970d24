package dev.rekindle.e2e.release;

import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.testing.fault.TcpFault.Direction;
import dev.rekindle.testing.fault.TcpFaultProxy;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;

/** A URL at which pods reach {@code etcd-0} through this process, so that a test decides how long a backup runs. */
final class SlowEndpoint implements AutoCloseable {
    private static final int CLIENT_PORT = 2379;
    private static final int BYTES_PER_SECOND = 32 << 10;
    private static final int SLOW_SECONDS = 120;

    private final LocalPortForward forward;
    private final TcpFaultProxy proxy;

    /** Fills the etcd so that a slow snapshot takes {@value #SLOW_SECONDS} seconds. */
    SlowEndpoint(EtcdPods etcd) throws IOException {
        etcd.member(0).call(api -> {
            for (int i = 0; i < SLOW_SECONDS; i++) {
                api.put("ballast-" + i, "x".repeat(BYTES_PER_SECOND));
            }
            return api.revision();
        });
        var pod = etcd.client()
                .pods()
                .inNamespace(etcd.namespace())
                .withName(etcd.member(0).pod());
        forward = pod.portForward(CLIENT_PORT, InetAddress.getLoopbackAddress(), 0);
        // Connecting a UDP socket sends nothing. It selects this machine's address on the route to the node.
        try (var route = new DatagramSocket()) {
            route.connect(InetAddress.getAllByName(pod.require().getStatus().getHostIP())[0], CLIENT_PORT);
            proxy = TcpFaultProxy.inFrontOf(forward.getLocalPort(), route.getLocalAddress());
        }
    }

    String url() {
        return proxy.url();
    }

    void slowDown() {
        proxy.throttle(Direction.TO_CLIENT, BYTES_PER_SECOND);
    }

    void speedUp() {
        proxy.throttle(Direction.TO_CLIENT, 0);
    }

    @Override
    public void close() throws IOException {
        proxy.close();
        forward.close();
    }
}
