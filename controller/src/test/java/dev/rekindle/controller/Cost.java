package dev.rekindle.controller;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/**
 * The resources that the controller used in a period.
 *
 * @param calls to the API server, from its audit log
 * @param peakBytes peak resident memory in bytes
 */
record Cost(Duration time, long calls, long peakBytes) {
    /** The part of the memory limit in config/manager that one namespace may use. The rest is for the spare slots. */
    static final long MEMORY_LIMIT = 768L << 20;

    /** Waits for a condition that lists hundreds of resources, which must not become the load that is measured. */
    static void await(String what, BooleanSupplier condition) {
        Await.until(what, Duration.ofMinutes(30), Duration.ofSeconds(5), condition, () -> "");
    }

    /** Measures the controller while the action runs. */
    static Cost of(KubernetesApi api, ControllerProcess controller, Runnable work) throws IOException {
        long before = api.calls(Installation.ACCOUNT).size();
        Instant begun = Instant.now();
        work.run();
        return new Cost(
                Duration.between(begun, Instant.now()),
                api.calls(Installation.ACCOUNT).size() - before,
                peakMemory(controller.pid()));
    }

    void print(String what, int resources) {
        System.out.printf(
                "%s: %d s, %.1f calls each, at most %d MiB of memory%n",
                what, time.toSeconds(), (double) calls / resources, peakBytes >> 20);
    }

    /** The kernel's high-water mark of resident memory. */
    static long peakMemory(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc", String.valueOf(pid), "status")).stream()
                        .filter(line -> line.startsWith("VmHWM:"))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                        .findFirst()
                        .orElseThrow()
                << 10;
    }
}
