package dev.rekindle.kubectl.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.common.tls.SystemCas;
import dev.rekindle.common.tls.Trust;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.proxy.ProxyServer;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Translates a kubeconfig and the user's settings into fabric8's configuration. */
final class ClientConfig {
    private static final int MAX_RETRIES = 3;
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

    private ClientConfig() {}

    static ClusterTransport transport(
            Kubeconfig kubeconfig,
            ConnectionSettings settings,
            Map<String, String> environment,
            BooleanSupplier interactive,
            boolean longLived)
            throws GeneralSecurityException, IOException {
        if (!NAMESPACE.matcher(kubeconfig.namespace()).matches()) {
            throw PluginException.usage(
                    "'" + kubeconfig.namespace() + "' is not a valid name for a namespace", "kubectl get namespaces");
        }
        Kubeconfig.Entry cluster = kubeconfig.cluster();
        String server = cluster.text("server")
                .orElseThrow(() ->
                        Kubeconfig.invalid("the cluster of context '" + kubeconfig.context() + "' has no server"));
        Config config = of(server, kubeconfig.namespace(), settings.requestTimeout());
        config.setHttp2Disable(config.isHttp2Disable() || longLived);
        Optional<String> ca = cluster.pem("certificate-authority");
        config.setTrustCerts(ca.isEmpty()
                && cluster.fields().path("insecure-skip-tls-verify").asBoolean());
        // Like kubectl, trust only the kubeconfig's CA if it has one.
        Trust trust = ca.isPresent() ? Trust.only(ca.get().getBytes(UTF_8)) : SystemCas.trust(environment);
        Supplier<Trust> proxyTrust = () -> trust.and(SystemCas.trust(environment));
        Optional<String> proxyUrl = cluster.text("proxy-url");
        Optional<ProxyServer> proxy = proxyUrl.isPresent()
                ? Optional.of(ProxyServer.parse(proxyUrl.get(), "proxy-url", proxyTrust))
                : ProxyServer.find(URI.create(config.getMasterUrl()), environment, proxyTrust);
        setImpersonation(config, kubeconfig.user(), settings);
        // Like kubectl, never send credentials without TLS.
        if (!config.getMasterUrl().startsWith("https://")) {
            return new ClusterTransport(config, trust.managers(), proxy, Optional.empty(), Optional.empty());
        }
        setCredentials(config, kubeconfig.user());
        boolean runsProgram = kubeconfig.user().fields().hasNonNull("exec")
                && config.getOauthTokenProvider() == null
                && config.getClientCertData() == null;
        return new ClusterTransport(
                config,
                trust.managers(),
                proxy,
                cluster.text("tls-server-name").map(Kubeconfig::urlHost),
                runsProgram
                        ? Optional.of(new ExecLogin(kubeconfig, environment, interactive.getAsBoolean()))
                        : Optional.empty());
    }

    /** Returns a configuration without credentials, proxy or CA. */
    static Config of(String server, String namespace, Duration requestTimeout) {
        Config config = Config.empty();
        config.setMasterUrl((server.contains("://") ? "" : "https://") + server.replaceFirst("/*$", "/"));
        config.setNamespace(namespace);
        config.setUserAgent("kubectl-rekindle");
        config.setRequestTimeout(Math.clamp(requestTimeout.toMillis(), 0, Integer.MAX_VALUE));
        config.setRequestRetryBackoffLimit(MAX_RETRIES);
        // `kubectl proxy` takes the upgrade to HTTP/2 without TLS for a stream of its own.
        config.setHttp2Disable(server.startsWith("http://"));
        return config;
    }

    private static void setImpersonation(Config config, Kubeconfig.Entry user, ConnectionSettings settings) {
        Optional<String> name =
                Optional.ofNullable(settings.asUser()).or(() -> user.text("as")).filter(text -> !text.isEmpty());
        List<String> groups = settings.asGroups().isEmpty()
                ? user.fields()
                        .path("as-groups")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList()
                : settings.asGroups();
        if (name.isEmpty() && !groups.isEmpty()) {
            throw PluginException.usage("--as-group needs a user", "add --as USER");
        }
        name.ifPresent(config::setImpersonateUsername);
        config.setImpersonateGroups(groups.toArray(String[]::new));
    }

    private static void setCredentials(Config config, Kubeconfig.Entry user) {
        user.pem("client-certificate").ifPresent(config::setClientCertData);
        user.pem("client-key").ifPresent(config::setClientKeyData);
        user.text("username").ifPresent(config::setUsername);
        user.text("password").ifPresent(config::setPassword);
        // The file is read for each request, because its token may be rotated during a long wait.
        Supplier<String> token = () -> user.content("tokenFile")
                .or(() -> user.text("token"))
                .orElseGet(
                        () -> user.fields().at("/auth-provider/config/id-token").asText());
        if (!token.get().isEmpty()) {
            config.setOauthTokenProvider(token::get);
        }
    }
}
