package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** What a script, a wrapper or a configuration file passes to etcd, if the pod does not show it. */
@ApiObject
public record StatedSettings(
        @JsonPropertyDescription(
                "etcd's data directory in its container. {pod} stands for the pod's name. Example: /var/lib/etcd/data.")
        @Pattern(Formats.DIRECTORY) @Size(min = 2, max = 1024) @Nullable String dataDir,

        @JsonPropertyDescription("etcd's WAL directory, if it is outside the data directory. Example: /var/lib/wal.")
        @Pattern(Formats.DIRECTORY) @Size(min = 2, max = 1024) @Nullable String walDir,

        @JsonPropertyDescription(
                "The URL at which members reach each other. Defaults to those in the member list of the running etcd. Example: http://{pod}.etcd.team-a.svc:2380.")
        @Pattern(Formats.PEER_URL) @Size(min = 8, max = 300) @Nullable String peerURL) {
    /** Stands for the name of a member's pod. */
    public static final String POD = "{pod}";

    /** Nothing is stated. */
    public static final StatedSettings NONE = new StatedSettings(null, null, null);
}
