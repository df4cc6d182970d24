package dev.rekindle.controller.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes objects that a restore of the control plane has brought back. A resourceVersion is the etcd revision of the
 * object's last write, and such a restore raises the revision by a billion, plus one for each millisecond of the backup's age.
 */
public final class ControlPlaneRestores {
    /** Starts the message of work that ends for this cause. */
    public static final String CAUSE = "the control plane was restored from a backup in which this was unfinished";

    private static final long MIN_BUMP = 1_000_000_000;

    /** Longer numbers are timestamps in microseconds or nanoseconds, from a store that is not etcd. */
    private static final Pattern REVISION = Pattern.compile("[0-9]{1,15}");

    private ControlPlaneRestores() {}

    /**
     * Returns whether the object was last written before a restore of the control plane. Any write erases the evidence, even
     * that of a finalizer, so the first one must record the verdict.
     *
     * @param live read from the API server, with its managed fields
     */
    public static boolean predates(KubernetesClient client, HasMetadata live) {
        return predates(live.getMetadata(), currentVersion(client, live), Instant.now());
    }

    /** A busy cluster also gets a billion revisions ahead within weeks, but not at more than one each millisecond. */
    static boolean predates(ObjectMeta object, String current, Instant now) {
        long idleMillis = Duration.between(lastWrite(object), now).toMillis();
        return distance(object.getResourceVersion(), current) >= Math.max(MIN_BUMP, idleMillis);
    }

    /** Returns whether the control plane was restored between two resourceVersions of work that takes days at most. */
    public static boolean isBetween(@Nullable String earlier, String later) {
        return distance(earlier, later) >= MIN_BUMP;
    }

    /** Reads the current resourceVersion of the object's store, from a consistent list. */
    public static String currentVersion(KubernetesClient client, HasMetadata object) {
        return client.resources(object.getClass())
                .inNamespace(object.getMetadata().getNamespace())
                .withField("metadata.name", object.getMetadata().getName())
                .list()
                .getMetadata()
                .getResourceVersion();
    }

    /** Returns the number of revisions between two resourceVersions, or 0 if they are not revisions. */
    static long distance(@Nullable String from, String to) {
        return from != null
                        && REVISION.matcher(from).matches()
                        && REVISION.matcher(to).matches()
                ? Long.parseLong(to) - Long.parseLong(from)
                : 0;
    }

    private static Instant lastWrite(ObjectMeta object) {
        return Stream.concat(
                        Stream.of(object.getCreationTimestamp(), object.getDeletionTimestamp()),
                        object.getManagedFields().stream().map(ManagedFieldsEntry::getTime))
                .filter(Objects::nonNull)
                .map(Instant::parse)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}
