package dev.rekindle.kubectl;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.kubectl.cluster.Cluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.stream.Stream;

/** Creates resources with the status that a controller would report. The API server validates both. */
record Reports(PluginFixture plugin) {
    Reports {
        plugin.kubectl("create", "--validate=false", "-n", plugin.namespace(), "-k", "../config/namespace");
    }

    static String minutesAgo(int minutes) {
        return "'" + Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofMinutes(minutes)) + "'";
    }

    static String ready(String status, String message) {
        return "message: %2$s, conditions: [{type: Ready, status: '%1$s', reason: Any, message: %2$s, lastTransitionTime: %3$s}]"
                .formatted(status, message, minutesAgo(0));
    }

    static String completed(int minutesAgo) {
        return "phase: Completed, terminal: true, displaySize: 2 MB, completionTime: " + minutesAgo(minutesAgo);
    }

    static String succeeded(String backup) {
        return "lastSuccess: {backup: %s, scheduledTime: %s}, nextScheduleTime: %s"
                .formatted(backup, minutesAgo(10), minutesAgo(-200));
    }

    void statefulSet(String name, String image, String annotations) {
        plugin.apply("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: %s, annotations: {%s}}
                spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: main, image: '%s'}]}}}
                """.formatted(name, annotations, image));
    }

    void etcds(String... names) {
        Stream.of(names).forEach(name -> statefulSet(name, "coreos/etcd:v3.6.0", ""));
    }

    void backup(String name, String etcd, String labels, String status) {
        create("EtcdBackup", name + ", labels: {" + labels + "}", source(etcd), status);
    }

    /** Returns the label of the schedule's backups. */
    String schedule(String etcd, boolean suspend, String status) {
        return "rekindle.dev/schedule-uid: "
                + create(
                        "EtcdBackupSchedule",
                        etcd,
                        "schedule: '0 * * * *', suspend: %s, template: {%s}".formatted(suspend, source(etcd)),
                        status);
    }

    void restore(String etcd, boolean dryRun, String status) {
        create(
                "EtcdRestore",
                etcd,
                "dryRun: %s, source: {backup: {name: any}}, target: {statefulSet: {name: %s}}".formatted(dryRun, etcd),
                status);
    }

    private static String source(String etcd) {
        return "source: {statefulSet: {name: " + etcd + "}}, destination: {name: offsite}";
    }

    /** Returns the UID. */
    String create(String kind, String name, String spec, String status) {
        KubernetesSerialization yaml = plugin.admin().getKubernetesSerialization();
        String path = Cluster.API + (kind.matches(".*(Policy|Destination)") ? "" : "/namespaces/" + plugin.namespace())
                + "/" + kind.toLowerCase(Locale.ROOT).replace("policy", "policie") + "s";
        ObjectNode wanted = yaml.unmarshal(
                "apiVersion: rekindle.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: {%s}\nstatus: {%s}"
                        .formatted(kind, name, spec, status),
                ObjectNode.class);
        // Only the controller may label a backup as that of a schedule.
        KubernetesClient creator = kind.equals("EtcdBackup") ? plugin.controller() : plugin.admin();
        ObjectNode created =
                yaml.unmarshal(creator.raw(path + "?fieldValidation=Strict", "POST", wanted), ObjectNode.class);
        created.set("status", wanted.get("status"));
        plugin.controller()
                .raw(
                        path + "/" + created.at("/metadata/name").asText() + "/status?fieldValidation=Strict",
                        "PUT",
                        created);
        return created.at("/metadata/uid").asText();
    }
}
