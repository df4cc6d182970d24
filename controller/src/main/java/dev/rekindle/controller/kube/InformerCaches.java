package dev.rekindle.controller.kube;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The informer caches of Rekindle's resources. Metrics and Events read them instead of the API server. */
public record InformerCaches(
        InformerCache<EtcdBackupSchedule> schedules,
        InformerCache<EtcdBackup> backups,
        InformerCache<EtcdRestore> restores,
        InformerCache<EtcdBackupDestination> destinations,
        InformerCache<EtcdBackupPolicy> policies) {

    /** Creates caches that stay empty until controllers are configured with them. */
    public static InformerCaches create() {
        return new InformerCaches(
                new InformerCache<>(),
                new InformerCache<>(),
                new InformerCache<>(),
                new InformerCache<>(),
                new InformerCache<>());
    }

    /** Shares a controller's informer cache with other readers, and notifies listeners of updates. Thread-safe. */
    public static final class InformerCache<R extends HasMetadata> {
        private static final Logger LOG = LoggerFactory.getLogger(InformerCache.class);

        private final TrimmingItemStore<R> store = new TrimmingItemStore<>();
        private final List<BiConsumer<R, R>> listeners = new CopyOnWriteArrayList<>();

        /** Makes this the cache of one controller. */
        public void configure(ControllerConfigurationOverrider<R> controller) {
            configure(controller, (_, _) -> true);
        }

        /** Makes this the cache of one controller, which reconciles only the updates (new, old) that pass the filter. */
        public void configure(ControllerConfigurationOverrider<R> controller, BiPredicate<R, R> filter) {
            store.configure(controller);
            // The framework has a single update filter, and only there does it pass the old object.
            controller.withOnUpdateFilter((now, before) -> {
                notifyListeners(before, now);
                return filter.test(now, before);
            });
        }

        /** Returns the store, keyed by {@code namespace/name}. */
        public ItemStore<R> store() {
            return store;
        }

        /** Notifies the listeners. A failing listener must not hide the update from the controller. */
        public void notifyListeners(R before, R now) {
            for (BiConsumer<R, R> listener : listeners) {
                try {
                    listener.accept(before, now);
                } catch (RuntimeException e) {
                    LOG.error(
                            "a listener failed on an update of {}",
                            now.getMetadata().getName(),
                            e);
                }
            }
        }

        /** Adds a listener for updates (old, new), which arrive in order. It must not block the informer. */
        public void addListener(BiConsumer<R, R> listener) {
            listeners.add(listener);
        }

        /** Returns the cached resources, which must not be modified. */
        public List<R> all() {
            return store.values().toList();
        }
    }
}
