package dev.rekindle.kubectl.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rekindle.common.tls.Trust;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.security.GeneralSecurityException;
import javax.net.ssl.TrustManager;

/** Trusts only the CA of the kubeconfig if it has one, as kubectl does. fabric8 would also trust every public CA. */
final class KubeconfigTrust extends JdkHttpClientFactory {
    @Override
    public HttpClient.Builder newBuilder(Config config) {
        var builder = (StandardHttpClientBuilder<?, ?, ?>) super.newBuilder(config);
        return config.getCaCertData() == null
                ? builder
                : builder.sslContext(builder.getKeyManagers(), trusting(config.getCaCertData()));
    }

    private static TrustManager[] trusting(String pem) {
        try {
            return Trust.only(pem.getBytes(UTF_8)).managers();
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("invalid CA", e);
        }
    }
}
