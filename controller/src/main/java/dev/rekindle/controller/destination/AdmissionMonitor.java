package dev.rekindle.controller.destination;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.kube.InformerCaches.InformerCache;
import dev.rekindle.controller.kube.StatusWriter;
import dev.rekindle.controller.status.Conditions;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the admission policies every 15 s, and reports the result to a listener and as a condition of each destination. */
public final class AdmissionMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AdmissionMonitor.class);
    private static final long INTERVAL_SECONDS = 15;

    private final KubernetesClient client;
    private final InformerCache<EtcdBackupDestination> destinations;
    private final Consumer<List<AdmissionPolicies.State>> listener;
    private final InstantSource clock;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("admission-monitor").factory());
    private Optional<String> logged = Optional.empty();

    /** Starts the checks. The caller closes the client. */
    public AdmissionMonitor(
            KubernetesClient client,
            InformerCache<EtcdBackupDestination> destinations,
            Consumer<List<AdmissionPolicies.State>> listener,
            InstantSource clock) {
        this.client = client;
        this.destinations = destinations;
        this.listener = listener;
        this.clock = clock;
        var _ = thread.scheduleWithFixedDelay(this::check, 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void check() {
        try {
            List<AdmissionPolicies.State> states = AdmissionPolicies.read(client);
            listener.accept(states);
            Optional<String> defects = AdmissionPolicies.describe(states);
            if (!defects.equals(logged)) {
                LOG.warn("{}", defects.orElse("all admission policies are enforced again"));
                logged = defects;
            }
            destinations.all().stream()
                    .filter(cached -> cached.getStatus() != null
                            && !cached.getStatus().conditions().contains(condition(cached, defects)))
                    .forEach(cached -> report(cached, defects));
        } catch (RuntimeException e) {
            LOG.warn("cannot check the admission policies: {}", e.getMessage());
        }
    }

    private void report(EtcdBackupDestination cached, Optional<String> defects) {
        try {
            EtcdBackupDestination live = client.resource(cached).get();
            if (live == null || live.getStatus() == null) {
                return;
            }
            EtcdBackupDestinationStatus old = live.getStatus();
            List<Condition> conditions = Stream.concat(
                            old.conditions().stream().filter(one -> !one.type().equals(Condition.POLICIES_ENFORCED)),
                            Stream.of(condition(live, defects)))
                    .toList();
            StatusWriter.once(
                    client,
                    live,
                    EtcdBackupDestinationStatusBuilder.builder(old)
                            .conditions(conditions)
                            .build());
        } catch (KubernetesClientException e) {
            LOG.debug(
                    "destination {} gets its condition at the next check: {}",
                    cached.getMetadata().getName(),
                    e.getCode());
        }
    }

    private Condition condition(EtcdBackupDestination destination, Optional<String> defects) {
        return new Conditions(
                        destination.getStatus().conditions(),
                        destination.getMetadata().getGeneration(),
                        clock.instant())
                .condition(
                        Condition.POLICIES_ENFORCED,
                        defects.isEmpty() ? ConditionStatus.TRUE : ConditionStatus.FALSE,
                        defects.isEmpty() ? Reason.AVAILABLE : Reason.POLICY_MISSING,
                        defects.orElse("all admission policies are enforced"));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
