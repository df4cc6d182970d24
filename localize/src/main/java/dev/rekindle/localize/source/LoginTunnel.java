package dev.rekindle.localize.source;

import dev.rekindle.common.net.ProxyUrl;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A tunnel to an {@code https} store through a proxy that needs a login. {@code HttpsURLConnection} sends a Basic login
 * with {@code CONNECT} only if a property of the whole JVM was set before its first use.
 */
final class LoginTunnel {
    private static final int HTTPS_PORT = 443;
    private static final int MAX_HEAD_BYTES = 16 << 10;
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.\\d (\\d{3})");

    private final ProxyUrl proxy;
    private final String request;

    private LoginTunnel(ProxyUrl proxy, URI store) {
        String target = store.getHost() + ":" + (store.getPort() < 0 ? HTTPS_PORT : store.getPort());
        this.proxy = proxy;
        this.request = "CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\nProxy-Authorization: "
                + proxy.authorization().orElseThrow() + "\r\n\r\n";
    }

    /** Returns empty if the source needs no such tunnel. */
    static Optional<LoginTunnel> of(HttpSource source) {
        return source.proxy()
                .filter(proxy -> isNeeded(source.url(), proxy))
                .map(proxy -> new LoginTunnel(proxy, source.url()));
    }

    static boolean isNeeded(URI store, ProxyUrl proxy) {
        return proxy.login().isPresent() && store.getScheme().equalsIgnoreCase("https");
    }

    InetSocketAddress proxyAddress() {
        return new InetSocketAddress(proxy.host(), proxy.port());
    }

    /** Opens the tunnel on a socket that is connected to the proxy. */
    void open(Socket socket) throws IOException {
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        Matcher status = STATUS.matcher(head(socket.getInputStream()));
        if (!status.lookingAt()) {
            throw new ProtocolException("the proxy's response is not HTTP");
        }
        if (!status.group(1).startsWith("2")) {
            // These are the JDK's words, in which HttpObject finds the status.
            throw new IOException("Proxy returns \"" + status.group() + "\"");
        }
    }

    private static String head(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0 || head.length() == MAX_HEAD_BYTES) {
                throw new EOFException("the proxy's response is incomplete");
            }
            head.append((char) next);
        }
        return head.toString();
    }
}
