package dev.rekindle.testing.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The RBAC attributes of one request.
 *
 * @param group empty for the core group
 * @param resource plural, with its subresource, such as {@code pods/log}; empty for a path such as {@code /version}
 * @param namespace may be empty
 * @param name may be empty
 * @param allowed the decision of RBAC, regardless of admission
 * @param uri path and query
 */
public record ApiCall(
        String verb, String group, String resource, String namespace, String name, boolean allowed, String uri) {

    /** Reads an event of the API server's audit log ({@code audit.k8s.io/v1}). */
    static ApiCall of(JsonNode event) {
        JsonNode object = event.path("objectRef");
        String subresource = object.path("subresource").asText("");
        return new ApiCall(
                event.path("verb").asText(),
                object.path("apiGroup").asText(""),
                object.path("resource").asText("") + (subresource.isEmpty() ? "" : "/" + subresource),
                object.path("namespace").asText(""),
                object.path("name").asText(""),
                event.path("annotations")
                        .path("authorization.k8s.io/decision")
                        .asText()
                        .equals("allow"),
                event.path("requestURI").asText());
    }
}
