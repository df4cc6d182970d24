package dev.rekindle.e2e.peer;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of upstream's {@link EtcdCluster} spec that tests use.
 *
 * @param version the exact image tag
 * @param imageRegistry the image without its tag
 * @param storageSpec null for no volume
 * @param tls null for plain text
 * @param etcdOptions flags that replace those of the same name
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record EtcdClusterSpec(
        int size,
        String version,
        @Nullable String imageRegistry,
        @Nullable Storage storageSpec,
        @Nullable Tls tls,
        @Nullable List<String> etcdOptions,
        @Nullable PodTemplate podTemplate) {

    private static final String REGISTRY = "gcr.io/etcd-development/etcd";

    /** A volume for each member. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Storage(
            @Nullable String accessModes, @Nullable String storageClassName, Quantity volumeSizeRequest) {}

    /** The certificate provider, here always the operator. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Tls(@Nullable String provider) {}

    /** Additions to the operator's pods. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record PodTemplate(@Nullable Metadata metadata) {}

    /** Labels and annotations. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Metadata(
            @Nullable Map<String, String> labels, @Nullable Map<String, String> annotations) {}

    /** Returns a spec with volumes and without TLS, for a version such as {@code v3.6.16}. */
    public static EtcdClusterSpec of(int size, String version) {
        return new EtcdClusterSpec(
                size, version, null, new Storage("ReadWriteOnce", null, Quantity.parse("64Mi")), null, null, null);
    }

    /** Returns a copy with another size. */
    public EtcdClusterSpec withSize(int members) {
        return new EtcdClusterSpec(members, version, imageRegistry, storageSpec, tls, etcdOptions, podTemplate);
    }

    /** Returns a copy with client and peer TLS. */
    public EtcdClusterSpec withTls() {
        return new EtcdClusterSpec(
                size, version, imageRegistry, storageSpec, new Tls("auto"), etcdOptions, podTemplate);
    }

    /** Returns a copy with extra etcd flags. */
    public EtcdClusterSpec withOptions(String... flags) {
        return new EtcdClusterSpec(size, version, imageRegistry, storageSpec, tls, List.of(flags), podTemplate);
    }

    /** Returns a copy with pod labels. */
    public EtcdClusterSpec withPodLabels(Map<String, String> labels) {
        return new EtcdClusterSpec(
                size,
                version,
                imageRegistry,
                storageSpec,
                tls,
                etcdOptions,
                new PodTemplate(new Metadata(labels, null)));
    }

    String image() {
        return (imageRegistry == null ? REGISTRY : imageRegistry) + ":" + version;
    }

    Map<String, String> podLabels() {
        Metadata metadata = podTemplate == null ? null : podTemplate.metadata();
        Map<String, String> labels = metadata == null ? null : metadata.labels();
        return labels == null ? Map.of() : labels;
    }

    Map<String, String> podAnnotations() {
        Metadata metadata = podTemplate == null ? null : podTemplate.metadata();
        Map<String, String> annotations = metadata == null ? null : metadata.annotations();
        return annotations == null ? Map.of() : annotations;
    }

    List<String> options() {
        return etcdOptions == null ? List.of() : etcdOptions;
    }
}
