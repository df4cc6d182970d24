package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How the init container gets into the pods of a target. */
public enum InjectionWay {
    /** The API server adds it to each pod; the owner's objects are unchanged. */
    @JsonProperty("Admission")
    ADMISSION,
    /** It is added to a plain StatefulSet's template during the restore, if the API server cannot inject it. */
    @JsonProperty("Template")
    TEMPLATE
}
