package dev.rekindle.testing.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;

/** Installs {@code config/control-plane}, and writes what its agents would report. No pod runs. Closing it removes what other tests would see. */
public final class ReportedNodes implements AutoCloseable {
    public static final String API = "/apis/rekindle.dev/v1alpha1/namespaces/rekindle-nodes";
    public static final String SCHEDULE = API + "/etcdbackupschedules/control-plane";

    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private final KubernetesClient admin;
    private final KubernetesClient agent;
    private final Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    /** Takes the directory {@code config}. The CRDs must be served. */
    public ReportedNodes(KubernetesApi api, Path config) throws IOException {
        admin = api.client();
        for (String file : List.of("namespace", "rbac", "schedule", "daemon-set")) {
            try (InputStream in = Files.newInputStream(config.resolve("control-plane/" + file + ".yaml"))) {
                admin.load(in)
                        .items()
                        .forEach(item -> admin.resource(item).forceConflicts().serverSideApply());
            }
        }
        agent = api.server().client(api.serviceAccount("rekindle-nodes", "rekindle-node"));
    }

    public Instant minutesAgo(int minutes) {
        return start.minus(Duration.ofMinutes(minutes));
    }

    /** Returns the {@code status.node} of a backup with the node's files. */
    public String files(String node, int run, int certificateDays) {
        return "node: {name: %s, certificatesExpire: '%s', files: [{path: /var/lib/rekindle/backup-%3$d.db, size: 4000000}, {path: /var/lib/rekindle/backup-%3$d.files.tar.gz, size: 41000}]}"
                .formatted(node, start.plus(Duration.ofDays(certificateDays)), run);
    }

    /** Creates the schedule's backup {@code control-plane-NODE-RUN}. */
    public void backup(String node, int run, String status) {
        String name = "control-plane-" + node + "-" + run;
        agent.raw(API + "/etcdbackups", "POST", object("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: %s, labels: {rekindle.dev/schedule-uid: %s}}
                spec: {source: {controlPlane: {nodeName: %s}}, destination: {name: node}}
                """.formatted(
                        name, get(SCHEDULE).at("/metadata/uid"), node)));
        setStatus(API + "/etcdbackups/" + name, status);
    }

    /** Returns an entry of {@code status.nodes}, whose newest backup is this run. */
    public String standing(String node, int run, int silentMinutes, String more) {
        return "{name: %1$s, reportTime: '%3$s', nextScheduleTime: '%4$s', lastSuccess: {backup: control-plane-%1$s-%2$d, scheduledTime: '%3$s'}, %5$s}"
                .formatted(
                        node,
                        run,
                        Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofMinutes(silentMinutes)),
                        minutesAgo(-55),
                        more);
    }

    /** Writes the schedule's status. The first node has the last success. */
    public void report(String reason, String... standings) {
        setStatus(
                SCHEDULE,
                "%s, lastSuccess: %s, nextScheduleTime: '%s', nodes: [%s]"
                        .formatted(
                                ready(reason.equals("Scheduled"), reason),
                                object(standings[0]).get("lastSuccess"),
                                minutesAgo(-55),
                                String.join(", ", standings)));
    }

    public String ready(boolean ready, String reason) {
        return "conditions: [{type: Ready, status: '%s', reason: %s, message: reported, lastTransitionTime: '%s'}]"
                .formatted(ready ? "True" : "False", reason, start);
    }

    public void setStatus(String path, String fields) {
        ObjectNode resource = get(path);
        resource.set(
                "status", object("{" + fields + "}").set("observedGeneration", resource.at("/metadata/generation")));
        agent.raw(path + "/status?fieldValidation=Strict", "PUT", resource);
    }

    /** Returns an empty object if there is none. */
    public ObjectNode get(String path) {
        return object(Objects.requireNonNullElse(admin.raw(path), "{}"));
    }

    private static ObjectNode object(String yaml) {
        return YAML.unmarshal("---\n" + yaml, ObjectNode.class);
    }

    @Override
    public void close() {
        for (JsonNode backup : get(API + "/etcdbackups").path("items")) {
            backup.withObject("/metadata").remove("finalizers");
            admin.raw(API + "/etcdbackups/" + backup.at("/metadata/name").asText(), "PUT", backup);
        }
        for (String all : List.of(
                API + "/etcdbackups",
                API + "/etcdbackupschedules",
                "/apis/apps/v1/namespaces/rekindle-nodes/daemonsets",
                "/api/v1/namespaces/rekindle-nodes/secrets")) {
            admin.raw(all, "DELETE", "{}");
        }
    }
}
