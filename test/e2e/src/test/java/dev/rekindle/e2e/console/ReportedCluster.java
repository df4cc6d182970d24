package dev.rekindle.e2e.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** An API server with Rekindle's CRDs, roles and policies. No controller runs; the tests write what it would report. */
record ReportedCluster(KubernetesApi api, KubernetesClient controller) {
    private static final String API = "/apis/rekindle.dev/v1alpha1";
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    @SuppressWarnings("TimeInStaticInitializer") // All reported times count from one moment.
    private static final Instant LAST_RUN = Instant.now().minusSeconds(300).truncatedTo(ChronoUnit.MINUTES);

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    static ReportedCluster install(KubernetesApi api) {
        var cluster = new ReportedCluster(
                api, api.server().client(api.serviceAccount("rekindle-system", "rekindle-controller")));
        String deployment = "/apis/apps/v1/namespaces/rekindle-system/deployments/rekindle-controller";
        if (api.client().raw(deployment) == null) {
            cluster.kubectl("apply", "--server-side", "--force-conflicts", "-k", "../../config/crd");
            cluster.kubectl("wait", "--for=condition=Established", "--all", "--timeout=3m", "crd");
            cluster.kubectl("apply", "--server-side", "--force-conflicts", "-k", "../../config/default");
            ObjectNode running = YAML.unmarshal(api.client().raw(deployment), ObjectNode.class);
            running.putObject("status").put("replicas", 1).put("readyReplicas", 1);
            api.client().raw(deployment + "/status", "PUT", running);
        }
        return cluster;
    }

    /** Creates an enabled namespace that may use the destination {@code offsite}. */
    void namespace(String name) {
        api.client().raw("/api/v1/namespaces", "POST", object("{metadata: {name: %s}}".formatted(name)));
        api.client()
                .raw(
                        "/api/v1/namespaces/" + name + "/configmaps",
                        "POST",
                        object("{metadata: {name: rekindle-destinations}, data: {offsite: Ready}}"));
        bind(
                name,
                "rekindle-controller",
                "rekindle-enabled-namespace",
                "{kind: ServiceAccount, name: rekindle-controller, namespace: rekindle-system}");
        if (api.client().raw(API + "/etcdbackupdestinations/offsite") == null) {
            destination(
                    "offsite",
                    ready(true, "all operations that backups need work")
                            + ", findings: [{check: CreateOnly, verdict: Good, detail: a taken key was refused}]");
        }
    }

    void destination(String name, String status) {
        create(
                "",
                "EtcdBackupDestination",
                "name: " + name,
                "s3: {bucket: %s, credentials: {from: Ambient}}, namespaces: {from: All}".formatted(name),
                "location: 's3://%s/', %s".formatted(name, status));
    }

    /** Gives a subject a ClusterRole in one namespace. */
    void bind(String namespace, String name, String role, String subject) {
        api.client()
                .raw(
                        "/apis/rbac.authorization.k8s.io/v1/namespaces/" + namespace + "/rolebindings",
                        "POST",
                        object("{metadata: {name: %s}, roleRef: {kind: ClusterRole, name: %s}, subjects: [%s]}"
                                .formatted(name, role, subject)));
    }

    void statefulSet(String namespace, String name) {
        api.client()
                .raw("/apis/apps/v1/namespaces/" + namespace + "/statefulsets", "POST", object("""
                metadata: {name: %s}
                spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: etcd, image: etcd}]}}}
                """.formatted(name)));
    }

    /** Creates an hourly schedule whose last run was {@code lastBackup}, and returns the label of its backups. */
    String schedule(String namespace, String etcd, String lastBackup, String status) {
        return "rekindle.dev/schedule-uid: "
                + create(
                        namespace,
                        "EtcdBackupSchedule",
                        "name: " + etcd,
                        "schedule: '%d * * * *', retention: {keepHourly: 24, keepDaily: 7}, template: {%s}"
                                .formatted(LAST_RUN.atZone(ZoneOffset.UTC).getMinute(), source(etcd)),
                        "lastSuccess: {backup: %s, scheduledTime: '%s'}, nextScheduleTime: '%s', %s"
                                .formatted(lastBackup, LAST_RUN, LAST_RUN.plus(Duration.ofHours(1)), status));
    }

    void backup(String namespace, String name, String etcd, String labels, String status) {
        create(namespace, "EtcdBackup", "name: %s, labels: {%s}".formatted(name, labels), source(etcd), status);
    }

