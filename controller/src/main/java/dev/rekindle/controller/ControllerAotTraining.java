package dev.rekindle.controller;

import dev.rekindle.controller.kube.ApiClients;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.util.Map;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The training run for the AOT cache (JEP 483), which speeds up later starts. The image build runs it once. No API
 * server, store or etcd is reachable, but the failing calls load most of the same classes.
 */
public final class ControllerAotTraining {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerAotTraining.class);
    private static final Map<String, String> DUMMY_CREDENTIALS =
            Map.of("AWS_ACCESS_KEY_ID", "nobody", "AWS_SECRET_ACCESS_KEY", "nothing");

    private ControllerAotTraining() {}

    /** Takes one unreachable URL, such as {@code http://127.0.0.1:9}. */
    public static void main(String[] arguments) {
        String unreachableUrl = arguments[0];
        exercise("a controller", () -> {
            var config = new ConfigBuilder().withMasterUrl(unreachableUrl).build();
            Controller.start(ApiClients.of(config), Settings.from(Map.of("REKINDLE_PROBE_PORT", "0")))
                    .close();
            return unreachableUrl;
        });
        exercise("a store", () -> {
            try (ObjectStore store =
                    StoreUrl.parse("s3://nobody/?endpoint=" + unreachableUrl).openDirectory(DUMMY_CREDENTIALS)) {
                return store.list(ObjectPrefix.ROOT);
            }
        });
        exercise("an etcd", () -> {
            try (EtcdConnection etcd =
                    EtcdConnection.open(Endpoint.ofUrl(unreachableUrl).orElseThrow(), ConnectionOptions.DEFAULTS)) {
                return etcd.maintenance().members();
            }
        });
        // The failed starts leave threads running.
        System.exit(0);
    }

    private static void exercise(String what, Callable<?> attempt) {
        try {
            LOG.info("{} answered: {}", what, attempt.call());
        } catch (Exception e) {
            LOG.info("{} is unreachable, as expected: {}", what, e.getClass());
        }
    }
}
