package dev.rekindle.controller.destination;

import dev.rekindle.api.Condition;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.controller.kube.Watched;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.NoAnswer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the ConfigMap {@value #NAME} in each namespace that has let Rekindle in: the names of the destinations that the namespace may use, and whether each is
 * ready. It is for people; nothing reads it back.
 */
public final class DestinationLists implements AutoCloseable {
    private static final String NAME = "rekindle-destinations";

    /** The RoleBinding of config/namespace. It owns the ConfigMap. */
    private static final String BINDING = "rekindle-controller";

    private static final Logger LOG = LoggerFactory.getLogger(DestinationLists.class);
    private static final long TICK_SECONDS = 2;

    /** Namespaces are not watched, so they are listed every 30 s. */
    private static final int LIST_EVERY = 15;

    /** Once an hour all are written, in case that somebody has changed one. */
    private static final int WRITE_EVERY = 1800;

    private final KubernetesClient client;
    private final Destinations destinations;
    private final Watched<EtcdBackupDestination> watched;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("destination-lists").factory());

    /** By the uid of the RoleBinding. */
    private final Map<String, Map<String, String>> written = new HashMap<>();

    private Map<String, String> lastStates = Map.of();
    private long ticks;

    private DestinationLists(
            KubernetesClient client, Destinations destinations, Watched<EtcdBackupDestination> watched) {
        this.client = client;
        this.destinations = destinations;
        this.watched = watched;
    }

    /** Begins once the informers have their first lists. The client stays the caller's. */
    public static DestinationLists start(
            KubernetesClient client, Destinations destinations, Watched<EtcdBackupDestination> watched) {
        var lists = new DestinationLists(client, destinations, watched);
        var _ = lists.thread.scheduleWithFixedDelay(lists::tick, 0, TICK_SECONDS, TimeUnit.SECONDS);
        return lists;
    }

    private void tick() {
        try {
            if (ticks % WRITE_EVERY == 0) {
                written.clear();
            }
            List<EtcdBackupDestination> all = watched.all();
            Map<String, String> states = states(all.stream());
            if (ticks++ % LIST_EVERY == 0 || !states.equals(lastStates)) {
                lastStates = states;
                client
                        .rbac()
                        .roleBindings()
                        .inAnyNamespace()
                        .withField("metadata.name", BINDING)
                        .list()
                        .getItems()
                        .stream()
                        .filter(binding -> binding.getRoleRef().getName().equals("rekindle-enabled-namespace"))
                        .forEach(binding -> publish(binding, all));
            }
        } catch (RuntimeException e) {
            LOG.warn("cannot show namespaces their destinations: {}", e.getMessage());
        }
    }

    private void publish(RoleBinding binding, List<EtcdBackupDestination> all) {
        String namespace = binding.getMetadata().getNamespace();
        Map<String, String> usable = states(destinations.permitting(all, namespace));
        if (usable.equals(written.get(binding.getMetadata().getUid()))) {
            return;
        }
        ConfigMap list = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(NAME)
                .withNamespace(namespace)
                .endMetadata()
                .withData(usable)
                .build();
        list.addOwnerReference(binding);
        try {
            client.resource(list).fieldManager("rekindle").forceConflicts().serverSideApply();
            written.put(binding.getMetadata().getUid(), usable);
        } catch (KubernetesClientException e) {
            if (NoAnswer.is(e)) {
                throw e;
            }
            // A quota, or a namespace that is being deleted. The others go on.
            LOG.debug("namespace {} does not accept its list of destinations: {}", namespace, e.getMessage());
        }
    }

    private static Map<String, String> states(Stream<EtcdBackupDestination> some) {
        return some.collect(
                Collectors.toMap(one -> one.getMetadata().getName(), one -> isReady(one) ? "Ready" : "NotReady"));
    }

    private static boolean isReady(EtcdBackupDestination destination) {
        return Optional.ofNullable(destination.getStatus())
                .flatMap(status -> Conditions.holding(status.conditions()))
                .filter(condition -> condition.type().equals(Condition.READY))
                .isPresent();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
