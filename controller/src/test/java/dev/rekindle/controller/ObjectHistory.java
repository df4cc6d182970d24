package dev.rekindle.controller;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Records every version of the objects of one kind in a namespace. */
final class ObjectHistory<T extends HasMetadata> implements Watcher<T>, AutoCloseable {
    private final List<T> seen = new CopyOnWriteArrayList<>();
    private final Watch watch;

    private ObjectHistory(Installation installation, Class<T> type) {
        this.watch = installation
                .admin()
                .resources(type)
                .inNamespace(installation.namespace())
                .watch(this);
    }

    /** Starts to watch. */
    static <T extends HasMetadata> ObjectHistory<T> of(Installation installation, Class<T> type) {
        return new ObjectHistory<>(installation, type);
    }

    @Override
    public void eventReceived(Action action, T object) {
        seen.add(object);
    }

    @Override
    public void onClose(WatcherException cause) {
        throw new IllegalStateException("what happened can no longer be told", cause);
    }

    /** All different values of something. */
    <V> Set<V> values(Function<T, V> of) {
        return seen.stream().map(of).collect(Collectors.toSet());
    }

    /** All different objects, whatever their names. */
    Set<String> uids() {
        return values(object -> object.getMetadata().getUid());
    }

    @Override
    public void close() {
        watch.close();
    }
}
