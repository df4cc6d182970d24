package dev.rekindle.controller.restore.machine;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.restore.steps.EndingRestore;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.Problems.ApiRejection;
import dev.rekindle.controller.status.Problems.NamespacePermissions;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/** A round of a restore that ended with an exception, such as a request that a webhook rejects. It is retried. */
record FailedRound(RuntimeException failure) {
    private static final String PREFIX = "a step fails: ";

    /** Returns whether the status says that the previous round failed too. */
    static boolean isReportedIn(EndingRestore ending) {
        return ending.draft().message().contains(ending.separator() + PREFIX);
    }

    /** Conflicts, throttling and lost connections usually pass, and are not worth a status write. */
    boolean isLikelyToLast() {
        return !(failure instanceof KubernetesClientException e)
                || ApiRejection.needsUserAction(e)
                || e.getCode() >= HttpURLConnection.HTTP_INTERNAL_ERROR;
    }

    /** Quotes the API server, except about a Secret: the response may quote the ticket. */
    String describe() {
        if (failure instanceof KubernetesClientException e
                && e.getStatus() != null
                && !"secrets".equals(e.getResourcePlural())) {
            return PREFIX
                    + NamespacePermissions.missing(e)
                            .map(ProblemException::userMessage)
                            .orElseGet(() -> ApiRejection.message(e));
        }
        return PREFIX + Problems.of(failure, Reason.OBJECT_NOT_FOUND).userMessage();
    }
}
