package dev.rekindle.controller.continuous;

import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.etcd.EtcdSources;
import dev.rekindle.controller.kube.InformerCaches;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.schedule.ScheduleReconciler;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Runs a {@link Recording} for each schedule that has a change log or asks for one. */
public final class Recordings implements AutoCloseable {
    /** How often the informer caches are read. */
    static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private final RecordingServices services;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Map<String, Thread> byUid = new ConcurrentHashMap<>();

    /** Prepares the recordings. The caller keeps ownership of the client. */
    public Recordings(
            KubernetesClient client,
            Install install,
            InformerCaches caches,
            ScheduleReconciler schedules,
            InstantSource clock) {
        services = new RecordingServices(
                caches,
                schedules,
                new SharedStores(new Destinations(client, install), clock),
                new EtcdSources(client, install.denied()),
                install.directories().work(),
                ConcurrentHashMap.newKeySet(),
                clock);
    }

    /** Starts. The caches must have synced. */
    public void start() {
        Thread.ofVirtual().name("recordings").start(() -> {
            do {
                byUid.values().removeIf(thread -> !thread.isAlive());
                services.caches().schedules().all().stream()
                        .filter(Recording::concerns)
                        .forEach(schedule -> byUid.computeIfAbsent(
                                schedule.getMetadata().getUid(),
                                _ -> Thread.ofVirtual().name("recording").start(() -> run(schedule))));
            } while (awaitNextPoll());
        });
    }

    private void run(EtcdBackupSchedule schedule) {
        try (var recording = new Recording(services, schedule)) {
            boolean wanted = true;
            while (wanted) {
                wanted = recording.reconcile() && awaitNextPoll();
            }
        }
    }

    private boolean awaitNextPoll() {
        try {
            return !stopped.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Asks all recorders to store what is pending and stop. */
    public void stop() {
        stopped.countDown();
    }

    /** Stops the recorders and waits for them. */
    @Override
    public void close() {
        stop();
        long end = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
        try {
            for (Thread thread : byUid.values()) {
                thread.join(Duration.ofNanos(end - System.nanoTime()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        byUid.values().forEach(Thread::interrupt);
    }
}
