package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the controller asks of {@code kubectl rekindle}, which creates the pods that a paused etcd-operator does not. */
@ApiObject
public record PodRequest(
        @JsonPropertyDescription(
                "No pod is deleted until the annotation rekindle.dev/creates-pods has this value. Example: 1.")
        @Word
        @Nullable String confirmation,

        @JsonPropertyDescription("The pods to create from target.etcdCluster.memberPod. Example: prod-0.")
        @Size(max = 16) List<@Size(max = 253) String> pods) {
    /** The annotation of an EtcdRestore by which the plugin confirms that it follows the restore. */
    public static final String CONFIRMATION = "rekindle.dev/creates-pods";

    public PodRequest {
        pods = Absent.list(pods);
    }
}
