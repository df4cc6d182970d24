package dev.rekindle.e2e.restore;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Steps the clock of only the installed controller while it runs, as NTP would. Debian's libfaketime and its offset
 * file are mounted into the pod.
 *
 * @param name the Deployment, whose only container is named {@code controller}
 */
record ControllerClock(KubernetesClient admin, String namespace, String name) {
    private static final Path LIBRARIES = Path.of("/usr/lib");
    private static final String MAP = "moved-clock";

    /** How long the kubelet and the library may take to pick up a new offset. */
    static final Duration MOVES_WITHIN = Duration.ofMinutes(2);

    /** Rolls out a pod with an adjustable clock, initially correct. */
    void mount() {
        admin.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName(MAP)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withData(Map.of("offset", "+0"))
                        .withBinaryData(
                                Map.of("libfaketime.so", Base64.getEncoder().encodeToString(library())))
                        .build())
                .serverSideApply();
        admin.apps()
                .deployments()
                .inNamespace(namespace)
                .withName(name)
                .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), """
                        spec:
                          template:
                            spec:
                              volumes:
                              - {name: clock, configMap: {name: moved-clock}}
                              containers:
                              - name: controller
                                volumeMounts:
                                - {name: clock, mountPath: /clock, readOnly: true}
                                env:
                                - {name: LD_PRELOAD, value: /clock/libfaketime.so}
                                - {name: FAKETIME_TIMESTAMP_FILE, value: /clock/offset}
                                - {name: FAKETIME_CACHE_DURATION, value: "1"}
                                - {name: FAKETIME_DONT_RESET, value: "1"}
                                - {name: FAKETIME_DONT_FAKE_MONOTONIC, value: "1"}
                                # Else each wait of Java's is over at once, and its threads take all processors.
                                - {name: FAKETIME_FORCE_MONOTONIC_FIX, value: "0"}
                                - {name: FAKETIME_DISABLE_SHM, value: "1"}
                        """);
    }

    /** Deletes the mounted files. No pod may use them any more. */
    void unmount() {
        admin.configMaps().inNamespace(namespace).withName(MAP).delete();
    }

    /** Sets the offset, which may be negative. It takes effect within {@link #MOVES_WITHIN}. */
    void setOffset(Duration offset) {
        admin.configMaps()
                .inNamespace(namespace)
                .withName(MAP)
                .edit(map -> new ConfigMapBuilder(map)
                        .addToData("offset", "%+d".formatted(offset.toSeconds()))
                        .build());
    }

    private static byte[] library() {
        try (Stream<Path> files =
                Files.find(LIBRARIES, 3, (file, _) -> file.endsWith(Path.of("faketime", "libfaketimeMT.so.1")))) {
            return Files.readAllBytes(files.findFirst()
                    .orElseThrow(() -> new AssertionError(
                            "libfaketime is missing; install it (Debian: apt-get install libfaketime)")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
