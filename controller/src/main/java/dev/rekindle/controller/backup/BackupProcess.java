package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.EtcdBackup;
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
 * The program of a backup's Job: makes one attempt and writes it into the status, as the controller would. So a Job that dies is noticed as a controller
 * that dies, by its silence, and what it left is looked at by the next.
 */
public final class BackupProcess {
    /** What the image is started with. */
    public static final String ARGUMENT = "take-backup";

    private static final Logger LOG = LoggerFactory.getLogger(BackupProcess.class);
    private static final int TRIES = 10;
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final String NAMESPACE = "REKINDLE_BACKUP_NAMESPACE";
    private static final String NAME = "REKINDLE_BACKUP_NAME";
    private static final String UID = "REKINDLE_BACKUP_UID";

    private final BackupRun run;

    private BackupProcess(BackupRun run) {
        this.run = run;
    }

    /**
     * One for the backup that the environment names.
     *
     * @param client the caller's
     * @throws IllegalArgumentException for people, where the environment names none
     */
    public static BackupProcess of(
            KubernetesClient client, Install install, BackupSettings settings, Map<String, String> environment) {
        var tools =
                BackupTools.of(client, new Destinations(client, install), install, settings, InstantSource.system());
        var id =
                new BackupId(required(environment, NAMESPACE), required(environment, NAME), required(environment, UID));
        return new BackupProcess(new BackupRun(id, tools));
    }

    /**
     * Makes the attempt, if the backup still wants one. How it ended stands in the status. Fails with what the API server says where it could not begin, after
     * some tries: a Job that ends before it has begun counts as a failed attempt.
     */
    public void run() throws InterruptedException {
        for (int i = 1; ; i++) {
            try {
                Run.Store _ = run.run();
                LOG.atInfo().addKeyValue("backup", run.id()).log("over");
                return;
            } catch (KubernetesClientException e) {
                if (i == TRIES) {
                    throw e;
                }
                LOG.atWarn()
                        .addKeyValue("backup", run.id())
                        .log("the attempt cannot begin yet: the Kubernetes API answers {}", e.getCode());
                Thread.sleep(PAUSE);
            }
        }
    }

    /** Ends the attempt soon; may be called by any thread. */
    public void end() {
        run.cancel(Run.Cancel.SHUTDOWN);
    }

    static Map<String, String> environment(BackupId id) {
        return Map.of(NAMESPACE, id.namespace(), NAME, id.name(), UID, id.uid());
    }

    private static String required(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name))
                .filter(value -> !value.isBlank())
                .orElseThrow(() -> new IllegalArgumentException(name + " is not set; "
                        + EtcdBackup.class.getSimpleName() + "s with execution: Job have it set for them"));
    }
}
