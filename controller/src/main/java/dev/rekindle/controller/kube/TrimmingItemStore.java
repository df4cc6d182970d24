package dev.rekindle.controller.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An informer store that drops {@code metadata.managedFields}, which is unused and takes 12 of an EtcdBackup's 17 KB.
 * Never write a cached object back; read it from the API server first.
 */
public final class TrimmingItemStore<R extends HasMetadata> extends BasicItemStore<R> {
    /** The page size of the initial list. An unpaged response takes more memory than the cache itself. */
    private static final long PAGE_SIZE = 200;

    /** Kubernetes lets one resource have more than a megabyte of labels and annotations. */
    private static final int MAX_METADATA_CHARS = 4096;

    /** The memory that a map entry takes in addition to its text. */
    private static final int ENTRY_OVERHEAD = 100;

    /** Creates a store keyed by {@code namespace/name}. */
    public TrimmingItemStore() {
        super(Cache::metaNamespaceKeyFunc);
    }

    /** Makes this the store of one controller. */
    public void configure(ControllerConfigurationOverrider<R> controller) {
        controller.withItemStore(this).withInformerListLimit(PAGE_SIZE);
    }

    @Override
    public R put(String key, R resource) {
        ObjectMeta metadata = resource.getMetadata();
        metadata.setManagedFields(List.of());
        metadata.setLabels(trim(metadata.getLabels()));
        metadata.setAnnotations(trim(metadata.getAnnotations()));
        return super.put(key, resource);
    }

    /** Keeps what fits, and Rekindle's own entries first. */
    private static Map<String, String> trim(@Nullable Map<String, String> entries) {
        var kept = new LinkedHashMap<String, String>();
        int left = MAX_METADATA_CHARS;
        for (var entry : Stream.ofNullable(entries)
                .flatMap(all -> all.entrySet().stream())
                .sorted(Comparator.comparing(one -> !one.getKey().startsWith("rekindle.dev/")))
                .toList()) {
            int size = entry.getKey().length() + entry.getValue().length() + ENTRY_OVERHEAD;
            if (size <= left) {
                kept.put(entry.getKey(), entry.getValue());
                left -= size;
            }
        }
        return kept;
    }
}
