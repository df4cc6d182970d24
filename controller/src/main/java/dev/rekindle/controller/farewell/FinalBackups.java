package dev.rekindle.controller.farewell;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.events.Events;
import dev.rekindle.controller.kube.EtcdClusters;
import dev.rekindle.controller.status.NamespaceRights;
import dev.rekindle.controller.status.ProblemException;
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
 * Looks every few seconds for EtcdClusters that are being deleted and are held by {@link #MARK}, has an EtcdBackup taken of each, and lets it go once that is
 * complete. A policy puts the finalizer there and takes it away with the annotation ({@code config/final-backup}); where that is not installed, nobody is asked
 * for anything. Two at once do what one would: the EtcdBackup's name follows from the cluster.
 */
public final class FinalBackups implements AutoCloseable {
    /** The annotation, whose value is the name of a destination, and the finalizer. */
    static final String MARK = "rekindle.dev/final-backup";

    private static final Logger LOG = LoggerFactory.getLogger(FinalBackups.class);

    /** In pauses: how often is looked whether the policy was installed. */
    private static final int INSTALLED_EVERY = 10;

    private static final int QUOTED = 400;
    private static final String POLICY =
            "/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicies/final-backup.rekindle.dev";
    private static final String NAMESPACE_GOES = "NamespaceTerminating";

    private final KubernetesClient client;
    private final Events events;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("final-backups").factory());

    /** By uid, what was last said of a cluster. Only its thread looks. */
    private final Map<String, String> told = new HashMap<>();

    private int looks;
    private boolean installed;

    private FinalBackups(KubernetesClient client, Events events) {
        this.client = client;
        this.events = events;
    }

    /** Begins to look, with this pause between two looks. Client and events stay the caller's. */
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
            installed = false; // asked again after a while, so that the log does not fill
            LOG.atWarn().log("cannot look for EtcdClusters that wait for a final backup: {}", e.getMessage());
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

    /** One that was annotated before the policy was in force, if only by a second. */
    private static boolean isOverlooked(HasMetadata cluster) {
        return cluster.getMetadata().getDeletionTimestamp() == null
                && destination(cluster).isPresent()
                && !cluster.getMetadata().getFinalizers().contains(MARK);
    }

    private static Optional<String> destination(HasMetadata cluster) {
        return Optional.ofNullable(cluster.getMetadata().getAnnotations()).map(all -> all.get(MARK));
    }

    /** One that fails holds up no other. */
    private static void safely(GenericKubernetesResource cluster, Consumer<GenericKubernetesResource> step) {
        try {
            step.accept(cluster);
        } catch (RuntimeException e) {
            LOG.atWarn().addKeyValue("cluster", name(cluster)).log("its final backup waits: {}", e.getMessage());
        }
    }

    /** A write that changes nothing has the policy look at it, which alone sets finalizers. */
    private void hold(GenericKubernetesResource cluster) {
        patch(cluster, "{}");
    }

    private void lead(GenericKubernetesResource cluster) {
        String destination = destination(cluster).orElse("");
        if (destination.isEmpty()) {
            letGo(cluster, Reason.CANCELLED, "nobody asks for a final backup any more");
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
                                        "it does not go yet, since " + name + " has failed and is tried again: "
                                                + quoted(failure) + "; mend that, or " + wayOut(cluster)),
                                () -> tell(cluster, Reason.RUNNING, "it goes as soon as " + name + " is complete"));
            case COMPLETE -> letGo(cluster, Reason.COMPLETED, name + " is its final backup");
            case FAILED ->
                tell(
                        cluster,
                        Reason.BACKUP_REFUSED,
                        "it does not go, since " + name + " failed: "
                                + quoted(found.get().getStatus().message()) + "; delete that to have another taken, or "
                                + wayOut(cluster));
            case ANOTHER ->
                tell(
                        cluster,
                        Reason.BACKUP_REFUSED,
                        "it does not go, since " + name + " is none of now and of this cluster; delete that with"
                                + " deletionPolicy: Retain, so that its snapshot stays, or "
                                + wayOut(cluster));
        }
    }

    private void ask(FinalBackup wanted) {
        HasMetadata cluster = wanted.cluster();
        try {
            client.resource(wanted.resource()).create();
            LOG.atInfo().addKeyValue("cluster", name(cluster)).log("is being deleted; {} is asked for", wanted.name());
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
                    "it does not go, since its final backup is refused: "
                            + NamespaceRights.missing(e)
                                    .map(ProblemException::sentence)
                                    .orElseGet(() -> quoted(Refusal.said(e)) + "; correct the annotation")
                            + ", or " + wayOut(cluster));
        }
    }

    /** Its pods are deleted with everything else there, and nothing can be created any more: to hold it would only hold the namespace, for ever. */
    private void goesWithItsNamespace(HasMetadata cluster) {
        String namespace = cluster.getMetadata().getNamespace();
        String sentence = "EtcdCluster " + cluster.getMetadata().getName()
                + " went with its namespace, in which no final backup could be taken; delete clusters before their namespace";
        Namespace place = client.namespaces().withName(namespace).get();
        if (place != null) {
            events.tell(place, "FinalBackup", Reason.BACKUP_REFUSED, sentence);
        }
        LOG.atWarn().addKeyValue("cluster", name(cluster)).log("{}", sentence);
        takeFinalizer(cluster);
    }

    private void letGo(HasMetadata cluster, Reason reason, String why) {
        takeFinalizer(cluster);
        tell(cluster, reason, "it is let go: " + why);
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

    /** Where it is gone already there is nothing to do. */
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

    /** Once, as long as nothing else is to be said of it. */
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

    /** Short enough for an Event to end with what to do. */
    private static String quoted(@Nullable String message) {
        return Sentences.fitted(String.valueOf(message), QUOTED);
    }

    private static String wayOut(HasMetadata cluster) {
        return "let it go without one: kubectl -n " + cluster.getMetadata().getNamespace()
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
