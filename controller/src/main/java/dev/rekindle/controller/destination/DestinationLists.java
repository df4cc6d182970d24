package dev.rekindle.controller.destination;

import dev.rekindle.api.Condition;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.controller.kube.InformerCaches.InformerCache;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.Problems.ApiUnreachable;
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
 * Maintains the ConfigMap {@value #NAME} in each enabled namespace. It shows users which destinations they may use and
 * whether each is ready. The controller never reads it.
 */
public final class DestinationLists implements AutoCloseable {
    private static final String NAME = "rekindle-destinations";

    /** The RoleBinding of config/namespace. It owns the ConfigMap. */
    private static final String BINDING = "rekindle-controller";

    private static final Logger LOG = LoggerFactory.getLogger(DestinationLists.class);
    private static final long TICK_SECONDS = 2;

    /** Namespaces are not watched, so they are listed every 30 s. */
    private static final int LIST_EVERY = 15;

    /** All ConfigMaps are rewritten hourly, in case one was edited. */
    private static final int WRITE_EVERY = 1800;

    private final KubernetesClient client;
    private final Destinations destinations;
    private final InformerCache<EtcdBackupDestination> watched;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("destination-lists").factory());

    /** Keyed by the UID of the RoleBinding. */
    private final Map<String, Map<String, String>> written = new HashMap<>();

    private Map<String, String> lastStates = Map.of();
    private long ticks;

    private DestinationLists(
            KubernetesClient client, Destinations destinations, InformerCache<EtcdBackupDestination> watched) {
        this.client = client;
        this.destinations = destinations;
        this.watched = watched;
    }

    /** Starts the updates; call it after the informers have synced. The caller closes the client. */
    public static DestinationLists start(
            KubernetesClient client, Destinations destinations, InformerCache<EtcdBackupDestination> watched) {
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
            LOG.warn("cannot publish the destination lists: {}", e.getMessage());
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
            if (ApiUnreachable.is(e)) {
                throw e;
            }
            // A quota or a terminating namespace must not block other namespaces.
            LOG.debug("cannot write the destination list in namespace {}: {}", namespace, e.getMessage());
        }
    }

    private static Map<String, String> states(Stream<EtcdBackupDestination> some) {
        return some.collect(
                Collectors.toMap(one -> one.getMetadata().getName(), one -> isReady(one) ? "Ready" : "NotReady"));
    }

    private static boolean isReady(EtcdBackupDestination destination) {
        return Optional.ofNullable(destination.getStatus())
                .flatMap(status -> Conditions.active(status.conditions()))
                .filter(condition -> condition.type().equals(Condition.READY))
                .isPresent();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
