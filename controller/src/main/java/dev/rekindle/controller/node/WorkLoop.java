package dev.rekindle.controller.node;

import dev.rekindle.controller.status.Problems;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a pass on its own thread: when it is woken, and from then on at the latest after the time that the pass returns. */
final class WorkLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkLoop.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    /** Gathers a burst of changes into one pass. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(500);

    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread;
    private volatile boolean isClosed;

    interface Pass {
        Duration run() throws IOException;
    }

    WorkLoop(String name, Pass pass) {
        thread = Thread.ofPlatform().name(name).daemon().start(() -> run(pass));
    }

    void wake() {
        wakeUps.release();
    }

    private void run(Pass pass) {
        try {
            wakeUps.acquire();
            while (!isClosed) {
                wakeUps.drainPermits();
                Duration next = runOnce(pass);
                Thread.sleep(MIN_INTERVAL);
                var _ = wakeUps.tryAcquire(next.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration runOnce(Pass pass) {
        try {
            return pass.run();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return Duration.ZERO;
            }
            LOG.warn(
                    "the node's backups go on, but cannot be reported: {}",
                    Problems.ApiUnreachable.is(e)
                            ? "the Kubernetes API is unreachable"
                            : Problems.ApiRejection.message(e));
        } catch (IOException e) {
            if (!isClosed) {
                LOG.warn("cannot use the backup directory: {}", e.toString());
            }
        } catch (RuntimeException e) {
            LOG.error("internal error", e);
        }
        return RETRY_INTERVAL;
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        try {
            thread.join(SHUTDOWN_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
