package dev.rekindle.localize.source;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code HttpsURLConnection} layer TLS over a socket that reads ahead. The JDK's own TLS socket makes at least two
 * system calls for each record of 16 KiB.
 */
final class BufferedTlsSocketFactory extends SSLSocketFactory {
    /** The JDK reads at most this much from a socket in one call. */
    private static final int BUFFER_BYTES = 128 << 10;

    private final Optional<SourceTrustStore> trustStore;
    private final Optional<LoginTunnel> tunnel;

    BufferedTlsSocketFactory(Optional<SourceTrustStore> trustStore) {
        this(trustStore, Optional.empty());
    }

    /** With a tunnel, every socket connects through it, whatever address it is given. */
    BufferedTlsSocketFactory(Optional<SourceTrustStore> trustStore, Optional<LoginTunnel> tunnel) {
        this.trustStore = trustStore;
        this.tunnel = tunnel;
    }

    /** Loads the JDK's trust store only if it is used. */
    private SSLSocketFactory tls() {
        return trustStore.isPresent()
                ? trustStore.get().context().getSocketFactory()
                : (SSLSocketFactory) SSLSocketFactory.getDefault();
    }

    /** Creates a plain socket, which the connection connects and then passes to the next method. */
    @Override
    public Socket createSocket() {
        return new BufferedSocket(tunnel);
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        return tls().createSocket(plain, host, port, autoClose);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        throw notLayered();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        throw notLayered();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        throw notLayered();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        throw notLayered();
    }

    /** Refuses the connection's fallback after a failure to layer, which would bypass the proxy. */
    private static SocketException notLayered() {
        return new SocketException("TLS needs a connected socket");
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return tls().getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return tls().getSupportedCipherSuites();
    }

    private static final class BufferedSocket extends Socket {
        private final Optional<LoginTunnel> tunnel;
        private @Nullable InputStream input;

        BufferedSocket(Optional<LoginTunnel> tunnel) {
            super(Proxy.NO_PROXY);
            this.tunnel = tunnel;
        }

        @Override
        public void connect(SocketAddress address, int timeout) throws IOException {
            if (tunnel.isEmpty()) {
                super.connect(address, timeout);
                return;
            }
            try {
                super.connect(tunnel.get().proxyAddress(), timeout);
                tunnel.get().open(this);
            } catch (IOException e) {
                close();
                throw e;
            }
        }

        @Override
        public synchronized InputStream getInputStream() throws IOException {
            if (input == null) {
                input = new BufferedInputStream(super.getInputStream(), BUFFER_BYTES);
            }
            return input;
        }
    }
}