    void restore(String namespace, String name, String etcd, String annotations, boolean dryRun, String status) {
        create(
                namespace,
                "EtcdRestore",
                "name: %s, annotations: {%s}".formatted(name, annotations),
                "dryRun: %s, existingData: Archive, source: {backup: {name: any}}, target: {statefulSet: {name: %s}}"
                        .formatted(dryRun, etcd),
                status);
    }

    private static String source(String etcd) {
        return "source: {statefulSet: {name: " + etcd + "}}, destination: {name: offsite}";
    }

    /** Returns the status of a verified backup some hours before the last run. */
    static String verified(int hoursAgo, long keys) {
        String sha = "9f3c5a0e".repeat(8);
        return """
                phase: Completed, terminal: true, completionTime: '%1$s', %2$s,
                snapshot: {liveKeys: %3$d, totalKeys: %3$d, size: %4$d, revision: %5$d, sha256: %6$s, hashKv: 5d1c9f02, statusHash: a91c33b2, leases: 0, authEnabled: false},
                object: {destination: offsite, key: a/b.db, manifestKey: a/b.manifest.json, sha256: %6$s, size: %4$d, encrypted: false},
                verification: [{layer: Trailer, result: Passed}, {layer: Structure, result: Passed}, {layer: Members, result: Passed, detail: 3 of 3 members agree}]
                """.formatted(
                        LAST_RUN.minus(Duration.ofHours(hoursAgo)),
                        ready(true, "stored and verified, all 3 members agree"),
                        keys,
                        200_000_000 + keys * 2500,
                        900_000 - hoursAgo * 1200,
                        sha);
    }

    static String ready(boolean ready, String message) {
        return "observedGeneration: 1, message: %2$s, conditions: [{type: Ready, status: '%1$s', reason: Any, message: %2$s, lastTransitionTime: '%3$s'}]"
                .formatted(
                        ready ? "True" : "False", quoted(message), Instant.now().truncatedTo(ChronoUnit.SECONDS));
    }

    static String quoted(String text) {
        return YAML.asJson(text);
    }

    /** Creates a resource with a status, and returns its UID. The API server validates both. */
    String create(String namespace, String kind, String metadata, String spec, String status) {
        String path = API + (namespace.isEmpty() ? "" : "/namespaces/" + namespace) + "/"
                + kind.toLowerCase(Locale.ROOT) + "s";
        ObjectNode wanted =
                object("{apiVersion: rekindle.dev/v1alpha1, kind: %s, metadata: {%s}, spec: {%s}, status: {%s}}"
                        .formatted(kind, metadata, spec, status));
        // Only the controller may label a backup as that of a schedule.
        KubernetesClient creator = metadata.contains("schedule-uid") ? controller : api.client();
        ObjectNode created =
                YAML.unmarshal(creator.raw(path + "?fieldValidation=Strict", "POST", wanted), ObjectNode.class);
        created.set("status", wanted.get("status"));
        controller.raw(
                path + "/" + created.at("/metadata/name").asText() + "/status?fieldValidation=Strict", "PUT", created);
        return created.at("/metadata/uid").asText();
    }

    private static ObjectNode object(String yaml) {
        return YAML.unmarshal("---\n" + yaml, ObjectNode.class);
    }

    /** Returns the resources of a kind, as {@code kubectl get} would. */
    JsonNode list(String namespace, String plural) {
        return object(api.client().raw(API + "/namespaces/" + namespace + "/" + plural))
                .path("items");
    }

    /** Writes a kubeconfig with one context. */
    Path kubeconfig(ApiUser user, String context, String namespace, String server) {
        try {
            Path original = api.server().kubeconfig(user);
            ObjectNode config = object(Files.readString(original));
            config.put("current-context", context);
            config.withObject("/contexts/0")
                    .put("name", context)
                    .withObject("/context")
                    .put("namespace", namespace);
            config.withObject("/clusters/0/cluster").put("server", server);
            return Files.writeString(Files.createTempFile(original.getParent(), "console", ".json"), config.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path kubeconfig(ApiUser user, String namespace) {
        return kubeconfig(user, "prod-eu", namespace, api.server().url().toString());
    }

    String kubectl(String... arguments) {
        return Command.of(TestCache.binary("kube-api", "kubectl"), arguments)
                .environment(
                        "KUBECACHEDIR",
                        Path.of("target", "kubectl").toAbsolutePath().toString())
                .environment("KUBECONFIG", api.server().kubeconfig(api.admin()).toString())
                .within(TIMEOUT)
                .run()
                .orFail()
                .out();
    }
}
