package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether a store other than Amazon S3 may receive requests signed with ambient or web identity credentials. */
public enum MachineCredentials {
    /** Never. */
    @JsonProperty("Withheld")
    WITHHELD,
    /** Only over TLS. */
    @JsonProperty("Sent")
    SENT
}
