package dev.rekindle.localize.source;

import dev.rekindle.common.net.ProxyUrl;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** Sends one GET with {@link HttpURLConnection}. Reads have no timeout: {@link HttpObject} cancels a stalled request. */
final class BlockingGet {
    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    private static final int MIN_STATUS = 100;
    private static final int READ_BYTES = 128 << 10;
    private static final int MAX_ERROR_BYTES = 4 << 10;
    private static final Pattern ERROR_CODE = Pattern.compile("<Code>([A-Za-z]{1,64})</Code>");

    /** A response whose body has been handled. */
    record Response(int status, ResponseHeaders headers, Optional<String> errorCode) {}

    private final HttpURLConnection connection;

    /** Prepares the request. Requests with the same {@code tls} reuse each other's idle connections. */
    BlockingGet(URI url, Map<String, String> headers, Optional<ProxyUrl> proxy, SSLSocketFactory tls)
            throws IOException {
        Proxy route = proxy.isPresent() ? route(url, proxy.get()) : jvmProxy(url);
        connection = (HttpURLConnection) URI.create(url.toASCIIString()).toURL().openConnection(route);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        headers.forEach(connection::setRequestProperty);
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls);
        } else {
            proxy.flatMap(ProxyUrl::authorization)
                    .ifPresent(login -> connection.setRequestProperty("Proxy-Authorization", login));
        }
    }

    /** For a {@link LoginTunnel} the connection asks for a direct socket, which then connects to the proxy. */
    private static Proxy route(URI url, ProxyUrl proxy) {
        return LoginTunnel.isNeeded(url, proxy)
                ? Proxy.NO_PROXY
                : new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host(), proxy.port()));
    }

    /** Selects the JVM's HTTP proxy, if any. A connection that is given its proxy tries no other route. */
    private static Proxy jvmProxy(URI url) {
        List<Proxy> proxies = ProxySelector.getDefault().select(url);
        return !proxies.isEmpty() && proxies.getFirst().type() == Proxy.Type.HTTP ? proxies.getFirst() : Proxy.NO_PROXY;
    }

    /** Sends the request, and passes the body to the sink if the check wants it. */
    Response send(ResponseCheck check, ByteSink sink)
            throws IOException, TransientDownloadException, InterruptedException {
        boolean reusable = false;
        try {
            // Without this call, getResponseCode() repeats a failed attempt to connect.
            connection.connect();
            int status = connection.getResponseCode();
            if (status < MIN_STATUS) {
                throw new ProtocolException("the response is not HTTP");
            }
            ResponseHeaders headers = ResponseHeaders.of(connection);
            Optional<String> code = Optional.empty();
            switch (check.body(status, headers)) {
                case WANTED -> {
                    receive(headers, sink);
                    reusable = true;
                }
                case UNWANTED -> {
                    // HttpURLConnection accepts truncated headers, which would look like those of a changed object.
                    if (connection.getInputStream().read() < 0) {
                        requireComplete(headers, 0);
                    }
                }
                case ERROR -> code = errorCode(status);
            }
            return new Response(status, headers, code);
        } finally {
            if (!reusable) {
                connection.disconnect();
            }
        }
    }

    private void receive(ResponseHeaders headers, ByteSink sink)
            throws IOException, TransientDownloadException, InterruptedException {
        InputStream body = connection.getInputStream();
        byte[] bytes = new byte[READ_BYTES];
        ByteBuffer view = ByteBuffer.wrap(bytes);
        long received = 0;
        for (int count = body.read(bytes); count >= 0; count = body.read(bytes)) {
            sink.accept(view.clear().limit(count));
            received += count;
        }
        requireComplete(headers, received);
        body.close();
    }

    /** Rejects a body that is shorter than announced, or that is empty although no header delimits it. */
    private static void requireComplete(ResponseHeaders headers, long received) throws TransientDownloadException {
        boolean chunked = headers.firstValue("Transfer-Encoding").orElse("").equalsIgnoreCase("chunked");
        if (received < headers.contentLength().orElse(chunked ? 0 : 1)) {
            throw new TransientDownloadException("the response ended early");
        }
    }

    /** Extracts a code such as {@code ExpiredToken}. Nothing else is reported, because some stores quote the request. */
    private Optional<String> errorCode(int status) {
        try {
            InputStream body = status < HttpURLConnection.HTTP_BAD_REQUEST
                    ? connection.getInputStream()
                    : connection.getErrorStream();
            if (body == null) {
                return Optional.empty();
            }
            Matcher code = ERROR_CODE.matcher(new String(body.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8));
            return code.find() ? Optional.of(code.group(1)) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty(); // status and headers have arrived, which is enough
        }
    }
}
