package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.backup.BackupExecutor.Task;
import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.kube.Install;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main program of a backup Job. It runs one attempt and writes the status as the controller would, so a dead Job is
 * detected by its missing heartbeat, and the next attempt checks what it stored.
 */
public final class BackupProcess {
    /** The container argument that selects this program. */
    public static final String ARGUMENT = "take-backup";

    private static final Logger LOG = LoggerFactory.getLogger(BackupProcess.class);
    private static final int MAX_TRIES = 10;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final String NAMESPACE = "REKINDLE_BACKUP_NAMESPACE";
    private static final String NAME = "REKINDLE_BACKUP_NAME";
    private static final String UID = "REKINDLE_BACKUP_UID";

    private final BackupTask run;

    private BackupProcess(BackupTask run) {
        this.run = run;
    }

    /**
     * Creates the process for the backup that the environment names. The caller closes the client.
     *
     * @throws IllegalArgumentException if the environment names no backup
     */
    public static BackupProcess of(
            KubernetesClient client, Install install, BackupSettings settings, Map<String, String> environment) {
        var services =
                BackupServices.of(client, new Destinations(client, install), install, settings, InstantSource.system());
        var id =
                new BackupId(required(environment, NAMESPACE), required(environment, NAME), required(environment, UID));
        return new BackupProcess(new BackupTask(id, services));
    }

    /**
     * Runs the attempt if one is due; the outcome is in the status. API errors before the start are retried a few times
     * and then thrown, because a Job that fails early costs an attempt.
     */
    public void run() throws InterruptedException {
        for (int i = 1; ; i++) {
            try {
                Task.StoreHealth _ = run.run();
                LOG.atInfo().addKeyValue("backup", run.id()).log("finished");
                return;
            } catch (KubernetesClientException e) {
                if (i == MAX_TRIES) {
                    throw e;
                }
                LOG.atWarn()
                        .addKeyValue("backup", run.id())
                        .log("cannot start the attempt yet: the Kubernetes API returned {}", e.getCode());
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    /** Cancels the attempt. Any thread may call this. */
    public void cancel() {
        run.cancel(Task.CancelReason.SHUTDOWN);
    }

    static Map<String, String> environment(BackupId id) {
        return Map.of(NAMESPACE, id.namespace(), NAME, id.name(), UID, id.uid());
    }

    private static String required(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name))
                .filter(value -> !value.isBlank())
                .orElseThrow(() -> new IllegalArgumentException(name + " is not set; the controller sets it for "
                        + EtcdBackup.class.getSimpleName() + "s with execution: Job"));
    }
}
