package dev.rekindle.testing.kubernetes;

import dev.rekindle.testing.TestCache;
import java.nio.file.Path;

/** Which kube-apiserver the tests run against. */
enum KubernetesRelease {
    /** The release that all tests run against. */
    DEFAULT("kube-api"),
    /** The oldest release that {@code config/before-1.36} supports. It has no mutating policies. */
    OLDEST("kube-api-1.30");

    /**
     * Selects a release by its name in {@code hack/tools --list}: {@code
     * -Dtests.java=-Drekindle.kubernetes=kube-api-1.30}.
     */
    private static final String PROPERTY = "rekindle.kubernetes";

    private final String tool;

    KubernetesRelease(String tool) {
        this.tool = tool;
    }

    static KubernetesRelease selected() {
        String tool = System.getProperty(PROPERTY, DEFAULT.tool);
        for (KubernetesRelease release : values()) {
            if (release.tool.equals(tool)) {
                return release;
            }
        }
        throw new IllegalArgumentException(
                PROPERTY + " is " + tool + "; known are " + DEFAULT.tool + ", " + OLDEST.tool);
    }

    Path apiServer() {
        return TestCache.binary(tool, "kube-apiserver");
    }
}
