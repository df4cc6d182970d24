package dev.rekindle.kubectl.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The user's choice of cluster and identity. An absent value comes from the kubeconfig.
 *
 * @param requestTimeout zero for no limit
 */
public record ConnectionSettings(
        @Nullable Path kubeconfig,
        @Nullable String context,
        @Nullable String namespace,
        @Nullable String asUser,
        List<String> asGroups,
        Duration requestTimeout) {}
