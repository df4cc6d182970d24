package dev.rekindle.controller.farewell;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.events.Events;
import dev.rekindle.controller.kube.EtcdClusters;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems.NamespaceRights;
import dev.rekindle.controller.status.Refusal;
import dev.rekindle.controller.status.Sentences;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls for deleted EtcdClusters with the finalizer {@link #MARK}, creates an EtcdBackup for each, and removes the
 * finalizer when it completes.
 *
 * <p>The admission policy in {@code config/final-backup} adds and removes the finalizer with the annotation. Without
 * that policy this class does nothing. Concurrent controllers are safe, because the backup's name is derived from the
 * cluster.
 */
public final class FinalBackups implements AutoCloseable {
    /** The name of both the finalizer and the annotation, whose value is a destination. */
    static final String MARK = "rekindle.dev/final-backup";

    private static final Logger LOG = LoggerFactory.getLogger(FinalBackups.class);

    /** The number of polls between checks whether the policy is installed. */
    private static final int INSTALLED_EVERY = 10;

    private static final int QUOTED = 400;
    private static final String POLICY =
            "/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicies/final-backup.rekindle.dev";
    private static final String NAMESPACE_GOES = "NamespaceTerminating";

    private final KubernetesClient client;
    private final Events events;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("final-backups").factory());

    /** The last message per cluster UID. Only the polling thread uses it. */
    private final Map<String, String> told = new HashMap<>();

    private int looks;
    private boolean installed;

    private FinalBackups(KubernetesClient client, Events events) {
        this.client = client;
        this.events = events;
    }

    /** Starts polling. The caller closes the client and the events. */
    public static FinalBackups start(KubernetesClient client, Events events, Duration pause) {
        var backups = new FinalBackups(client, events);
        var _ = backups.thread.scheduleWithFixedDelay(
                backups::look, pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
        return backups;
    }

    private void look() {
        try {
            if (looks++ % INSTALLED_EVERY == 0) {
                installed = client.raw(POLICY) != null;
            }
            if (installed) {
                List<GenericKubernetesResource> clusters = clusters();
                clusters.stream().filter(FinalBackups::isOverlooked).forEach(cluster -> safely(cluster, this::hold));
                List<GenericKubernetesResource> held =
                        clusters.stream().filter(FinalBackups::isHeld).toList();
                told.keySet()
                        .retainAll(held.stream()
                                .map(cluster -> cluster.getMetadata().getUid())
                                .toList());
                held.forEach(cluster -> safely(cluster, this::lead));
            }
        } catch (RuntimeException e) {
            installed = false; // pauses polling, so that the log does not fill up
            LOG.atWarn().log("cannot list the EtcdClusters that wait for a final backup: {}", e.getMessage());
        }
    }

    private List<GenericKubernetesResource> clusters() {
        return client.genericKubernetesResources(EtcdClusters.CONTEXT)
                .inAnyNamespace()
                .list()
                .getItems();
    }

    private static boolean isHeld(HasMetadata cluster) {
        return cluster.getMetadata().getDeletionTimestamp() != null
                && cluster.getMetadata().getFinalizers().contains(MARK);
    }

    /** Detects a cluster that was annotated before the policy took effect. */
    private static boolean isOverlooked(HasMetadata cluster) {
        return cluster.getMetadata().getDeletionTimestamp() == null
                && destination(cluster).isPresent()
                && !cluster.getMetadata().getFinalizers().contains(MARK);
    }

    private static Optional<String> destination(HasMetadata cluster) {
        return Optional.ofNullable(cluster.getMetadata().getAnnotations()).map(all -> all.get(MARK));
    }

    /** Keeps one cluster's failure from blocking the others. */
    private static void safely(GenericKubernetesResource cluster, Consumer<GenericKubernetesResource> step) {
        try {
            step.accept(cluster);
        } catch (RuntimeException e) {
            LOG.atWarn().addKeyValue("cluster", name(cluster)).log("the final backup is delayed: {}", e.getMessage());
        }
    }

    /** Triggers the admission policy with an empty patch. Only the policy adds the finalizer. */
    private void hold(GenericKubernetesResource cluster) {
        patch(cluster, "{}");
    }

    private void lead(GenericKubernetesResource cluster) {
        String destination = destination(cluster).orElse("");
        if (destination.isEmpty()) {
            letGo(cluster, Reason.CANCELLED, "a final backup is no longer requested");
            return;
        }
        var wanted = new FinalBackup(cluster, destination);
        Optional<EtcdBackup> found = Optional.ofNullable(client.resources(EtcdBackup.class)
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(wanted.name())
                .get());
        if (found.isEmpty()) {
            ask(wanted);
            return;
        }
        String name = "EtcdBackup/" + wanted.name();
        switch (wanted.standing(found.get())) {
            case UNDER_WAY ->
                FinalBackup.lastFailure(found.get())
                        .ifPresentOrElse(
                                failure -> tell(
                                        cluster,
                                        Reason.BACKUP_REFUSED,
                                        "deletion is delayed: " + name + " failed and is being retried: "
                                                + quoted(failure) + "; fix that, or " + wayOut(cluster)),
                                () -> tell(
                                        cluster, Reason.RUNNING, "deletion continues when " + name + " is complete"));
            case COMPLETE -> letGo(cluster, Reason.COMPLETED, name + " is its final backup");
            case FAILED ->
                tell(
                        cluster,
                        Reason.BACKUP_REFUSED,
                        "deletion is blocked: " + name + " failed: "
                                + quoted(found.get().getStatus().message())
                                + "; delete that EtcdBackup to try again, or "
                                + wayOut(cluster));
            case ANOTHER ->
                tell(
                        cluster,
                        Reason.BACKUP_REFUSED,
                        "deletion is blocked: " + name + " predates the deletion or has another source; delete it with"
                                + " deletionPolicy: Retain to keep its snapshot, or "
                                + wayOut(cluster));
        }
    }

    private void ask(FinalBackup wanted) {
        HasMetadata cluster = wanted.cluster();
        try {
            client.resource(wanted.resource()).create();
            LOG.atInfo()
                    .addKeyValue("cluster", name(cluster))
                    .log("the cluster is being deleted; created final backup {}", wanted.name());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return; // another controller was faster
            }
            if (isOfANamespaceThatGoes(e)) {
                goesWithItsNamespace(cluster);
                return;
            }
            if (!Refusal.isForAPerson(e)) {
                throw e;
            }
            tell(
                    cluster,
                    Reason.BACKUP_REFUSED,
                    "deletion is blocked: the final backup was rejected: "
                            + NamespaceRights.missing(e)
                                    .map(ProblemException::sentence)
                                    .orElseGet(() -> quoted(Refusal.said(e)) + "; correct the annotation")
                            + ", or " + wayOut(cluster));
        }
    }

    /**
     * Skips the backup. A terminating namespace deletes the pods and accepts no new objects, so the finalizer would
     * block it forever.
     */
    private void goesWithItsNamespace(HasMetadata cluster) {
        String namespace = cluster.getMetadata().getNamespace();
        String sentence = "EtcdCluster " + cluster.getMetadata().getName()
                + " was deleted with its namespace, so no final backup could be taken; delete clusters before their namespace";
        Namespace place = client.namespaces().withName(namespace).get();
        if (place != null) {
            events.tell(place, "FinalBackup", Reason.BACKUP_REFUSED, sentence);
        }
        LOG.atWarn().addKeyValue("cluster", name(cluster)).log("{}", sentence);
        takeFinalizer(cluster);
    }

    private void letGo(HasMetadata cluster, Reason reason, String why) {
        takeFinalizer(cluster);
        tell(cluster, reason, "deletion continues: " + why);
    }

    private void takeFinalizer(HasMetadata cluster) {
        String patch = Serialization.asJson(Map.of(
                "metadata",
                Map.of(
                        "finalizers",
                        cluster.getMetadata().getFinalizers().stream()
                                .filter(one -> !one.equals(MARK))
                                .toList(),
                        "resourceVersion",
                        cluster.getMetadata().getResourceVersion())));
        patch(cluster, patch);
    }

    private void patch(HasMetadata cluster, String patch) {
        try {
            client.genericKubernetesResources(EtcdClusters.CONTEXT)
                    .inNamespace(cluster.getMetadata().getNamespace())
                    .withName(cluster.getMetadata().getName())
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    /** Emits an Event unless it repeats the previous one. */
    private void tell(HasMetadata cluster, Reason reason, String sentence) {
        if (!sentence.equals(told.put(cluster.getMetadata().getUid(), sentence))) {
            LOG.atInfo().addKeyValue("cluster", name(cluster)).log("{}", sentence);
            events.tell(cluster, "FinalBackup", reason, sentence);
        }
    }

    private static boolean isOfANamespaceThatGoes(KubernetesClientException refusal) {
        return Optional.ofNullable(refusal.getStatus())
                .flatMap(status -> Optional.ofNullable(status.getDetails()))
                .flatMap(details -> Optional.ofNullable(details.getCauses()))
                .filter(causes -> causes.stream().anyMatch(cause -> NAMESPACE_GOES.equals(cause.getReason())))
                .isPresent();
    }

    /** Truncates a message so that the Event has room for the next step. */
    private static String quoted(@Nullable String message) {
        return Sentences.fitted(String.valueOf(message), QUOTED);
    }

    private static String wayOut(HasMetadata cluster) {
        return "skip the final backup: kubectl -n " + cluster.getMetadata().getNamespace()
                + " annotate etcdclusters.operator.etcd.io "
                + cluster.getMetadata().getName() + " " + MARK + "-";
    }

    private static String name(HasMetadata cluster) {
        return cluster.getMetadata().getNamespace() + "/"
                + cluster.getMetadata().getName();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
