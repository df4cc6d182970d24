package dev.rekindle.controller.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.kube.InformerCaches.TrimmingItemStore;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrimmingItemStoreTest {
    @Test
    void dropsLargeMetadataAndKeepsItsOwn() {
        var metadata = new ObjectMetaBuilder()
                .addToAnnotations("large", "x".repeat(200_000))
                .addToAnnotations("rekindle.dev/verify", "1");
        IntStream.range(0, 10_000).forEach(i -> metadata.addToLabels("label-" + i, "value"));
        var backup = new EtcdBackup();
        backup.setMetadata(
                metadata.addToLabels("rekindle.dev/schedule", "hourly").build());
        var store = new TrimmingItemStore<EtcdBackup>();

        store.put("a/b", backup);

        assertThat(store.get("a/b").getMetadata().getAnnotations()).containsOnlyKeys("rekindle.dev/verify");
        assertThat(store.get("a/b").getMetadata().getLabels())
                .containsKey("rekindle.dev/schedule")
                .hasSizeLessThan(50);
    }
}
