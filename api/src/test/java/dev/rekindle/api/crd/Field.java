package dev.rekindle.api.crd;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A field of a CRD.
 *
 * @param path such as {@code EtcdBackup.spec.source.endpoints.urls[]}
 */
record Field(String path, String name, JsonNode schema, Presence presence) {
    enum Presence {
        REQUIRED,
        OPTIONAL
    }
}
