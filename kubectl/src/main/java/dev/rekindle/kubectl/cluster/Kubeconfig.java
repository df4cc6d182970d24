package dev.rekindle.kubectl.cluster;

import dev.rekindle.kubectl.failure.PluginException;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

final class Kubeconfig {
    private Kubeconfig() {}

    static Config load(ConnectionSettings settings, Map<String, String> environment) {
        Config config = Config.empty();
        KubeConfigUtils.merge(
                config,
                settings.context(),
                KubeConfigUtils.parseConfig(Objects.requireNonNullElse(
                                settings.kubeconfig(), Path.of(environment.getOrDefault("KUBECONFIG", "")))
                        .toFile()));
        if (config.getCurrentContext() == null) {
            throw PluginException.usage("no context is selected", "kubectl config get-contexts");
        }
        config.setNamespace(Objects.requireNonNullElse(
                settings.namespace(), Objects.requireNonNullElse(config.getNamespace(), "default")));
        return config;
    }
}
