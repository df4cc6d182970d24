package dev.rekindle.e2e.restore;

import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdApiException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/** Writes to one member continuously and records the longest gap between writes. */
final class ConstantWriter implements AutoCloseable {
    private static final int CLIENT_PORT = 2379;

    private final KubernetesClient client;
    private final String namespace;
    private final String pod;
    private final Consumer<EtcdApi> login;
    private final Thread thread;
    private volatile boolean ended;
    private volatile long lastWrite = System.nanoTime();
    private volatile long longest;

    private ConstantWriter(KubernetesClient client, String namespace, String pod, Consumer<EtcdApi> login) {
        this.client = client;
        this.namespace = namespace;
        this.pod = pod;
        this.login = login;
        this.thread = Thread.ofPlatform().name("writer-to-" + pod).unstarted(this::write);
    }

    /**
     * Starts writing.
     *
     * @param login runs first on each new connection
     */
    static ConstantWriter start(KubernetesClient client, String namespace, String pod, Consumer<EtcdApi> login) {
        var writer = new ConstantWriter(client, namespace, pod, login);
        writer.thread.start();
        return writer;
    }

    private void write() {
        while (!ended) {
            try (LocalPortForward forward =
                            client.pods().inNamespace(namespace).withName(pod).portForward(CLIENT_PORT);
                    EtcdApi etcd = EtcdApi.of("http://127.0.0.1:" + forward.getLocalPort())) {
                login.accept(etcd);
                while (!ended) {
                    etcd.put("still-served", String.valueOf(System.nanoTime()));
                    long now = System.nanoTime();
                    longest = Math.max(longest, now - lastWrite);
                    lastWrite = now;
                }
            } catch (EtcdApiException | KubernetesClientException | IOException broken) {
                // It is counted as an outage until the next write.
            }
        }
    }

    /** Returns the longest gap between writes, including the current one. */
    Duration longestOutage() {
        return Duration.ofNanos(Math.max(longest, System.nanoTime() - lastWrite));
    }

    @Override
    public void close() {
        ended = true;
        try {
            thread.join();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
