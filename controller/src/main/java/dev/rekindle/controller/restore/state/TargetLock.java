package dev.rekindle.controller.restore.state;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Acquires and releases the lock annotation on a target by compare-and-swap. The patch changes only this annotation and
 * applies only to the version that was read.
 */
public final class TargetLock {
    /** Conflicts are common, because the target's controller keeps writing its status. */
    private static final int MAX_TRIES = 10;

    private final KubernetesClient client;

    public TargetLock(KubernetesClient client) {
        this.client = client;
    }

    /** Locks the target against other restores. A target that does not exist yet is locked as soon as it appears. */
    public StepResult lockTarget(RestoreContext context) {
        return switch (acquire(context.target().reference(), context.lock())) {
            case LockOutcome.Held() -> new StepResult.Done();
            case LockOutcome.Busy(String holder) ->
                new StepResult.Wait(
                        Reason.TARGET_BUSY,
                        context.target().reference().text() + " is locked by restore " + holder
                                + "; wait for it, or cancel it");
            case LockOutcome.Absent() ->
                context.isNewTarget()
                        ? new StepResult.Done()
                        : new StepResult.Failed(
                                Reason.TARGET_CHANGED,
                                context.target().reference().text()
                                        + " is gone or being deleted; create another EtcdRestore once it exists");
        };
    }

    /** Acquires the lock. A lock whose restore is deleted or finished counts as free. */
    public LockOutcome acquire(TargetReference target, RestoreLock lock) {
        for (int i = 0; i < MAX_TRIES; i++) {
            GenericKubernetesResource found = resource(target).get();
            if (found == null || found.isMarkedForDeletion()) {
                return new LockOutcome.Absent();
            }
            Optional<String> existing = annotation(found);
            if (existing.filter(lock.text()::equals).isPresent()) {
                return new LockOutcome.Held();
            }
            if (existing.isPresent() && isAlive(target, existing.get())) {
                return new LockOutcome.Busy(existing.get());
            }
            if (swap(target, found, lock.text())) {
                return new LockOutcome.Held();
            }
        }
        throw new KubernetesClientException("the lock on " + target.text()
                + " could not be acquired: the object changed " + MAX_TRIES + " times in a row");
    }

    /** Releases the lock only if this restore holds it. */
    public void release(TargetReference target, RestoreLock lock) {
        for (int i = 0; i < MAX_TRIES; i++) {
            GenericKubernetesResource found = resource(target).get();
            if (found == null || annotation(found).filter(lock.text()::equals).isEmpty() || swap(target, found, null)) {
                return;
            }
        }
        throw new KubernetesClientException("the lock on " + target.text()
                + " could not be released: the object changed " + MAX_TRIES + " times in a row");
    }

    private boolean isAlive(TargetReference target, String text) {
        Optional<RestoreLock> other = RestoreLock.parse(text);
        if (other.isEmpty()) {
            return true;
        }
        EtcdRestore holder = client.resources(EtcdRestore.class)
                .inNamespace(target.namespace())
                .withName(other.get().restore())
                .get();
        return holder != null
                && other.get().uid().equals(holder.getMetadata().getUid())
                && !RestoreStatusStore.isTerminal(holder);
    }

    /** Returns false if the object changed since it was read. */
    private boolean swap(TargetReference target, GenericKubernetesResource found, @Nullable String value) {
        var annotations = new TreeMap<String, @Nullable String>();
        annotations.put(RestoreLock.ANNOTATION, value);
        Map<String, Object> patch = Map.of(
                "metadata",
                Map.of("resourceVersion", found.getMetadata().getResourceVersion(), "annotations", annotations));
        try {
            resource(target)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            client.getKubernetesSerialization().asJson(patch));
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    private static Optional<String> annotation(GenericKubernetesResource found) {
        return Optional.ofNullable(found.getMetadata().getAnnotations()).map(all -> all.get(RestoreLock.ANNOTATION));
    }

    private Resource<GenericKubernetesResource> resource(TargetReference target) {
        return client.genericKubernetesResources(target.apiVersion(), target.kind())
                .inNamespace(target.namespace())
                .withName(target.name());
    }

    /** The result of trying to lock a target. */
    public sealed interface LockOutcome {

        /** This restore holds the lock. */
        record Held() implements LockOutcome {}

        /** Another restore holds the lock; {@code holder} is the annotation's value. */
        record Busy(String holder) implements LockOutcome {}

        /** The target does not exist or is being deleted. */
        record Absent() implements LockOutcome {}
    }
}
