package dev.rekindle.e2e;

import dev.rekindle.testing.Await;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** Edits objects that controllers also write. */
public final class Edits {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int CONFLICT = 409;

    private Edits() {}

    /** Edits an object, and retries on a conflict. */
    public static <T> void edit(Resource<T> resource, UnaryOperator<T> change) {
        Await.pollSlowly("a change without a conflict", DEADLINE, () -> {
            try {
                resource.edit(change);
                return true;
            } catch (KubernetesClientException e) {
                if (e.getCode() != CONFLICT) {
                    throw e;
                }
                return false;
            }
        });
    }
}
