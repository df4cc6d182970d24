package dev.rekindle.controller.continuous;

import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/** Lends all recordings of a destination one store client, and replaces it when its spec or Secrets change. Thread-safe. */
final class SharedStores {
    private static final Duration SECRETS_INTERVAL = Duration.ofSeconds(30);

    private final Destinations destinations;
    private final InstantSource clock;
    private final Map<String, Store> newest = new HashMap<>();

    SharedStores(Destinations destinations, InstantSource clock) {
        this.destinations = destinations;
        this.clock = clock;
    }

    /** Checks that the namespace may write to the destination. The caller closes the result once. */
    Store borrow(String name, String namespace) throws ProblemException {
        return borrow(destinations.writable(name, namespace));
    }

    private synchronized Store borrow(EtcdBackupDestination destination) throws ProblemException {
        Store store = newest.get(destination.getMetadata().getName());
        String version = destination.getMetadata().getResourceVersion();
        if (store == null
                || !store.version.equals(version)
                || Recording.hasPassed(SECRETS_INTERVAL, store.checked, clock.instant())) {
            OpenDestination fresh = destinations.open(destination);
            if (store != null && store.open.isSameAs(fresh)) {
                fresh.close();
            } else {
                store = new Store(fresh);
                newest.put(fresh.name(), store);
            }
            store.version = version;
            store.checked = clock.instant();
        }
        store.users++;
        return store;
    }

    /** An open destination that its last user closes. */
    final class Store implements AutoCloseable {
        final OpenDestination open;
        private String version = "";
        private Instant checked = Instant.EPOCH;
        private int users;

        private Store(OpenDestination open) {
            this.open = open;
        }

        Instant ownedSince(String namespace) {
            return destinations.ownedSince(open, namespace);
        }

        @Override
        public void close() {
            synchronized (SharedStores.this) {
                if (--users == 0) {
                    newest.remove(open.name(), this);
                    open.close();
                }
            }
        }
    }
}
