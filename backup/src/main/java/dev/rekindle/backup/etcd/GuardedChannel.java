package dev.rekindle.backup.etcd;

import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.objectstore.net.ForbiddenAddressException;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;

/** A socket that checks its address when it connects. An earlier check would be open to DNS rebinding. */
final class GuardedChannel extends NioSocketChannel {
    /** gRPC's shared event loop works only with its own channel type. */
    private static final EventLoopGroup THREADS =
            new MultiThreadIoEventLoopGroup(new DefaultThreadFactory("etcd-client", true), NioIoHandler.newFactory());

    private final AddressPolicy policy;

    private GuardedChannel(AddressPolicy policy) {
        this.policy = policy;
    }

    static void use(NettyChannelBuilder builder, AddressPolicy policy) {
        builder.eventLoopGroup(THREADS).channelFactory(() -> new GuardedChannel(policy));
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
