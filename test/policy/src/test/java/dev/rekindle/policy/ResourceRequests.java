package dev.rekindle.policy;

import io.fabric8.kubernetes.client.dsl.EditReplacePatchable;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import java.util.TreeMap;

/** Request bodies for Rekindle's resources. */
final class ResourceRequests {
    private static final String VERSION = "rekindle.dev/v1alpha1";

    private ResourceRequests() {}

    /** Returns an {@code EtcdBackup} named backup. */
    static Map<String, Object> backup(Map<String, Object> source) {
        return object("EtcdBackup", "backup", Map.of("source", source, "destination", Map.of("name", "minio")));
    }

    /** Returns an {@code EtcdBackupSchedule} named schedule. */
    static Map<String, Object> schedule(Map<String, Object> source) {
        return object(
                "EtcdBackupSchedule",
                "schedule",
                Map.of(
                        "schedule",
                        "@daily",
                        "template",
                        Map.of("source", source, "destination", Map.of("name", "minio"))));
    }

    /** Returns an {@code EtcdRestore} named restore that targets a StatefulSet. */
    static Map<String, Object> restore(String statefulSet, Map<String, Object> source) {
        return restore(Map.of("statefulSet", Map.of("name", statefulSet)), source);
    }

    /** Returns an {@code EtcdRestore} named restore. */
    static Map<String, Object> restore(Map<String, Object> target, Map<String, Object> source) {
        return object("EtcdRestore", "restore", Map.of("source", source, "target", target));
    }

    static Map<String, Object> fromBackup(String name) {
        return Map.of("backup", Map.of("name", name));
    }

    static Map<String, Object> named(String kind, String name) {
        return Map.of(kind, Map.of("name", name));
    }

    /** Applies a JSON merge patch to an object or its status. */
    static String patch(EditReplacePatchable<?> object, String change) {
        object.patch(PatchContext.of(PatchType.JSON_MERGE), change);
        return "";
    }

    /** Returns a copy with one more field. */
    static Map<String, Object> with(Map<String, Object> object, String field, Object value) {
        var more = new TreeMap<>(object);
        more.put(field, value);
        return more;
    }

    private static Map<String, Object> object(String kind, String name, Map<String, Object> spec) {
        return Map.of("apiVersion", VERSION, "kind", kind, "metadata", Map.of("name", name), "spec", spec);
    }
}
