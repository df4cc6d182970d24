package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.EtcdTls;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsLabel;
import dev.rekindle.api.schema.DnsName;
import dev.rekindle.api.schema.Formats;
import io.fabric8.crd.generator.annotation.SchemaSwap;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The etcd to back up: exactly one of {@code etcdCluster}, {@code statefulSet}, {@code owner}, {@code endpoints} and {@code controlPlane}. */
@ApiObject
@ValidationRule(
        value =
                "[has(self.etcdCluster), has(self.statefulSet), has(self.owner), has(self.endpoints), has(self.controlPlane)].filter(given, given).size() == 1",
        message = "set exactly one of etcdCluster, statefulSet, owner, endpoints and controlPlane",
        reason = "FieldValueInvalid")
@ValidationRule(
        value = "!has(self.endpoints) || !has(self.tls) || !self.endpoints.urls.exists(url, url.startsWith('http://'))",
        message = "tls requires https:// URLs, but endpoints.urls contains an http:// URL",
        reason = "FieldValueInvalid",
        fieldPath = ".tls")
@ValidationRule(
        value = "!has(self.controlPlane) || !(has(self.tls) || has(self.auth))",
        message = "the nodes use their own certificates; remove tls and auth",
        reason = "FieldValueInvalid")
@SchemaSwap(originalType = EtcdAuth.class, fieldName = "reset")
public record BackupSource(
        @JsonPropertyDescription("An EtcdCluster of etcd-operator (operator.etcd.io).") @Nullable EtcdClusterSource etcdCluster,

        @JsonPropertyDescription("A StatefulSet whose pods are the members.") @Nullable StatefulSetSource statefulSet,

        @JsonPropertyDescription("Members identified by their client URLs.") @Nullable EndpointsSource endpoints,

        @JsonPropertyDescription("TLS settings for etcd. By default they are detected from the pods.") @Nullable EtcdTls tls,

        @JsonPropertyDescription(
                "Credentials, if etcd authentication is enabled. Defaults to the root password of the pods.")
        @Nullable EtcdAuth auth,

        @JsonPropertyDescription(
                "A Deployment with one replica, an EtcdCluster of cozystack's operator, or any other object that owns the pods directly.")
        @Nullable OwnerSource owner,

        @JsonPropertyDescription(
                "The cluster's own etcd, which its nodes back up to their disks. Only in the namespace rekindle-nodes, with the destination named node.")
        @Nullable ControlPlaneNodes controlPlane) {

    /** Creates a source without {@code controlPlane}. */
    public BackupSource(
            @Nullable EtcdClusterSource etcdCluster,
            @Nullable StatefulSetSource statefulSet,
            @Nullable EndpointsSource endpoints,
            @Nullable EtcdTls tls,
            @Nullable EtcdAuth auth,
            @Nullable OwnerSource owner) {
        this(etcdCluster, statefulSet, endpoints, tls, auth, owner, null);
    }

    /** Creates a source without {@code owner}. */
    public BackupSource(
            @Nullable EtcdClusterSource etcdCluster,
            @Nullable StatefulSetSource statefulSet,
            @Nullable EndpointsSource endpoints,
            @Nullable EtcdTls tls,
            @Nullable EtcdAuth auth) {
        this(etcdCluster, statefulSet, endpoints, tls, auth, null);
    }

    /** An EtcdCluster of etcd-operator. */
    @ApiObject
    public record EtcdClusterSource(
            @JsonPropertyDescription("Name of the EtcdCluster in this namespace. Example: prod.") @Required @DnsLabel
            String name) {}

    /** A StatefulSet that runs etcd. */
    @ApiObject
    public record StatefulSetSource(
            @JsonPropertyDescription("Name of the StatefulSet in this namespace. Example: etcd.") @Required @DnsName
            String name,

            @JsonPropertyDescription("Name of the etcd container. Example: etcd.") @Default("etcd") @DnsLabel
            String container) {
        public StatefulSetSource {
            container = Absent.or(container, "etcd");
        }
    }

    /** Any other owner of pods. */
    @ApiObject
    public record OwnerSource(
            @JsonPropertyDescription("Group and version of the owner. Example: apps/v1.")
            @Required
            @Pattern(Formats.API_VERSION) @Size(min = 2, max = 253) String apiVersion,

            @JsonPropertyDescription("Kind of the owner. Example: Deployment.")
            @Required
            @Pattern(Formats.KIND) @Size(min = 1, max = 63) String kind,

            @JsonPropertyDescription("Name of the object in this namespace. Example: etcd.") @Required @DnsName
            String name,

            @JsonPropertyDescription("Name of the etcd container. Example: etcd.") @Default("etcd") @DnsLabel
            String container) {
        public OwnerSource {
            container = Absent.or(container, "etcd");
        }
    }

    /** Members identified by their client URLs. */
    @ApiObject
    @ValidationRule(
            value =
                    "!(self.urls.exists(url, url.startsWith('https://')) && self.urls.exists(url, url.startsWith('http://')))",
            message = "all URLs must use the same scheme, https:// or http://",
            reason = "FieldValueInvalid",
            fieldPath = ".urls")
    public record EndpointsSource(
            @JsonPropertyDescription("Name under which the backups of this etcd are stored. Example: edge.")
            @Required
            @DnsLabel
            String name,

            @JsonPropertyDescription("Client URLs of the members. Example: https://10.0.0.1:2379.")
            @Required
            @Size(min = 1, max = 16) List<@Pattern(Formats.ETCD_URL) @Size(min = 1, max = 300) String> urls,

            @JsonPropertyDescription(
                    "Whether to also contact the URLs that members advertise, or only the listed ones.")
            @Default("Advertised")
            MemberDiscovery discovery) {
        public EndpointsSource {
            urls = Absent.list(urls);
            discovery = Absent.or(discovery, MemberDiscovery.ADVERTISED);
        }
    }
}
