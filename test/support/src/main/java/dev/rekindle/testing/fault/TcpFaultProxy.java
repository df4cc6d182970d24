package dev.rekindle.testing.fault;

import dev.rekindle.testing.fault.TcpFault.Direction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A protocol-agnostic TCP proxy on loopback that injects a fault at an exact byte, also under TLS.
 *
 * <pre>{@code
 * try (TcpFaultProxy proxy = TcpFaultProxy.before(port)) {
 *     proxy.arm(TcpFault.reset(Direction.TO_CLIENT, 1_000_000));
 *     ...
 *     assertThat(proxy.struck()).isEqualTo(1);
 * }
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class TcpFaultProxy implements AutoCloseable {
    private static final int BACKLOG = 128;
    private static final TcpFault NONE = TcpFault.close(Direction.TO_CLIENT, Long.MAX_VALUE);

    private final ServerSocket listener;
    private final int target;
    private final AtomicReference<TcpTrigger> trigger = new AtomicReference<>(new TcpTrigger(NONE));
    private final TcpTraffic toServer = new TcpTraffic();
    private final TcpTraffic toClient = new TcpTraffic();
    private final AtomicLong connections = new AtomicLong();
    private final List<TcpLink> links = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    private TcpFaultProxy(ServerSocket listener, int target) {
        this.listener = listener;
        this.target = target;
    }

    /** Starts a proxy for a loopback port. It injects nothing until it is armed. */
    public static TcpFaultProxy inFrontOf(int target) {
        return inFrontOf(target, InetAddress.getLoopbackAddress());
    }

    /** Starts a proxy that listens on another IPv4 address of this machine, such as one that pods reach. */
    public static TcpFaultProxy inFrontOf(int target, InetAddress address) {
        try {
            var proxy = new TcpFaultProxy(new ServerSocket(0, BACKLOG, address), target);
            Thread.ofVirtual().name("tcp-fault-proxy").start(proxy::accept);
            return proxy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    public String url() {
        return "http://" + listener.getInetAddress().getHostAddress() + ":" + port();
    }

    /** Replaces the fault and restarts the byte count. */
    public TcpFaultProxy arm(TcpFault fault) {
        trigger.set(new TcpTrigger(fault));
        return this;
    }

    /** Removes the fault. Frozen connections stay frozen. */
    public void disarm() {
        arm(NONE);
    }

    /** Freezes existing connections without closing them, as in a power loss. New ones work. */
    public void freezeAll() {
        links.forEach(TcpLink::freeze);
    }

    /** Resets existing connections. New ones work. */
    public void resetAll() {
        links.forEach(TcpLink::reset);
    }

    /** Limits each connection's bytes per second in one direction; 0 means no limit. */
    public TcpFaultProxy throttle(Direction direction, long limit) {
        lane(direction).throttle(limit);
        return this;
    }

    /** Counts how often the current fault was injected. Zero means that the test exercised nothing. */
    public long injectedFaults() {
        return trigger.get().struck();
    }

    /** Returns how many bytes got through in one direction, over all connections. */
    public long passed(Direction direction) {
        return lane(direction).passed();
    }

    /** Returns how many connections clients have made. */
    public long connections() {
        return connections.get();
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        links.forEach(TcpLink::close);
    }

    /** Such as {@code TCP faults on 127.0.0.1:40123 before port 20815}. */
    @Override
    public String toString() {
        return "TCP faults on 127.0.0.1:" + port() + " before port " + target;
    }

    TcpTrigger trigger() {
        return trigger.get();
    }

    TcpTraffic lane(Direction direction) {
        return switch (direction) {
            case TO_SERVER -> toServer;
            case TO_CLIENT -> toClient;
        };
    }

    CountDownLatch closed() {
        return closed;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                if (listener.isClosed()) { // one more may come through while it closes
                    client.close();
                    return;
                }
                connections.incrementAndGet();
                links.removeIf(TcpLink::isOver);
                link(client);
            }
        } catch (SocketException e) {
            closed.countDown(); // the listener was closed
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Connects a client to the target. If the target is down, the proxy appears down too. */
    private void link(Socket client) throws IOException {
        try {
            var link = new TcpLink(this, client, new Socket(InetAddress.getLoopbackAddress(), target));
            links.add(link);
            link.start();
        } catch (IOException e) {
            client.setSoLinger(true, 0);
            client.close();
        }
    }
}
