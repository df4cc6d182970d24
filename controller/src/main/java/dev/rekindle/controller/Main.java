package dev.rekindle.controller;

import dev.rekindle.controller.backup.BackupProcess;
import dev.rekindle.controller.kube.ApiClients;
import dev.rekindle.controller.volume.KeeperProcess;
import dev.rekindle.objectstore.remote.StoreServer;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.OperatorException;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the controller's image runs: without an argument the operator; with {@code keep-volume} what serves a volume ({@link KeeperProcess}); with {@code
 * take-backup} what a backup's Job does ({@link BackupProcess}). Each ends with 40 where the environment is wrong, and with 10 where it cannot begin, the
 * operator also where it has to begin anew since the clock was put back; a signal ends it within 20 s.
 */
public final class Main {
    private static final Logger LOG = LoggerFactory.getLogger(Main.class);
    private static final int WRONG_SETTINGS = 40;
    private static final int CANNOT_BEGIN = 10;
    private static final int BEGIN_ANEW = 10;
    private static final Duration CLOCK_LOOK = Duration.ofSeconds(10);
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(20);

    private Main() {}

    /** Runs what the argument says, until it is over or ended by a signal. */
    public static void main(String[] arguments) throws InterruptedException {
        // The JDK reads these limits when its first server starts.
        StoreServer.PROPERTIES.forEach(System::setProperty);
        String what = String.join(" ", arguments);
        try {
            switch (what) {
                case "" -> operate();
                case KeeperProcess.ARGUMENT -> keepVolume();
                case BackupProcess.ARGUMENT -> takeBackup(System.getenv());
                default ->
                    throw new IllegalArgumentException("it takes no argument, " + KeeperProcess.ARGUMENT + " or "
                            + BackupProcess.ARGUMENT + ", not '" + what + "'");
            }
        } catch (IllegalArgumentException e) {
            LOG.error("the settings are wrong: {}", e.getMessage());
            System.exit(WRONG_SETTINGS);
        } catch (IOException | OperatorException | KubernetesClientException e) {
            LOG.error("cannot begin", e);
            System.exit(CANNOT_BEGIN);
        }
    }

    private static void operate() throws IOException, InterruptedException {
        var watch = new ClockWatch(InstantSource.system(), System::nanoTime);
        Controller controller =
                Controller.start(ApiClients.of(new ConfigBuilder().build()), Settings.from(System.getenv()));
        CountDownLatch ended = closedByASignal(controller::close);
        while (!ended.await(CLOCK_LOOK.toSeconds(), TimeUnit.SECONDS)) {
            if (watch.isPutBack()) {
                LOG.warn("the clock was put back, which timers sleep over: ends, to be started again");
                System.exit(BEGIN_ANEW);
            }
        }
    }

    private static void keepVolume() throws IOException, InterruptedException {
        KeeperProcess keeper = KeeperProcess.start(System.getenv());
        closedByASignal(keeper::close).await();
    }

    /** Counts down once it is closed. */
    private static CountDownLatch closedByASignal(Runnable closing) {
        var ended = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("end").unstarted(() -> {
            closing.run();
            ended.countDown();
        }));
        return ended;
    }

    private static void takeBackup(Map<String, String> environment) throws InterruptedException {
        Settings settings = Settings.from(environment);
        var over = new CountDownLatch(1);
        try (KubernetesClient client = ApiClients.of(new ConfigBuilder().build())) {
            BackupProcess process = BackupProcess.of(client, settings.install(), settings.backups(), environment);
            Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("end").unstarted(() -> {
                process.end();
                try {
                    over.await(ENDS_WITHIN.toSeconds(), TimeUnit.SECONDS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }));
            process.run();
        } finally {
            over.countDown();
        }
    }
}
