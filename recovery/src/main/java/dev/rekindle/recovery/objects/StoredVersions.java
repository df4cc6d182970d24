package dev.rekindle.recovery.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.regex.Pattern;

/** Converts the objects that the API server stores in a version that it does not serve. */
final class StoredVersions {
    /** A kind is stored as beta for one release after it became v1, or until its next write. These have the same fields in both. */
    private static final Pattern SAME_AS_V1 =
            Pattern.compile("admissionregistration.k8s.io/v1beta1 \\w+AdmissionPolicy(Binding)?"
                    + "|networking.k8s.io/v1beta1 (IPAddress|ServiceCIDR)"
                    + "|storage.k8s.io/v1beta1 VolumeAttributesClass"
                    + "|resource.k8s.io/v1beta2 (DeviceClass|Resource(Claim|ClaimTemplate|Slice))");

    private StoredVersions() {}

    static void upgrade(KubeObject object, ResourceTypes types) throws RefusedException {
        if (SAME_AS_V1.matcher(object.apiVersion() + " " + object.text("/kind")).matches()
                && !types.get(object.resource()).apiVersions().contains(object.apiVersion())) {
            object.tree().put("apiVersion", object.apiVersion().replaceFirst("beta\\d$", ""));
        }
        if (object.apiVersion().equals("apiextensions.k8s.io/v1beta1") && !object.protobuf()) {
            object.tree().put("apiVersion", "apiextensions.k8s.io/v1");
            upgradeCrd(object.tree().withObjectProperty("spec"));
        }
    }

    /** In v1beta1, what all versions share is stored once. */
    private static void upgradeCrd(ObjectNode spec) {
        move(spec, "validation", spec, "schema");
        for (String field : List.of("schema", "subresources", "additionalPrinterColumns", "selectableFields")) {
            JsonNode shared = spec.remove(field);
            if (shared != null) {
                spec.path("versions").forEach(version -> ((ObjectNode) version).set(field, shared));
            }
        }
        for (JsonNode version : spec.path("versions")) {
            version.path("additionalPrinterColumns")
                    .forEach(column -> move((ObjectNode) column, "JSONPath", (ObjectNode) column, "jsonPath"));
        }
        if (spec.get("conversion") instanceof ObjectNode conversion && conversion.has("webhookClientConfig")) {
            ObjectNode webhook = conversion.putObject("webhook");
            move(conversion, "webhookClientConfig", webhook, "clientConfig");
            move(conversion, "conversionReviewVersions", webhook, "conversionReviewVersions");
        }
        if (!spec.path("preserveUnknownFields").asBoolean()) {
            spec.remove("preserveUnknownFields");
        }
        spec.remove("version");
    }

    private static void move(ObjectNode from, String field, ObjectNode to, String newName) {
        if (from.has(field)) {
            to.set(newName, from.remove(field));
        }
    }
}
