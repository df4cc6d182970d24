package dev.rekindle.controller.schedule;

import static java.util.Objects.requireNonNull;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.controller.ApiFixture;
import dev.rekindle.controller.backup.BackupReconciler;
import dev.rekindle.controller.backup.BackupSettings;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.controller.schedule.ScheduledBackup.ScheduleLabels;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.TemporaryDirectory;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.CrashingClient;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.Operator;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A schedule on a real API server with a manual clock. The test triggers each pass. Backups are simulated, or taken by
 * the real backup reconciler.
 */
final class ScheduleFixture implements AutoCloseable {
    private static final int MOST_LOOKS = 12;
    private static final BackupSettings.Intervals QUICK = new BackupSettings.Intervals(
            Duration.ofMillis(300), Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(3));

    final ApiFixture site;
    final ManualClock clock;
    private final KubernetesApi api;
    final Install install;
    private final TemporaryDirectory directory = TemporaryDirectory.create("schedules");
    private final LoopbackPort unreachableUrl = LoopbackPort.reserve();
    private Optional<Operator> operator = Optional.empty();
    private Optional<BackupReconciler> backups = Optional.empty();

    ScheduleFixture(KubernetesApi api, TestNamespace namespace) {
        this(api, namespace, Install.Pods.ofCluster(Optional.empty(), Map.of()));
    }

    ScheduleFixture(KubernetesApi api, TestNamespace namespace, Install.Pods pods) {
        this.api = api;
        this.site = ApiFixture.of(api, namespace);
        this.clock = new ManualClock(Instant.now().truncatedTo(ChronoUnit.SECONDS));
        this.install = new Install(
                site.namespace(),
                new Install.Directories(directory.directory("work"), Path.of("/no/token")),
                pods,
                AddressPolicy.Loopback.ALLOWED,
                List.of());
    }

    /** Returns the controller's account, the only one that may create scheduled backups. */
    private ApiUser account() {
        return new InstalledApi(api, site.namespace()).user();
    }

    /** Starts or restarts the backup reconciler, which then reconciles all backups. */
    void takeBackups() {
        stopBackups();
        KubernetesClient client = api.server().client(account());
        var reconciler = new BackupReconciler(
                client,
                new Destinations(client, install),
                install,
                new BackupSettings(2, Optional.empty(), QUICK, "1.2.3"),
                clock,
                backup -> {});
        var runs = new Operator(configuration -> configuration
                .withKubernetesClient(client)
                .withCloseClientOnStop(false)
                .checkingCRDAndValidateLocalModel(false));
        runs.register(
                reconciler,
                controller -> controller.withTriggerReconcilerOnAllEvents(true).settingNamespace(site.namespace()));
        runs.start();
        operator = Optional.of(runs);
        backups = Optional.of(reconciler);
    }

