package dev.rekindle.controller.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Limits how many threads one namespace holds. All reconcilers share one pool, and a silent etcd holds a thread for half a minute. Thread-safe. */
public final class NamespaceLimit {
    private final int limit;
    private final Map<String, Integer> held = new HashMap<>(); // guarded by this

    /** Allows this many at a time in each namespace. */
    public NamespaceLimit(int limit) {
        this.limit = limit;
    }

    /** Work that may block. */
    public interface Work<T, E extends Exception> {
        /** Does the work. */
        T run() throws E;
    }

    /** Does the work for a resource, or returns empty at once if its namespace is at the limit. */
    public <T, E extends Exception> Optional<T> tryRun(HasMetadata resource, Work<T, E> work) throws E {
        String namespace = resource.getMetadata().getNamespace();
        if (!tryAcquire(namespace)) {
            return Optional.empty();
        }
        try {
            return Optional.of(work.run());
        } finally {
            release(namespace);
        }
    }

    private synchronized boolean tryAcquire(String namespace) {
        boolean free = held.getOrDefault(namespace, 0) < limit;
        if (free) {
            held.merge(namespace, 1, Integer::sum);
        }
        return free;
    }

    private synchronized void release(String namespace) {
        held.computeIfPresent(namespace, (_, count) -> count == 1 ? null : count - 1);
    }
}
