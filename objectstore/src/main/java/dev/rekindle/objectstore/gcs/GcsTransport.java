package dev.rekindle.objectstore.gcs;

import com.google.api.client.http.HttpTransport;
import dev.rekindle.common.net.ProxyUrl;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.net.GuardedDnsResolver;
import dev.rekindle.objectstore.net.NameResolution;
import dev.rekindle.objectstore.net.ProxyFailure;
import dev.rekindle.objectstore.net.TrustedCas;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.auth.BasicCredentialsProvider;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.ssl.SSLContexts;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * Builds the HTTP transport without redirects, retries, cookies or decompression. A guarded resolver ensures that it
 * connects only to checked addresses.
 */
final class GcsTransport {
    private static final int CONNECTIONS = 64;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307);

    /** These loggers print headers, session URLs and tokens. An unreferenced logger would lose its level. */
    private static final List<Logger> WIRE = Stream.of(
                    "com.google.api.client.http.HttpTransport",
                    "com.google.auth.http.HttpCredentialsAdapter",
                    "org.apache.hc.client5.http",
                    "org.apache.hc.client5.http.headers",
                    "org.apache.hc.client5.http.wire")
            .map(Logger::getLogger)
            .toList();

    private GcsTransport() {}

    static HttpTransport create(GcsConnection connection, NameResolution names) throws ObjectStoreException {
        WIRE.forEach(logger -> logger.setLevel(Level.OFF));
        GcsDeadlines deadlines = connection.deadlines();
        var times = ConnectionConfig.custom()
                .setConnectTimeout(Timeout.of(deadlines.connect()))
                .setSocketTimeout(Timeout.of(deadlines.silence()))
                .setValidateAfterInactivity(TimeValue.ofSeconds(1))
                .build();
        Optional<TrustedCas> cas = connection.trustedCas();
        SSLContext tls = cas.isPresent() ? cas.get().context() : SSLContexts.createDefault();
        var connections = PoolingHttpClientConnectionManagerBuilder.create()
                .setTlsSocketStrategy(new DefaultClientTlsStrategy(tls))
                .setDnsResolver(new GuardedDnsResolver(names, connection.addresses()))
                .setDefaultConnectionConfig(times)
                .setMaxConnTotal(CONNECTIONS)
                .setMaxConnPerRoute(CONNECTIONS)
                .build();
        HttpClientBuilder client = HttpClientBuilder.create()
                .setConnectionManager(connections)
                .addResponseInterceptorFirst(GcsTransport::refuseRedirect)
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableContentCompression()
                .disableCookieManagement()
                .disableAuthCaching();
        connection.proxyUrl().ifPresent(proxy -> useProxy(client, proxy));
        client.addExecInterceptorFirst("proxy-advice", (request, scope, chain) -> {
            try {
                return chain.proceed(request, scope);
            } catch (IOException e) {
                throw withProxyAdvice(connection, e);
            }
        });
        return new ApacheTransport(client.build());
    }

    /** Rejects redirects, except 308, which Google uses for an incomplete upload. */
    private static void refuseRedirect(HttpResponse response, EntityDetails entity, HttpContext context)
            throws NonRetryableGcsException {
        if (REDIRECTS.contains(response.getCode())) {
            throw new NonRetryableGcsException(
                    Kind.DENIED,
                    "the store returned a redirect (" + response.getCode()
                            + "), which is not followed; check the endpoint");
        }
    }

    private static void useProxy(HttpClientBuilder client, ProxyUrl proxy) {
        HttpHost host = HttpHost.create(proxy.address());
        client.setProxy(host);
        if (proxy.login().isPresent()) {
            var login = new BasicCredentialsProvider();
            login.setCredentials(
                    new AuthScope(host),
                    new UsernamePasswordCredentials(
                            proxy.user().orElseThrow(),
                            proxy.password().orElseThrow().toCharArray()));
            client.setDefaultCredentialsProvider(login);
        }
    }

    /** Names the proxy, or a proxy variable that is not used, if no connection was made. */
    private static IOException withProxyAdvice(GcsConnection connection, IOException failure) {
        Optional<String> advice = connection.proxyUrl().isPresent()
                ? ProxyFailure.explain(connection.proxyUrl().get(), failure)
                : connection
                        .unusedProxy()
                        .filter(_ -> ProxyFailure.isNoConnection(failure))
                        .map(variable -> GcsErrors.reason(failure) + "; " + variable.storeAdvice());
        return advice.isPresent() ? new NoConnectionException(advice.get()) : failure;
    }

    /** A failure to connect, with a message for users. */
    static final class NoConnectionException extends ConnectException {
        private static final long serialVersionUID = 1L;

        NoConnectionException(String message) {
            super(message);
        }
    }
}
