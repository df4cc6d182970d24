package dev.rekindle.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.kubectl.KubectlRekindle;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Prints first paint and memory with 500 etcds and 10,000 backups. The console is a process with the launcher's options. */
@Tag("soak")
@ApiServer
class ConsoleScaleIT {
    private static final int NAMESPACES = 50;
    private static final int ETCDS = 500;
    private static final int BACKUPS_PER_ETCD = 20;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void pagesThroughAllEtcds(KubernetesApi api, @TempDir Path directory) throws IOException {
        var cluster = ReportedCluster.install(api);
        IntStream.range(0, NAMESPACES).forEach(number -> cluster.namespace("fleet-" + number));
        assertThat(IntStream.range(0, ETCDS)
                        .boxed()
                        .gather(Gatherers.mapConcurrent(4, number -> create(cluster, number))))
                .hasSize(ETCDS);
        Path output = directory.resolve("output");
        try (var chromium = new Chromium();
                Tab tab = chromium.newTab(Tab.Input.MOUSE)) {
            Process console = new ProcessBuilder(Stream.concat(
                                    program(),
                                    Stream.of(
                                            "console",
                                            "--no-browser",
                                            "--kubeconfig=" + cluster.kubeconfig(api.admin(), "default")))
                            .toList())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                Await.until(
                        "the console to start",
                        Duration.ofMinutes(1),
                        () -> read(output).contains("Ctrl-C"),
                        () -> read(output));
                String url = read(output).replaceFirst("(?s).* is at (\\S+).*", "$1");
                Instant start = Instant.now();
                tab.signIn(url, read(output).replaceFirst("(?s).*code: (\\S+).*", "$1"));
                report(
                        tab,
                        "first overview, complete "
                                + Duration.between(start, Instant.now()).toMillis()
                                + " ms after the sign-in page was opened");
                measure(tab);
                System.out.println(read(Path.of("/proc/" + console.pid() + "/status"))
                        .replaceFirst("(?s).*VmHWM:\\s*([^\n]*).*", "peak memory: $1"));
            } finally {
                console.destroy();
            }
        }
    }

    private static void measure(Tab tab) {
        assertThat(tab.text("#counts")).contains(ETCDS + " Protected");
        var seen = new HashSet<>(tab.page().locator("tbody th").allInnerTexts());
        while (tab.controls().contains("Next")) {
            report(tab.follow("Next"), "next page");
            seen.addAll(tab.page().locator("tbody th").allInnerTexts());
        }
        assertThat(seen).hasSize(ETCDS);
        report(tab.open("/?q=etcd-49"), "search");
        report(tab.open("/etcds/fleet-7/statefulset/etcd-7"), "one etcd");
        assertThat(tab.page().locator("#backups tbody tr").count()).isEqualTo(BACKUPS_PER_ETCD);
        report(tab.open("/activity"), "activity");
    }

    private static int create(ReportedCluster cluster, int number) {
        String namespace = "fleet-" + number % NAMESPACES;
        String etcd = "etcd-" + number;
        cluster.statefulSet(namespace, etcd);
        String label = cluster.schedule(namespace, etcd, etcd + "-0", ReportedCluster.ready(true, "ok"));
        for (int age = 0; age < BACKUPS_PER_ETCD; age++) {
            cluster.backup(namespace, etcd + "-" + age, etcd, label, ReportedCluster.verified(age, 40_000));
        }
        return number;
    }

    /** REKINDLE_PLUGIN names an installed kubectl-rekindle to measure instead. */
    private static Stream<String> program() {
        return Optional.ofNullable(System.getenv("REKINDLE_PLUGIN"))
                .map(Stream::of)
                .orElseGet(() -> Stream.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@../../packaging/java.options",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KubectlRekindle.class.getName()));
    }

    private static void report(Tab tab, String what) {
        Object paint = tab.page().evaluate("""
                () => new Promise(done => new PerformanceObserver(list => done(Math.round(list.getEntries()[0].startTime)))
                        .observe({type: "paint", buffered: true}))""");
        System.out.println(what + ": first paint after " + paint + " ms");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