    /** Creates a schedule named hourly with additional spec lines, and sets the clock to its creation time. */
    EtcdBackupSchedule create(String destination, String url, String... lines) {
        site.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: hourly, namespace: %s}
                spec:
                  schedule: "0 * * * *"
                  template:
                    source: {endpoints: {name: edge, urls: ["%s"], discovery: NamedOnly}}
                    destination: {name: %s}
                """.formatted(site.namespace(), url, destination)
                + String.join("\n", lines).indent(2));
        EtcdBackupSchedule created = schedule();
        clock.set(Instant.parse(created.getMetadata().getCreationTimestamp()));
        return created;
    }

    /** Creates a schedule whose etcd and destination do not exist. */
    EtcdBackupSchedule createWithoutEtcd(String... lines) {
        return create("nowhere", unreachableUrl(), lines);
    }

    /** Returns a URL at which no etcd runs. */
    String unreachableUrl() {
        return "http://" + unreachableUrl;
    }

    EtcdBackupSchedule schedule() {
        return requireNonNull(resource());
    }

    private EtcdBackupSchedule resource() {
        return site.client()
                .resources(EtcdBackupSchedule.class)
                .inNamespace(site.namespace())
                .withName("hourly")
                .get();
    }

    EtcdBackupScheduleStatus status() {
        return requireNonNull(schedule().getStatus());
    }

    /** Applies a JSON merge patch to the schedule. */
    void change(String patch) {
        site.client()
                .resources(EtcdBackupSchedule.class)
                .inNamespace(site.namespace())
                .withName("hourly")
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    ScheduleReconciler controller(KubernetesClient client) {
        return new ScheduleReconciler(client, new Destinations(client, install), clock);
    }

    /** Reconciles until nothing changes, and returns the requeue delay. */
    Optional<Duration> reconcile() {
        return reconcile(controller(site.client()));
    }

    private Optional<Duration> reconcile(ScheduleReconciler controller) {
        String before = "";
        for (int i = 0; i < MOST_LOOKS; i++) {
            Optional<Duration> again = controller.reconcileOnce(site.namespace(), "hourly");
            String now = Serialization.asYaml(schedule()) + names();
            if (now.equals(before)) {
                return again;
            }
            before = now;
        }
        throw new AssertionError("it never comes to rest: " + before);
    }

    /** Reconciles with a simulated crash after this many writes. Returns whether the crash happened. */
    boolean reconcileAndCrash(int writes) {
        try (CrashingClient mortal = CrashingClient.of(api.server().config(account()), writes)) {
            reconcile(controller(mortal.client()));
            return false;
        } catch (RuntimeException e) {
            if (CrashingClient.isKilled(e)) {
                return true;
            }
            throw e;
        }
    }

    /** Reconciles once, changing the backup just before each attempt to delete it. Returns the requeue delay. */
    Optional<Duration> reconcileWithConflict(String backup) {
        var meddling = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                if ("DELETE".equals(request.method())) {
                    site.client().resource(requireNonNull(site.get(backup))).edit(found -> {
                        found.getMetadata().setAnnotations(Map.of("changed", "meanwhile"));
                        return found;
                    });
                }
            }
        };
        try (KubernetesClient meddled = new KubernetesClientBuilder()
                .withConfig(api.server().config(account()))
                .withHttpClientBuilderConsumer(builder -> builder.addOrReplaceInterceptor("meddle", meddling))
                .build()) {
            return controller(meddled).reconcileOnce(site.namespace(), "hourly");
        }
    }

    /** Moves the clock to a minute within the given {@link #hour}. */
    void moveClockTo(int hours, int minute) {
        Instant created = Instant.parse(schedule().getMetadata().getCreationTimestamp());
        clock.set(hour(created, hours).plus(Duration.ofMinutes(minute)));
    }

    /** Returns the nth full hour after the schedule's creation. */
    Instant hour(int hours) {
        return hour(Instant.parse(schedule().getMetadata().getCreationTimestamp()), hours);
    }

    private static Instant hour(Instant created, int hours) {
        return created.truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(hours));
    }

    /** Lists the EtcdBackups, oldest first. */
    List<EtcdBackup> backups() {
        return site.client().resources(EtcdBackup.class).inNamespace(site.namespace()).list().getItems().stream()
                .sorted((one, other) ->
                        ScheduledBackup.scheduledTime(one).compareTo(ScheduledBackup.scheduledTime(other)))
                .toList();
    }

    static StoredObjectReport object(EtcdBackup backup) {
        return requireNonNull(backup.getStatus().object());
    }

    List<String> names() {
        return backups().stream().map(backup -> backup.getMetadata().getName()).toList();
    }

    String name(int hours) {
        return ScheduleLabels.name(ScheduleId.of(schedule()), hour(hours));
    }

    /** Writes a status as the backup reconciler does. */
    void writeStatus(String backup, String status) {
        EtcdBackup found = requireNonNull(site.get(backup));
        EtcdBackup played = Serialization.unmarshal(
                "apiVersion: rekindle.dev/v1alpha1\nkind: EtcdBackup\nmetadata: {name: x}\nspec: "
                        + Serialization.asJson(found.getSpec()) + "\nstatus: " + status,
                EtcdBackup.class);
        played.setMetadata(found.getMetadata());
        site.client().resource(played).updateStatus();
    }

    void completes(String backup) {
        writeStatus(
                backup,
                "{phase: Completed, terminal: true, completionTime: \"" + clock.instant()
                        + "\", object: {destination: nowhere, key: a/b/c.db, size: 1, sha256: \"00\"}}");
    }

    void fails(String backup) {
        writeStatus(
                backup,
                "{phase: Failed, terminal: true, completionTime: \"" + clock.instant()
                        + "\", message: no member answers, attempts: [{number: 1, id: a-1, startTime: \""
                        + clock.instant() + "\", reason: SourceUnreachable}]}");
    }

    @Override
    public void close() {
        stopBackups();
        site.close();
        directory.close();
        unreachableUrl.close();
    }

    private void stopBackups() {
        backups.ifPresent(BackupReconciler::close);
        operator.ifPresent(Operator::stop);
    }
}
