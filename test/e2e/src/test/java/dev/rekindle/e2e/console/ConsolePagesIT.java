package dev.rekindle.e2e.console;

import static dev.rekindle.e2e.console.ReportedCluster.quoted;
import static dev.rekindle.e2e.console.ReportedCluster.ready;
import static dev.rekindle.e2e.console.ReportedCluster.verified;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.console.page.Display;
import dev.rekindle.console.page.EtcdId;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.fault.TcpFault;
import dev.rekindle.testing.fault.TcpFaultProxy;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What the pages show, and to whom. */
@ApiServer
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsolePagesIT {
    private static final String MARKUP =
            "<img src=x onerror=alert(1)></td></pre><script>alert(2)</script> \"a\" 'b' &amp;";
    private static final String HEBREW = "שלום עולם";
    private static final String HOSTILE = MARKUP + " " + HEBREW + " \u202Egnp.exe " + "w".repeat(120);
    private static final String LONG_TEXT = HOSTILE + "W".repeat(3000);

    private final Chromium chromium = new Chromium();

    @AfterAll
    void closeBrowser() {
        chromium.close();
    }

    @Test
    void leadsFromASpikeToTheTimeBeforeIt(KubernetesApi api) {
        var cluster = ReportedCluster.install(api);
        cluster.namespace("store");
        cluster.statefulSet("store", "orders");
        Instant end = Instant.now().truncatedTo(ChronoUnit.MINUTES);
        IntFunction<Instant> ago = minutes -> end.minus(Duration.ofMinutes(minutes));
        List<String> activity = IntStream.range(0, 90)
                .map(i -> i < 30 ? 700 - i * 17 : 89 - i)
                .mapToObj(age -> "{time: '%s', changes: %d, deletions: %d, before: '%s'}"
                        .formatted(
                                ago.apply(age),
                                age == 12 ? 5900 : 600 + age * age % 370,
                                age == 12 ? 5000 : 40,
                                // Two bursts began before the window and in the gap. The newest one is past the end.
                                ago.apply(Map.of(700, 721, 59, 160).getOrDefault(age, age))
                                        .plusSeconds(7)))
                .toList();
        String uid = cluster.create(
                "store",
                "EtcdBackupSchedule",
                "name: orders",
                "schedule: '@hourly', continuous: {window: 12h}, template: {source: {statefulSet: {name: orders}}, destination: {name: offsite}}",
                """
    %s, lastSuccess: {backup: orders-1, scheduledTime: '%3$s'},
    continuous: {recording: true, lagSeconds: 4, firstRestorableTime: '%s', lastRestorableTime: '%s', reportTime: '%3$s',
    gaps: [{from: '%s', to: '%s', cause: etcd compacted revisions before they were recorded}], activity: %s}
    """.formatted(ready(true, "ok"), ago.apply(720), end, ago.apply(170), ago.apply(150), activity));
        cluster.backup("store", "orders-1", "orders", "rekindle.dev/schedule-uid: " + uid, verified(0, 9_400));
        cluster.restore(
                "store",
                "built",
                "other",
                "",
                false,
                "phase: Completed, terminal: true, replay: {base: a.db, revision: 9, changes: 4, verifiedRevision: 9}");
        Instant before = ago.apply(12).plusSeconds(7);
        try (var console = RunningConsole.withoutBrowser(cluster.kubeconfig(api.admin(), "default"), "-n", "store");
                Tab tab = console.signIn(chromium, Tab.Input.MOUSE)) {
            assertThat(tab.follow("statefulset/orders").text("#changes-orders"))
                    .contains("1 gap; recording, lag 4s", "etcd compacted");
            assertThat(tab.page().locator("#spikes-orders tbody tr").count()).isOne();
            assertThat(tab.page()
                            .locator("#minutes-orders-" + ago.apply(700).getEpochSecond())
                            .textContent())
                    .contains("cannot be restored");
            assertThat(tab.page().locator("#minutes-orders a").count()).isEqualTo(87);
            assertThat(tab.expand("Bring back a part").text("#changes-orders pre"))
                    .contains("--from 's3://offsite/store/orders/?region=us-east-1' --at " + before);
            tab.assertAccessible()
                    .screenshot("changes")
                    .follow("Restore to just before this: " + Display.time(before))
                    .follow("Start the dry run");
            assertThat(cluster.list("store", "etcdrestores")
                            .findPath("pointInTime")
                            .toString())
                    .contains(before.toString(), "offsite");
            tab.open("/restores/store/built").awaitText("main", "HashKV confirms the keys up to revision 9");
            tab.open(EtcdId.CONTROL_PLANE.path() + "/restore?at=" + before).awaitText("#any-node", "--at " + before);
            tab.open("/etcds/store/statefulset/orders/schedule").page().check("[name=continuous]");
            tab.follow("Add the schedule")
                    .follow("Suspend orders-hourly")
                    .awaitText("#schedule-orders-hourly", "Every change of the last 2d");
        }
    }

    @Slow
    @Test
    void showsTheWorstFirstAndTheDropInKeys(KubernetesApi api) {
        var cluster = ReportedCluster.install(api);
        cluster.namespace("shop");
        Stream.of("billing", "catalog", "orders", "sessions").forEach(etcd -> cluster.statefulSet("shop", etcd));
        cluster.backup(
                "shop",
                "billing-1",
                "billing",
                cluster.schedule(
                        "shop",
                        "billing",
                        "billing-1",
                        ready(false, "its last backup failed: no member of billing answers")),
                verified(4, 18_200));
        cluster.backup(
                "shop",
                "billing-2",
                "billing",
                "",
                "phase: Failed, terminal: true, " + ready(false, "no member of billing answers"));
        cluster.backup(
                "shop",
                "catalog-1",
                "catalog",
                cluster.schedule("shop", "catalog", "catalog-1", ready(true, "ok")),
                verified(0, 9_400) + ", copies: [{destination: elsewhere, phase: Completed, attempts: 1}]");
        String drilled = """
                {result: Passed, startTime: '%s', recoveryMilliseconds: 41400, dataAtRiskSeconds: 8, destination: offsite,
                report: shop/catalog/drill_reports/1.html, steps: [{name: the backup restores, result: Passed, milliseconds: 39000},
                {name: it accepts writes, result: Passed, milliseconds: 2400}]}
                """.formatted(Instant.now().minus(Duration.ofHours(3)).truncatedTo(ChronoUnit.SECONDS));
        cluster.create(
                "shop",
                "EtcdRestoreDrill",
                "name: catalog",
                "source: {latest: {cluster: catalog}}",
                "lastRun: " + drilled + ", lastSuccess: " + drilled);
        String label = cluster.schedule("shop", "orders", "orders-8", ready(true, "ok"));
        for (int run = 1; run <= 8; run++) {
            cluster.backup(
                    "shop",
                    "orders-" + run,
                    "orders",
                    label,
                    verified(8 - run, (run < 7 ? 40_000 : 11_000) + run * 300).replace("a/b.db", run + ".db"));
        }
        try (var console = RunningConsole.withoutBrowser(cluster.kubeconfig(api.admin(), "default"), "-n", "shop");
                Tab tab = console.signIn(chromium, Tab.Input.MOUSE)) {
            assertThat(tab.page().locator("tbody tr").allInnerTexts())
                    .satisfiesExactly(
                            row -> assertThat(row)
                                    .contains(
                                            "billing",
                                            "Failing",
                                            "runs behind",
                                            "no member of billing answers",
                                            "kubectl describe"),
                            row -> assertThat(row).contains("sessions", "Unprotected", "add a schedule"),
                            row -> assertThat(row)
                                    .contains(
                                            "catalog",
                                            "Protected",
                                            "on schedule",
                                            "copy in elsewhere",
                                            "of every hour"),
                            row -> assertThat(row).contains("orders", "Protected", "13,400 keys"));
            tab.screenshot("overview").follow("statefulset/orders");
            assertThat(tab.text("#drop")).contains("from 41,800 to 13,100");
            assertThat(tab.expand("Bring back a part").text("#drop pre"))
                    .startsWith("rekindle recover --from 's3://offsite/6.db?region=us-east-1' --endpoints");
            assertThat(tab.text("#backup-orders-7"))
                    .contains("28,700 keys fewer (69%)", "every page", "offsite", "898800");
            tab.assertAccessible().screenshot("etcd").follow("Restore the backup before the drop");
            assertThat(tab.page().locator("[name=backup]").inputValue()).isEqualTo("orders-6");

            assertThat(tab.open("/etcds/shop/statefulset/catalog").text("#drills"))
                    .contains("last restored 3 h ago, back in 41 s", "2.4 s", "drill_reports/1.html");
            tab.assertAccessible()
                    .screenshot("drill")
                    .follow("Drill now")
                    .awaitText("#drills", "waiting for the controller");
            tab.open("/etcds/shop/statefulset/billing");
            assertThat(tab.text("#backup-billing-2")).contains("Failed", "no member of billing answers");

            tab.open("/etcds/shop/statefulset/orders/schedule")
                    .choose("Weekly")
                    .awaitText("#preview", "At 03:00 on Sunday (UTC)");
            tab.choose("Own cron").type("cron", "61 * * * *").awaitText("#preview", "is invalid");
            tab.follow("Add the schedule").awaitText("#problem", "'61 * * * *' is invalid");
            assertThat(cluster.list("shop", "etcdbackupschedules")).hasSize(3);
            tab.type("cron", "30 2 * * 1-5").type("timeZone", "Europe/Berlin").choose("Own numbers");
            tab.awaitText("#preview", "At 02:30 on Monday to Friday (Europe/Berlin)")
                    .awaitText("#preview", "About 10 backups, 2.3 GB.");
            assertThat(tab.page().locator("#next-runs li").allInnerTexts())
                    .hasSize(5)
                    .allMatch(run -> run.matches("(Mon|Tue|Wed|Thu|Fri) \\S+ 02:30 Europe/Berlin"));
            String yaml = tab.press("Copy the YAML").clipboard();
            tab.follow("Add the schedule");
            assertThat(cluster.list("shop", "etcdbackupschedules"))
                    .filteredOn(
                            schedule -> schedule.at("/metadata/name").asText().equals("orders-cron"))
                    .extracting(schedule -> schedule.get("spec"))
                    .containsExactly(new KubernetesSerialization()
                            .unmarshal(yaml, ObjectNode.class)
                            .get("spec"));
            tab.open("/etcds/shop/statefulset/orders/schedule").screenshot("schedule");
        }
    }

    @Slow
    @Test
    void everyPageKeepsTextAsTextAndIsAccessible(KubernetesApi api) {
        var cluster = ReportedCluster.install(api);
        String namespace = "n".repeat(63);
        String etcd = "e".repeat(48);
        String name = "b".repeat(63);
        String text = quoted(LONG_TEXT);
        String word = quoted(HOSTILE);
        cluster.namespace(namespace);
        cluster.statefulSet(namespace, etcd);
        cluster.destination(
                "d".repeat(63),
                ready(false, LONG_TEXT) + ", findings: [{check: %s, verdict: Bad, detail: %s}]".formatted(word, text));
        cluster.schedule(namespace, etcd, "gone", ready(false, LONG_TEXT));
        cluster.backup(
                namespace,
                name,
                etcd,
                "",
                verified(1, 5).replace("a/b.db", word).replace("3 of 3 members agree", text));
        cluster.backup(namespace, "failed", etcd, "", "phase: Failed, terminal: true, " + ready(false, LONG_TEXT));
        String author = "console.rekindle.dev/create: " + quoted(Instant.now() + " " + HOSTILE);
        String preflight = "terminal: true, preflight: {time: '%s', warnings: [%s], ".formatted(Instant.now(), word);
        cluster.restore(
                namespace,
                "refused",
                etcd,
                author,
                true,
                preflight
                        + "clear: false, obstacles: [{reason: Any, where: %s, message: %s}]}, phase: Refused, "
                                .formatted(word, text)
                        + ready(false, LONG_TEXT));
        cluster.restore(
                namespace,
                "passed",
                etcd,
                author,
                true,
                preflight
                        + "clear: true, keys: {message: %s}}, phase: Completed, ".formatted(text)
                        + ready(true, LONG_TEXT));
        cluster.restore(namespace, "done", etcd, author, false, """
                terminal: true, phase: Completed, members: [{pod: %1$s, role: Member, state: Proved, data: New, message: %2$s}],
                aftermath: {restart: [{what: %1$s, why: %2$s}]}, undo: {possible: true, message: %2$s},
                archives: [{pod: %1$s, path: %1$s, bytes: 62000000, state: Kept}],
                """.formatted(word, text) + ready(true, LONG_TEXT));
        String etcdPage = "/etcds/" + namespace + "/statefulset/" + etcd;
        String query = "?namespace=" + namespace;
        String typed = URLEncoder.encode(HOSTILE, UTF_8);
        Path kubeconfig = cluster.kubeconfig(
                api.user("<b>eve'", "system:masters"),
                HOSTILE,
                "default",
                api.server().url().toString());
        try (var console = RunningConsole.withoutBrowser(kubeconfig);
                Tab tab = chromium.newTab(Tab.Input.MOUSE)) {
            tab.page().navigate(console.url());
            tab.assertAccessible().signIn(console.url(), console.code());
            for (String path : List.of(
                    "/" + query,
                    "/?namespace=" + typed,
                    "/restores" + query,
                    "/destinations",
                    "/activity" + query,
                    etcdPage,
                    etcdPage + "/backup",
                    etcdPage + "/schedule?preset=cron&keep=own&cron=" + typed + "&timeZone=" + typed,
                    etcdPage + "/restore?target=new&backup=" + typed + "&newName=" + typed,
                    "/backups/" + namespace + "/" + name,
                    "/backups/" + namespace + "/" + name + "/delete",
                    "/backups/" + namespace + "/failed",
                    "/restores/" + namespace + "/refused",
                    "/restores/" + namespace + "/passed",
                    "/restores/" + namespace + "/done",
                    "/restores/" + namespace + "/done/undo")) {
                tab.open(path);
                for (String part : List.of(".cluster", "main")) {
                    assertThat(tab.page().locator(part).textContent())
                            .as("%s of %s", part, path)
                            .contains(MARKUP, HEBREW, "\\u202egnp.exe")
                            .doesNotContain("\u202E");
                }
                assertThat(tab.text("header")).contains("<b>eve'");
                assertThat(tab.page().locator("body img, body script, body b").count())
                        .as(path)
                        .isZero();
                tab.assertAccessible();
            }
            tab.open("/?q=" + typed);
            assertThat(tab.page().locator("[name=q]").inputValue()).startsWith(MARKUP);
        } finally {
            cluster.kubectl("delete", "etcdbackupdestinations.rekindle.dev", "d".repeat(63));
        }
    }

    /** Discovery cannot know what runs an etcd, and guesses an EtcdCluster. */
    @Test
    void restoresADiscoveredBackupIntoTheEtcdThatExists(KubernetesApi api) {
        var cluster = ReportedCluster.install(api);
        cluster.namespace("rebuilt");
        cluster.statefulSet("rebuilt", "etcd");
        cluster.create(
                "rebuilt",
                "EtcdBackup",
                "name: found",
                "source: {etcdCluster: {name: etcd}}, destination: {name: offsite}",
                "discovered: {backupUid: any, time: '" + Instant.now() + "'}, " + verified(1, 5));
        try (var console = RunningConsole.withoutBrowser(cluster.kubeconfig(api.admin(), "rebuilt"), "-n", "rebuilt");
                Tab tab = console.signIn(chromium, Tab.Input.MOUSE)) {
            tab.open("/backups/rebuilt/found").follow("Restore this backup").follow("Start the dry run");
        }

        assertThat(cluster.list("rebuilt", "etcdrestores")
                        .at("/0/spec/target/statefulSet/name")
                        .asText())
                .isEqualTo("etcd");
    }

    @Test
    void usersSeeAndChangeOnlyWhatTheirRolesAllow(KubernetesApi api) {
        var cluster = ReportedCluster.install(api);
        for (String namespace : List.of("mine", "theirs")) {
            cluster.namespace(namespace);
            cluster.statefulSet(namespace, "etcd");
            cluster.backup(
                    namespace,
                    "of-" + namespace,
                    "etcd",
                    cluster.schedule(namespace, "etcd", "of-" + namespace, ready(true, "ok")),
                    verified(0, 10));
        }
        cluster.restore(
                "mine",
                "running",
                "etcd",
                "",
                false,
                "phase: Restoring, undo: {possible: true, message: ok}, " + ready(false, "downloading"));
        cluster.bind("mine", "owner-1", "rekindle-backup-manager", "{kind: User, name: owner}");
        cluster.bind("mine", "owner-2", "rekindle-restorer", "{kind: User, name: owner}");
        cluster.bind("mine", "pipeline-1", "rekindle-backup-creator", "{kind: User, name: pipeline}");
        cluster.bind("mine", "pipeline-2", "rekindle-viewer", "{kind: User, name: pipeline}");
        String mine = "/etcds/mine/statefulset/etcd";
        String theirs = "/etcds/theirs/statefulset/etcd";
        Map<String, String> running = Map.of(
                "uid",
                cluster.list("mine", "etcdrestores").at("/0/metadata/uid").asText(),
                "confirm",
                "etcd");
        Map<String, String> backup = Map.of(
                "uid", cluster.list("mine", "etcdbackups").at("/0/metadata/uid").asText());
        Map<String, String> anywhere = Map.of("destination", "offsite", "source", "time");

        as(cluster, "owner", tab -> {
            assertThat(tab.text("#etcds")).contains("mine").doesNotContain("theirs");
            assertThat(tab.open(mine).controls())
                    .contains("Restore", "Back up now", "Add a schedule", "Suspend etcd", "Delete backup of-mine");
            assertThat(tab.open("/restores/mine/running").controls())
                    .contains("Cancel the restore", "Go back to the old data");
            assertThat(tab.open(mine + "/restore").text("main"))
                    .contains("The same etcd")
                    .doesNotContain("A new EtcdCluster");
            assertThat(tab.open("/destinations").text("main"))
                    .contains("offsite")
                    .doesNotContain("s3://");
            assertThat(tab.open("/backups/mine/of-mine")
                            .expand("Bring back a part")
                            .text("main"))
                    .contains("--from STORE_URL/a/b.db")
                    .doesNotContain("s3://", "may not");
            assertThat(tab.open(theirs).text("main")).contains("Not allowed").doesNotContain("of-theirs");
            assertThat(tab.open("/activity?namespace=theirs").text("main")).contains("You may not read the backups");
            for (String action : List.of("/backup", "/schedule", "/restore")) {
                assertForbidden(tab, "owner", theirs + action, anywhere);
            }
        });
        as(cluster, "pipeline", tab -> {
            assertThat(tab.open(mine).controls())
                    .containsOnly("Back up now", "Back up with options", "of-mine", "running", "statefulset/etcd");
            tab.follow("Back up now").awaitText("h1", "Backup etcd-");
            assertThat(tab.open("/restores/mine/running").controls()).containsOnly("statefulset/etcd");
            assertThat(tab.open(mine + "/restore").text("main")).contains("You may not restore");
            assertForbidden(tab, "pipeline", mine + "/restore", anywhere);
            assertForbidden(tab, "pipeline", mine + "/schedule", anywhere);
            assertForbidden(tab, "pipeline", "/schedules/mine/etcd/suspend", Map.of());
            assertForbidden(tab, "pipeline", "/backups/mine/of-mine/delete", backup);
            assertForbidden(tab, "pipeline", "/restores/mine/running/cancel", running);
            assertForbidden(tab, "pipeline", "/restores/mine/running/undo", running);
        });
        as(cluster, "stranger", tab -> {
            assertThat(tab.text("main")).contains("You may not list the backups in namespace mine");
            for (String path : List.of(mine, "/backups/mine/of-mine", "/restores", "/destinations")) {
                assertThat(tab.open(path).controls()).as(path).containsOnly("Back to the overview");
            }
            assertForbidden(tab, "stranger", mine + "/backup", anywhere);
            assertForbidden(tab, "stranger", mine + "/restore", anywhere);
        });

        assertThat(cluster.list("mine", "etcdbackups")).hasSize(2);
        assertThat(cluster.list("theirs", "etcdbackups")).hasSize(1);
        assertThat(cluster.list("theirs", "etcdrestores")).isEmpty();
        assertThat(cluster.list("mine", "etcdrestores").findValuesAsText("generation"))
                .containsExactly("1");
        assertThat(cluster.list("mine", "etcdbackupschedules").findValuesAsText("generation"))
                .containsExactly("1");
    }

    private void as(ReportedCluster cluster, String user, Consumer<Tab> actions) {
        try (var console = RunningConsole.withoutBrowser(
                        cluster.kubeconfig(cluster.api().user(user), "mine"));
                Tab tab = console.signIn(chromium, Tab.Input.MOUSE)) {
            actions.accept(tab);
        }
    }

    /** The words are the API server's, so it was the API server that refused. */
    private static void assertForbidden(Tab tab, String user, String path, Map<String, String> fields) {
        assertThat(tab.post(path, fields))
                .as(path)
                .startsWith("403 ")
                .contains("is forbidden: User \"" + user + "\" cannot");
    }

    @Test
    void saysThatTheApiServerIsSilentAndRecovers(KubernetesApi api) {
        var cluster = ReportedCluster.install(api);
        cluster.namespace("outage");
        cluster.statefulSet("outage", "before");
        try (var proxy = TcpFaultProxy.inFrontOf(api.server().url().getPort());
                var console = RunningConsole.withoutBrowser(
                        cluster.kubeconfig(api.admin(), "prod", "default", "https://127.0.0.1:" + proxy.port()),
                        "-n",
                        "outage",
                        "--request-timeout=12s");
                Tab tab = console.signIn(chromium, Tab.Input.KEYBOARD)) {
            proxy.arm(TcpFault.freeze(TcpFault.Direction.TO_SERVER, 0).withScope(TcpFault.Scope.EACH_CONNECTION))
                    .freezeAll();
            tab.page().navigate(console.url() + "restores");
            tab.awaitText("main", "has not answered yet");
            tab.page().navigate(console.url());
            tab.type("q", "half typed").awaitText("#notices", "does not answer in time");
            assertThat(tab.text("main")).contains("last known state", "statefulset/before");

            cluster.statefulSet("outage", "after");
            proxy.disarm();
            tab.awaitText("#etcds", "statefulset/after").settle();
            assertThat(tab.text("#notices")).isBlank();
            assertThat(tab.page().locator("[name=q]:focus").inputValue()).isEqualTo("half typed");
        }
    }

    @Test
    void opensTheBrowserThroughAPrivateFileThatWorksOnce(KubernetesApi api, @TempDir Path directory)
            throws IOException {
        Path opener = Files.writeString(
                directory.resolve("my browser"),
                "#!/bin/sh\nprintf %s \"$*\" >\"$0.part\"; mv \"$0.part\" \"$0.arguments\"\n");
        Files.setPosixFilePermissions(opener, PosixFilePermissions.fromString("rwx------"));
        Path arguments = directory.resolve("my browser.arguments");
        Map<String, String> environment = Map.of(
                "KUBECONFIG",
                ReportedCluster.install(api).kubeconfig(api.admin(), "default").toString(),
                "BROWSER",
                opener.toString());
        try (Tab tab = chromium.newTab(Tab.Input.MOUSE);
                Tab second = chromium.newTab(Tab.Input.MOUSE)) {
            try (var console = new RunningConsole(environment)) {
                Await.until("the browser to be started", Duration.ofMinutes(1), () -> Files.exists(arguments));
                Path file = Path.of(URI.create(Files.readString(arguments)));
                assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
                Path copy = Files.copy(file, directory.resolve("copy.html"));
                String code = Files.readString(file).replaceFirst("(?s).*value=\"([^\"]+).*", "$1");

                tab.page().navigate(file.toUri().toString());
                tab.awaitText("h1", "Overview");
                second.page().navigate(copy.toUri().toString());
                second.awaitText("#problem", "already used");

                assertThat(file).doesNotExist();
                assertThat(console.output() + file + tab.page().url()).doesNotContain(code);

                Await.until(
                        "the advice for a sandboxed browser",
                        Duration.ofMinutes(1),
                        () -> console.output().contains("click \"Print a code in the terminal\""));
                second.follow("Print a code in the terminal").signIn(console.url(), console.code());
                assertThat(console.code()).isNotEqualTo(code);
            }
            tab.awaitText("#offline", "The console does not answer");
        }
    }
}
