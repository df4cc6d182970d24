package dev.rekindle.controller.finalbackup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.events.EventRecorder;
import dev.rekindle.controller.kube.EtcdClusters;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems.ApiRejection;
import dev.rekindle.controller.status.Problems.NamespacePermissions;
import dev.rekindle.controller.status.StatusText;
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
import java.time.Instant;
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
 * Polls for deleted EtcdClusters with the finalizer {@link MetadataKeys#FINAL_BACKUP_FINALIZER}, creates an EtcdBackup for each, and removes the
 * finalizer when it completes.
 *
 * <p>The admission policy in {@code config/final-backup} adds and removes the finalizer with the annotation. Without
 * that policy this class does nothing. Concurrent controllers are safe, because the backup's name is derived from the
 * cluster.
 */
public final class FinalBackups implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FinalBackups.class);

    /** The number of polls between checks whether the policy is installed. */
    private static final int INSTALLED_EVERY = 10;

    private static final int MAX_QUOTE_LENGTH = 400;
    private static final String POLICY =
            "/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicies/final-backup.rekindle.dev";
    private static final String NAMESPACE_TERMINATING = "NamespaceTerminating";

    private final KubernetesClient client;
    private final EventRecorder events;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("final-backups").factory());

    /** The last message per cluster UID. Only the polling thread uses it. */
    private final Map<String, String> lastMessages = new HashMap<>();

    private int polls;
    private boolean installed;

    private FinalBackups(KubernetesClient client, EventRecorder events) {
        this.client = client;
        this.events = events;
    }

    /** Starts polling. The caller closes the client and the events. */
    public static FinalBackups start(KubernetesClient client, EventRecorder events, Duration pause) {
        var backups = new FinalBackups(client, events);
        var _ = backups.thread.scheduleWithFixedDelay(
                backups::poll, pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
        return backups;
    }

    private void poll() {
        try {
            if (polls++ % INSTALLED_EVERY == 0) {
                installed = client.raw(POLICY) != null;
            }
            if (installed) {
                List<GenericKubernetesResource> clusters = clusters();
                clusters.stream()
                        .filter(FinalBackups::lacksFinalizer)
                        .forEach(cluster -> safely(cluster, this::requestFinalizer));
                clusters.stream()
                        .filter(cluster -> !cluster.isMarkedForDeletion() && RecentBackup.isNeededBy(cluster))
                        .forEach(cluster -> safely(cluster, this::recordRecentBackup));
                List<GenericKubernetesResource> held = clusters.stream()
                        .filter(FinalBackups::awaitsFinalBackup)
                        .toList();
                lastMessages
                        .keySet()
                        .retainAll(held.stream()
                                .map(cluster -> cluster.getMetadata().getUid())
                                .toList());
                held.forEach(cluster -> safely(cluster, this::reconcile));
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

    private static boolean awaitsFinalBackup(HasMetadata cluster) {
        return cluster.getMetadata().getDeletionTimestamp() != null
                && cluster.getMetadata().getFinalizers().contains(MetadataKeys.FINAL_BACKUP_FINALIZER);
    }

    /** Detects a cluster that was annotated before the policy took effect. */
    private static boolean lacksFinalizer(HasMetadata cluster) {
        return cluster.getMetadata().getDeletionTimestamp() == null
                && destination(cluster).isPresent()
                && !cluster.getMetadata().getFinalizers().contains(MetadataKeys.FINAL_BACKUP_FINALIZER);
    }

    private static Optional<String> destination(HasMetadata cluster) {
        return Optional.ofNullable(cluster.getMetadata().getAnnotations())
                .map(all -> all.get(MetadataKeys.FINAL_BACKUP_FINALIZER));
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
    private void requestFinalizer(GenericKubernetesResource cluster) {
        patch(cluster, "{}");
    }

    private void recordRecentBackup(GenericKubernetesResource cluster) {
        Optional<String> recent = destination(cluster)
                .flatMap(_ -> RecentBackup.among(
                        PagedList.of(client.resources(EtcdBackup.class)
                                .inNamespace(cluster.getMetadata().getNamespace())),
                        cluster,
                        Instant.now()));
        if (!recent.equals(
                Optional.ofNullable(cluster.getMetadata().getAnnotations().get(RecentBackup.ANNOTATION)))) {
            patch(
                    cluster,
                    "{\"metadata\":{\"annotations\":{\"" + RecentBackup.ANNOTATION + "\":"
                            + recent.map(name -> '"' + name + '"').orElse("null") + "}}}");
        }
    }

    private void reconcile(GenericKubernetesResource cluster) {
        String destination = destination(cluster).orElse("");
        if (destination.isEmpty()) {
            release(cluster, Reason.CANCELLED, "a final backup is no longer requested");
            return;
        }
        if (RecentBackup.isNeededBy(cluster)) {
            String recent = cluster.getMetadata().getAnnotations().get(RecentBackup.ANNOTATION);
            release(
                    cluster,
                    recent == null ? Reason.BACKUP_REFUSED : Reason.COMPLETED,
                    recent == null
                            ? "it was deleted with its namespace or its owner, and its operator leaves no time for a final backup"
                            : "EtcdBackup/" + recent + " is its final backup");
            return;
        }
        var desired = new FinalBackup(cluster, destination);
        Optional<EtcdBackup> found = Optional.ofNullable(client.resources(EtcdBackup.class)
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(desired.name())
                .get());
        if (found.isEmpty()) {
            createBackup(desired);
            return;
        }
        String name = "EtcdBackup/" + desired.name();
        switch (desired.stateOf(found.get())) {
            case IN_PROGRESS ->
                FinalBackup.lastFailure(found.get())
                        .ifPresentOrElse(
                                failure -> report(
                                        cluster,
                                        Reason.BACKUP_REFUSED,
                                        "deletion is delayed: " + name + " failed and is being retried: "
                                                + quoted(failure) + "; fix that, or " + skipHint(cluster)),
                                () -> report(
                                        cluster, Reason.RUNNING, "deletion continues when " + name + " is complete"));
            case COMPLETE -> release(cluster, Reason.COMPLETED, name + " is its final backup");
            case FAILED ->
                report(
                        cluster,
                        Reason.BACKUP_REFUSED,
                        "deletion is blocked: " + name + " failed: "
                                + quoted(found.get().getStatus().message())
                                + "; delete that EtcdBackup to try again, or "
                                + skipHint(cluster));
            case UNRELATED ->
                report(
                        cluster,
                        Reason.BACKUP_REFUSED,
                        "deletion is blocked: " + name + " predates the deletion or has another source; delete it with"
                                + " deletionPolicy: Retain to keep its snapshot, or "
                                + skipHint(cluster));
        }
    }

    private void createBackup(FinalBackup desired) {
        HasMetadata cluster = desired.cluster();
        try {
            AdmissionPolicies.require(client, "this etcd", "final-backup-access");
            client.resource(desired.resource()).create();
            LOG.atInfo()
                    .addKeyValue("cluster", name(cluster))
                    .log("the cluster is being deleted; created final backup {}", desired.name());
        } catch (ProblemException e) {
            report(cluster, e.reason(), "deletion is blocked: " + e.userMessage() + "; or " + skipHint(cluster));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return; // another controller was faster
            }
            if (isNamespaceTerminating(e)) {
                skipForTerminatingNamespace(cluster);
                return;
            }
            if (!ApiRejection.needsUserAction(e)) {
                throw e;
            }
            report(
                    cluster,
                    Reason.BACKUP_REFUSED,
                    "deletion is blocked: the final backup was rejected: "
                            + NamespacePermissions.missing(e)
                                    .map(ProblemException::userMessage)
                                    .orElseGet(() -> quoted(ApiRejection.message(e)) + "; correct the annotation")
                            + ", or " + skipHint(cluster));
        }
    }

    /**
     * Skips the backup. A terminating namespace deletes the pods and accepts no new objects, so the finalizer would
     * block it forever.
     */
    private void skipForTerminatingNamespace(HasMetadata cluster) {
        String namespace = cluster.getMetadata().getNamespace();
        String sentence = "EtcdCluster " + cluster.getMetadata().getName()
                + " was deleted with its namespace, so no final backup could be taken; delete clusters before their namespace";
        Namespace place = client.namespaces().withName(namespace).get();
        if (place != null) {
            events.report(place, "FinalBackup", Reason.BACKUP_REFUSED, sentence);
        }
        LOG.atWarn().addKeyValue("cluster", name(cluster)).log("{}", sentence);
        removeFinalizer(cluster);
    }

    private void release(HasMetadata cluster, Reason reason, String why) {
        removeFinalizer(cluster);
        report(cluster, reason, "deletion continues: " + why);
    }

    private void removeFinalizer(HasMetadata cluster) {
        String patch = Serialization.asJson(Map.of(
                "metadata",
                Map.of(
                        "finalizers",
                        cluster.getMetadata().getFinalizers().stream()
                                .filter(one -> !one.equals(MetadataKeys.FINAL_BACKUP_FINALIZER))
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
    private void report(HasMetadata cluster, Reason reason, String sentence) {
        if (!sentence.equals(lastMessages.put(cluster.getMetadata().getUid(), sentence))) {
            LOG.atInfo().addKeyValue("cluster", name(cluster)).log("{}", sentence);
            events.report(cluster, "FinalBackup", reason, sentence);
        }
    }

    private static boolean isNamespaceTerminating(KubernetesClientException refusal) {
        return Optional.ofNullable(refusal.getStatus())
                .flatMap(status -> Optional.ofNullable(status.getDetails()))
                .flatMap(details -> Optional.ofNullable(details.getCauses()))
                .filter(causes -> causes.stream().anyMatch(cause -> NAMESPACE_TERMINATING.equals(cause.getReason())))
                .isPresent();
    }

    /** Truncates a message so that the Event has room for the next step. */
    private static String quoted(@Nullable String message) {
        return StatusText.truncate(String.valueOf(message), MAX_QUOTE_LENGTH);
    }

    private static String skipHint(HasMetadata cluster) {
        return "skip the final backup: kubectl -n " + cluster.getMetadata().getNamespace()
                + " annotate etcdclusters.operator.etcd.io "
                + cluster.getMetadata().getName() + " " + MetadataKeys.FINAL_BACKUP_FINALIZER + "-";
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
