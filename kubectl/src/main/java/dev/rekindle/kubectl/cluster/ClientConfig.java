package dev.rekindle.kubectl.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.kubectl.failure.PluginException;
import io.fabric8.kubernetes.client.Config;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates a kubeconfig and the user's settings into fabric8's configuration. */
final class ClientConfig {
    private static final int MAX_RETRIES = 3;
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127[.\\d]+|\\[::1]");

    private ClientConfig() {}

    static Config of(
            Kubeconfig kubeconfig, ConnectionSettings settings, Map<String, String> environment, boolean interactive)
            throws CertificateException {
        if (!NAMESPACE.matcher(kubeconfig.namespace()).matches()) {
            throw PluginException.usage(
                    "'" + kubeconfig.namespace() + "' is not a valid name for a namespace", "kubectl get namespaces");
        }
        Kubeconfig.Entry cluster = kubeconfig.cluster();
        String server = cluster.text("server")
                .orElseThrow(() ->
                        Kubeconfig.invalid("the cluster of context '" + kubeconfig.context() + "' has no server"));
        Config config = of(server, kubeconfig.namespace(), settings.requestTimeout());
        config.setTrustCerts(cluster.fields().path("insecure-skip-tls-verify").asBoolean());
        cluster.pem("certificate-authority").ifPresent(config::setCaCertData);
        setProxy(config, cluster, environment);
        setImpersonation(config, kubeconfig.user(), settings);
        // Like kubectl, never send credentials without TLS.
        if (config.getMasterUrl().startsWith("https://")) {
            setCredentials(config, kubeconfig.user(), new ExecLogin(kubeconfig, environment, interactive));
        }
        return config;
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

    private static void setProxy(Config config, Kubeconfig.Entry cluster, Map<String, String> environment) {
        URI server = URI.create(config.getMasterUrl());
        Optional<String> proxy = cluster.text("proxy-url");
        String exceptions = variable(environment, "no_proxy").orElse("");
        if (proxy.isEmpty()
                && !exceptions.equals("*")
                && !LOOPBACK.matcher(String.valueOf(server.getHost())).matches()) {
            proxy = variable(environment, server.getScheme() + "_proxy");
            config.setNoProxy(Stream.of(exceptions.replace("*", "").split("[,\\s]+"))
                    .filter(host -> host.matches("[-\\w./]+"))
                    .toArray(String[]::new));
        }
        proxy.map(url -> url.contains("://") ? url : "http://" + url).ifPresent(url -> {
            config.setHttpProxy(url);
            config.setHttpsProxy(url);
        });
    }

    private static Optional<String> variable(Map<String, String> environment, String name) {
        return Stream.of(name.toUpperCase(Locale.ROOT), name)
                .map(key -> environment.getOrDefault(key, ""))
                .filter(value -> !value.isEmpty())
                .findFirst();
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

    private static void setCredentials(Config config, Kubeconfig.Entry user, ExecLogin login)
            throws CertificateException {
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
        } else if (user.fields().hasNonNull("exec") && config.getClientCertData() == null) {
            JsonNode credentials = login.credentials();
            config.setClientCertData(credentials.path("clientCertificateData").textValue());
            config.setClientKeyData(credentials.path("clientKeyData").textValue());
            if (credentials.hasNonNull("token")) {
                config.setOauthTokenProvider(
                        () -> login.credentials().path("token").asText());
            }
        }
        if (config.getClientCertData() != null) {
            // fabric8 takes every PKCS #8 key for RSA.
            config.setClientKeyAlgo(CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(config.getClientCertData().getBytes(UTF_8)))
                    .getPublicKey()
                    .getAlgorithm());
        }
    }
}
