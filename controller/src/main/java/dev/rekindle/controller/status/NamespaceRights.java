package dev.rekindle.controller.status;

import dev.rekindle.api.Reason;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Distinguishes a namespace that has not granted Rekindle access from an installation that lacks permissions. */
public final class NamespaceRights {
    /** The API groups that {@code config/namespace} covers. The installation grants all other permissions. */
    private static final Set<String> GROUPS = Set.of("", "apps", "operator.etcd.io");

    /** The API server's message for a missing permission (kubernetes, {@code responsewriters.ForbiddenStatusError}). */
    private static final Pattern DENIED = Pattern.compile(
            "User \"(?<user>[^\"]*)\" cannot \\S+ resource \"[^\"]*\" in API group \"(?<group>[^\"]*)\" in the namespace \"(?<namespace>[^\"]+)\"");

    /** The message of {@code config/policy/access.yaml} when it rejects a schedule's EtcdBackup. */
    private static final Pattern REFUSED = Pattern.compile(
            "'backup-access\\.rekindle\\.dev'.* needs the verb .* in namespace (?<namespace>[-a-z0-9]+)");

    private NamespaceRights() {}

    /** Returns a problem with the command to run, if the failure means that a namespace has not granted access. */
    public static Optional<ProblemException> missing(KubernetesClientException failure) {
        return failure.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                ? namespace(Refusal.said(failure))
                        .map(name -> new ProblemException(Reason.NAMESPACE_NOT_ENABLED, sentence(name), failure))
                : Optional.empty();
    }

    private static String sentence(String namespace) {
        return "Rekindle has no rights in namespace " + namespace + "; run: kubectl apply -n " + namespace
                + " -k config/namespace";
    }

    private static Optional<String> namespace(String answer) {
        Matcher refused = REFUSED.matcher(answer);
        if (refused.find()) {
            return Optional.of(refused.group("namespace"));
        }
        Matcher denied = DENIED.matcher(answer);
        return denied.find() && GROUPS.contains(denied.group("group")) && !isInstalledIn(denied)
                ? Optional.of(denied.group("namespace"))
                : Optional.empty();
    }

    /** The installation itself grants access to the controller's own namespace. */
    private static boolean isInstalledIn(Matcher denied) {
        return denied.group("user").startsWith("system:serviceaccount:" + denied.group("namespace") + ":");
    }
}
