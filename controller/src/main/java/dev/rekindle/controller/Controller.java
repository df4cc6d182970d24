package dev.rekindle.controller;

import dev.rekindle.controller.backup.BackupReconciler;
import dev.rekindle.controller.continuous.Recordings;
import dev.rekindle.controller.destination.AdmissionMonitor;
import dev.rekindle.controller.destination.DestinationLists;
import dev.rekindle.controller.destination.DestinationReconciler;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.discovery.DiscoveryReconciler;
import dev.rekindle.controller.discovery.VerificationReconciler;
import dev.rekindle.controller.drill.DrillReconciler;
import dev.rekindle.controller.etcd.PodMemberResolver;
import dev.rekindle.controller.events.EventRecorder;
import dev.rekindle.controller.finalbackup.FinalBackups;
import dev.rekindle.controller.kube.InformerCaches;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.metrics.ControllerMetrics;
import dev.rekindle.controller.policy.PolicyReconciler;
import dev.rekindle.controller.restore.RestoreModule;
import dev.rekindle.controller.restore.RestoreModule.DownloadTickets;
import dev.rekindle.controller.restore.guard.GuardReconciler;
import dev.rekindle.controller.restore.preflight.Preflight;
import dev.rekindle.controller.restore.preflight.RunningEtcdProbe;
import dev.rekindle.controller.restore.replay.ReplayJobs;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.restore.state.MemberConnector.PodIpConnector;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.schedule.PolicyAnnotations;
import dev.rekindle.controller.schedule.ScheduleReconciler;
import dev.rekindle.controller.volume.VolumeServers;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import io.javaoperatorsdk.operator.processing.retry.Retry;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The running operator. Closing it interrupts running work, which then cleans up.
 *
 * <p>There is no leader election: the Deployment has {@code replicas: 1} and {@code strategy: Recreate}. Two processes
 * may overlap safely, because status updates use optimistic locking and objects are created only once.
 */
