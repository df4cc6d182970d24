package dev.rekindle.kubectl.install;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.failure.PluginException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides which manifests an API server can take. */
final class KubernetesSupport {
    private static final int MIN_MINOR_VERSION = 30;
    private static final Pattern VERSION = Pattern.compile("v?1\\.(\\d{1,4})\\b.*");

    private KubernetesSupport() {}

    static void requireSupported(String version) {
        Matcher match = VERSION.matcher(version);
        if (match.matches() && Integer.parseInt(match.group(1)) < MIN_MINOR_VERSION) {
            throw new PluginException(
                    ExitCode.TARGET,
                    "KubernetesTooOld",
                    "the cluster runs Kubernetes " + version + ", and the operator's admission policies need 1."
                            + MIN_MINOR_VERSION + " or newer",
                    "upgrade the cluster, or back up without the operator: rekindle backup --help");
        }
    }

    /** Asks the server instead of comparing with 1.36, because a distribution may disable the API. */
    static boolean hasMutatingPolicies(ApiObjects api) {
        return api.read("/apis/" + ObjectKind.ADMISSION)
                .filter(group -> group.findValuesAsText("kind").contains("MutatingAdmissionPolicy"))
                .isPresent();
    }
}
