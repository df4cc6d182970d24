package dev.rekindle.etcd;

import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.objectstore.net.ForbiddenAddressException;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A channel to a single etcd endpoint, without load balancing. Connects on the first call.
 *
 * <p>Thread-safe. Calls block until a response, the deadline or an interrupt, and fail with {@link EtcdException}. With
 * a login, the first call authenticates, and an expired token is renewed once.
 */
public final class EtcdConnection implements AutoCloseable {

    private static final Duration KEEP_ALIVE = Duration.ofSeconds(30);
    private static final Duration CLOSING = Duration.ofSeconds(2);

    private final Endpoint endpoint;
    private final ManagedChannel channel;
    private final GrpcCalls calls;

    private EtcdConnection(Endpoint endpoint, ManagedChannel channel, GrpcCalls calls) {
        this.endpoint = endpoint;
        this.channel = channel;
        this.calls = calls;
    }

    /** Prepares a connection; fails only when the TLS files cannot be used. Nothing is sent yet. */
    public static EtcdConnection open(Endpoint endpoint, ConnectionOptions options) throws EtcdException {
        if (endpoint.socket().isPresent() && options.guard().addresses().isPresent()) {
            throw new EtcdException(EtcdException.Kind.UNREACHABLE, endpoint, "a Unix socket is not allowed here");
        }
        NettyChannelBuilder builder = to(endpoint)
                .directExecutor()
                .flowControlWindow(options.flowControlWindow())
                .maxInboundMessageSize(options.guard().maxMessageBytes())
                .keepAliveTime(KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS)
                .disableServiceConfigLookUp()
                .withOption(
                        ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.toIntExact(options.connectTimeout().toMillis()));
        Optional<String> serverName = options.tls()
                .serverName()
                .or(() -> Optional.ofNullable(options.guard().serverNames().get(endpoint)));
        switch (endpoint.scheme()) {
            case HTTP -> builder.usePlaintext();
            case HTTPS ->
                builder.sslContext(Tls.context(endpoint, serverName.orElse(endpoint.tlsName()), options.tls()));
        }
        serverName.ifPresent(builder::overrideAuthority);
        options.guard().addresses().ifPresent(policy -> GuardedChannel.use(builder, policy));
        ManagedChannel channel = builder.build();
        return new EtcdConnection(endpoint, channel, new GrpcCalls(endpoint, channel, options));
    }

    /** Resolves a name that gRPC would refuse, and leaves all others to gRPC. */
    private static NettyChannelBuilder to(Endpoint endpoint) throws EtcdException {
        String certified = endpoint.tlsName();
        if (endpoint.socket().isPresent()) {
            return NettyChannelBuilder.forAddress(
                            UnixDomainSocketAddress.of(endpoint.socket().get()))
                    .eventLoopGroup(NioThreads.GROUP)
                    .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                    .overrideAuthority(certified);
        }
        if (!endpoint.isInvalidUriHost()) {
            boolean asWritten = certified.equals(endpoint.host()) || resolves(endpoint.host());
            NettyChannelBuilder builder =
                    NettyChannelBuilder.forAddress(asWritten ? endpoint.host() : certified, endpoint.port());
            return certified.equals(endpoint.host()) ? builder : builder.overrideAuthority(certified);
        }
        try {
            byte[] address = InetAddress.getByName(endpoint.host()).getAddress();
            return NettyChannelBuilder.forAddress(
                            new InetSocketAddress(InetAddress.getByAddress(address), endpoint.port()))
                    .overrideAuthority(certified);
        } catch (UnknownHostException e) {
            throw EtcdErrors.explain(endpoint, "connect", e);
        }
    }

    /** DNS resolves a name with a trailing dot, but {@code /etc/hosts} does not. */
    private static boolean resolves(String host) {
        try {
            return InetAddress.getByName(host) != null;
        } catch (UnknownHostException _) {
            return false;
        }
    }

    /** Returns the endpoint. */
    public Endpoint endpoint() {
        return endpoint;
    }

    /** Returns the KV API. */
    public EtcdKv kv() {
        return new EtcdKv(calls);
    }

    /** Returns the lease API. */
    public EtcdLeases leases() {
        return new EtcdLeases(calls);
    }

    /** Returns the API for members, status, hashes and alarms. */
    public EtcdMaintenance maintenance() {
        return new EtcdMaintenance(calls);
    }

    /**
     * Starts a snapshot stream, which the caller closes. Closing early cancels the call and ends the member's read
     * transaction.
     */
    public SnapshotStream snapshot(StreamLimits limits) throws EtcdException {
        return SnapshotStream.open(calls, limits);
    }

    /**
     * Watches all keys from a revision on. The caller closes the result.
     *
     * @param fragments makes etcd split responses at its {@code --max-request-bytes}. That takes it a time that grows
     *     with the square of the events in a fragment, so ask for it only after an oversized response.
     */
    public EtcdWatch watch(long revision, int maxMessageBytes, boolean fragments, EtcdWatch.Listener listener)
            throws EtcdException {
        return new EtcdWatch(calls, revision, maxMessageBytes, fragments, listener);
    }

    /** Closes the channel. Running calls fail. */
    @Override
    public void close() {
        calls.close();
        channel.shutdownNow();
        try {
            channel.awaitTermination(CLOSING.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** gRPC's shared event loop works only with its own channel type. This one starts when it is first needed. */
    private static final class NioThreads {
        static final EventLoopGroup GROUP = new MultiThreadIoEventLoopGroup(
                new DefaultThreadFactory("etcd-client", true), NioIoHandler.newFactory());

        private NioThreads() {}
    }

    /** A socket that checks its address when it connects. An earlier check would be open to DNS rebinding. */
    static final class GuardedChannel extends NioSocketChannel {

        private final AddressPolicy policy;

        private GuardedChannel(AddressPolicy policy) {
            this.policy = policy;
        }

        static void use(NettyChannelBuilder builder, AddressPolicy policy) {
            builder.eventLoopGroup(NioThreads.GROUP).channelFactory(() -> new GuardedChannel(policy));
        }

        @Override
        protected boolean doConnect(SocketAddress remote, SocketAddress local) throws Exception {
            InetAddress address = ((InetSocketAddress) remote).getAddress();
            Optional<String> refusal = policy.refusal(address);
            if (refusal.isPresent()) {
                throw new ForbiddenAddressException(address.getHostAddress() + " is " + refusal.get());
            }
            return super.doConnect(remote, local);
        }
    }
}