public final class Controller implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Controller.class);
    private static final Duration CACHE_SYNC_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration RESYNC_INTERVAL = Duration.ofHours(1);

    private final Operator operator;
    private final Work work;
    private final Reporters reporters;

    /**
     * Settings that only tests change.
     *
     * @param reconcilers how many resources are reconciled concurrently
     * @param finalBackups the polling interval for EtcdClusters that wait for a final backup
     */
    record Tuning(int reconcilers, Duration finalBackups, InstantSource clock) {
        static final Tuning DEFAULT = new Tuning(64, Duration.ofSeconds(3), InstantSource.system());
    }

    /** Components that run background work and must be closed. */
    private record Work(
            BackupReconciler backups,
            RestoreModule restores,
            FinalBackups finalBackups,
            Recordings recordings,
            DrillReconciler drills) {}

    /** Components that report on the controller, in addition to statuses and the log. */
    private record Reporters(
            HealthServer probes,
            ControllerMetrics measurements,
            EventRecorder events,
            DestinationLists lists,
            AdmissionMonitor admission) {}

    private Controller(Operator operator, Work work, Reporters reporters) {
        this.operator = operator;
        this.work = work;
        this.reporters = reporters;
    }

    /** Starts the controller and returns once its informers have synced. Takes ownership of the client. */
    static Controller start(KubernetesClient client, Settings settings) throws IOException {
        return start(client, settings, Tuning.DEFAULT);
    }

    static Controller start(KubernetesClient client, Settings settings, Tuning tuning) throws IOException {
        PrivateFiles.deleteLeftovers(settings.install().directories().work());
        var watches = InformerCaches.create();
        var measurements = new ControllerMetrics(
                settings.backups().version(), tuning.clock().instant(), watches);
        var events = new EventRecorder(client, tuning.clock());
        events.observe(watches);
        var operator = new Operator(configuration -> configuration
                .withKubernetesClient(client)
                .withCloseClientOnStop(true)
                .checkingCRDAndValidateLocalModel(false)
                .withMetrics(measurements.frameworkMetrics())
                .withCacheSyncTimeout(CACHE_SYNC_TIMEOUT)
                .withReconciliationTerminationTimeout(SHUTDOWN_TIMEOUT)
                .withExecutorService(Executors.newFixedThreadPool(
                        tuning.reconcilers(),
                        Thread.ofVirtual().name("reconcile-", 0).factory())));
        Work work = register(operator, client, settings, watches, events, tuning);
        HealthServer probes = HealthServer.listen(
                settings.probePort(), () -> isReady(operator), () -> measurements.scrape(isReady(operator)));
        operator.start();
        work.recordings().start();
        work.drills().start();
        LOG.atInfo()
                .addKeyValue("version", settings.backups().version())
                .addKeyValue("namespace", settings.install().namespace())
                .log("controller started");
        var lists =
                DestinationLists.start(client, new Destinations(client, settings.install()), watches.destinations());
        var admission = new AdmissionMonitor(client, watches.destinations(), measurements::setPolicies, tuning.clock());
        return new Controller(operator, work, new Reporters(probes, measurements, events, lists, admission));
    }

    /** Creates and registers all reconcilers. */
    private static Work register(
            Operator operator,
            KubernetesClient client,
            Settings settings,
            InformerCaches watches,
            EventRecorder events,
            Tuning tuning) {
        InstantSource clock = tuning.clock();
        var destinations = new Destinations(client, settings.install());
        var schedules = new ScheduleReconciler(client, destinations, clock);
        var backups = new BackupReconciler(
                client, destinations, settings.install(), settings.backups(), clock, schedules::onBackupEvent);
        operator.register(schedules, controller -> {
            configure(controller);
            controller.withGenerationAware(false);
            watches.schedules().configure(controller, PolicyAnnotations::needsReconcile);
        });
        var volumeServers = new VolumeServers(client, settings.install(), clock);
        operator.register(new DestinationReconciler(client, destinations, volumeServers, clock), controller -> {
            configure(controller);
            watches.destinations().configure(controller);
        });
        operator.register(new PolicyReconciler(client, settings.install(), clock), controller -> {
            configure(controller);
            watches.policies().configure(controller);
        });
        operator.register(new DiscoveryReconciler(client, destinations, clock), controller -> {
            configure(controller);
            controller.withName("discovery");
        });
        operator.register(new VerificationReconciler(client, destinations, clock), controller -> {
            VerificationReconciler.configure(controller);
            controller.withRetry(retry());
        });
        operator.register(backups, controller -> {
            configure(controller);
            controller.withTriggerReconcilerOnAllEvents(true);
            watches.backups().configure(controller);
        });
        RestoreModule restores = restores(client, settings, destinations, clock);
        operator.register(restores.reconciler(), controller -> {
            RestoreModule.configure(controller);
            watches.restores().configure(controller);
        });
        operator.register(
                new GuardReconciler(
                        client,
                        new PodMemberResolver(client),
                        settings.install().directories().work()),
                controller -> {
                    configure(controller);
                    GuardReconciler.configure(controller);
                });
        return new Work(
                backups,
                restores,
                FinalBackups.start(client, events, tuning.finalBackups()),
                new Recordings(client, settings.install(), watches, schedules, clock),
                new DrillReconciler(
                        client, settings.install(), settings.localize(), destinations, watches.drills(), clock));
    }

    private static RestoreModule restores(
            KubernetesClient client, Settings settings, Destinations destinations, InstantSource clock) {
        var sources = new SnapshotSources(client, destinations);
        var targets = new Targets(client);
        var members = new PodIpConnector(
                new PodMemberResolver(client), settings.install().directories().work());
        var living = new RunningEtcdProbe(members);
        var preflight = new Preflight(client, settings.localize(), sources, targets, living, clock);
        return new RestoreModule(
                client,
                settings.localize(),
                preflight::run,
                new ReplayJobs(client, settings.install(), destinations, clock.withZone(ZoneOffset.UTC)),
                new DownloadTickets(sources, targets::observe, living),
                members,
                clock.withZone(ZoneOffset.UTC));
    }

    private static void configure(ControllerConfigurationOverrider<?> controller) {
        controller
                .withRetry(retry())
                .withReconciliationMaxInterval(RESYNC_INTERVAL)
                .watchingAllNamespaces();
    }

    /** Retries without limit. The framework's default abandons a resource after five attempts. */
    private static Retry retry() {
        return new GenericRetry()
                .withoutMaxAttempts()
                .setInitialInterval(Duration.ofSeconds(1))
                .setIntervalMultiplier(1.5)
                .setMaxInterval(Duration.ofMinutes(5).toMillis());
    }

    private static boolean isReady(Operator operator) {
        return operator.getRuntimeInfo().isStarted()
                && operator.getRuntimeInfo().allEventSourcesAreHealthy();
    }

    int probePort() {
        return reporters.probes().port();
    }

    /** Interrupts running work, waits for its cleanup, and releases all resources. */
    @Override
    public void close() {
        LOG.info("controller stopping");
        reporters.lists().close();
        reporters.admission().close();
        work.recordings().stop();
        work.drills().close();
        work.finalBackups().close();
        work.backups().close();
        work.recordings().close();
        reporters.events().close();
        operator.stop();
        work.restores().close();
        reporters.probes().close();
        reporters.measurements().close();
    }
}
