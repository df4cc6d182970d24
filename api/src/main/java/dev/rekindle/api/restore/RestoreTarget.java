package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.EtcdTls;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsLabel;
import dev.rekindle.api.schema.DnsName;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The etcd to restore into: exactly one of {@code etcdCluster}, {@code statefulSet}, {@code owner} and {@code controlPlane}. */
@ApiObject
@ValidationRule(
        value =
                "[has(self.etcdCluster), has(self.statefulSet), has(self.owner), has(self.controlPlane)].filter(given, given).size() == 1",
        message = "set exactly one of etcdCluster, statefulSet and owner",
        reason = "FieldValueInvalid")
@ValidationRule(
        value =
                "!has(self.owner) || has(self.roles) || self.owner.kind == 'Deployment' || self.owner.apiVersion.startsWith('etcd-operator.cozystack.io/')",
        message = "a custom owner needs roles, to define which pods restore and which join",
        reason = "FieldValueRequired",
        fieldPath = ".roles")
@ValidationRule(
        value =
                "!has(self.roles) || self.roles.all(one, one.role == 'Member') || (self.roles.exists_one(one, one.role == 'Seed') && !self.roles.exists(one, one.role == 'Member'))",
        message =
                "roles must be either all Member, or exactly one Seed and the others Joiner; any other mix would not form one cluster",
        reason = "FieldValueInvalid",
        fieldPath = ".roles")
public record RestoreTarget(
        @JsonPropertyDescription("An EtcdCluster of etcd-operator (operator.etcd.io).") @Nullable EtcdClusterTarget etcdCluster,

        @JsonPropertyDescription("A StatefulSet whose pods are the members.") @Nullable StatefulSetTarget statefulSet,

        @JsonPropertyDescription(
                "A Deployment with one replica, an EtcdCluster of cozystack's operator, or with roles any other owner of pods.")
        @Nullable OwnerTarget owner,

        @JsonPropertyDescription("Role of each pod. By default, roles follow from how the owner scales its clusters.")
        @Size(min = 1, max = 15) List<PodRole> roles,

        @JsonPropertyDescription(
                "TLS settings for verifying the restored etcd. By default they are detected from the pods.")
        @Nullable EtcdTls tls,

        @JsonPropertyDescription(
                "Credentials for the restored etcd, if authentication is enabled in the snapshot. Defaults to the root password of the pods.")
        @Nullable EtcdAuth auth,

        @JsonPropertyDescription("etcd's settings that its pods do not show. Only for statefulSet and owner.") @Nullable StatedSettings settings,

        @JsonPropertyDescription(
                "The cluster's own etcd. Always refused, because the API server stops with it: run rekindle node restore on its nodes.")
        @Nullable ControlPlaneTarget controlPlane) {

    public RestoreTarget {
        roles = Absent.list(roles);
    }

    /** Creates a target without {@code controlPlane}. */
    public RestoreTarget(
            @Nullable EtcdClusterTarget etcdCluster,
            @Nullable StatefulSetTarget statefulSet,
            @Nullable OwnerTarget owner,
            List<PodRole> roles,
            @Nullable EtcdTls tls,
            @Nullable EtcdAuth auth,
            @Nullable StatedSettings settings) {
        this(etcdCluster, statefulSet, owner, roles, tls, auth, settings, null);
    }

    /** Creates a target without {@code settings}. */
    public RestoreTarget(
            @Nullable EtcdClusterTarget etcdCluster,
            @Nullable StatefulSetTarget statefulSet,
            @Nullable OwnerTarget owner,
            List<PodRole> roles,
            @Nullable EtcdTls tls,
            @Nullable EtcdAuth auth) {
        this(etcdCluster, statefulSet, owner, roles, tls, auth, null);
    }

    /** An EtcdCluster of etcd-operator. */
    @ApiObject
    @ValidationRule(
            value = "has(self.template) == (self.mode == 'Created')",
            message = "template must be set if and only if mode is Created",
            reason = "FieldValueInvalid",
            fieldPath = ".template")
    public record EtcdClusterTarget(
            @JsonPropertyDescription("Name of the object in this namespace. Example: prod.") @Required @DnsLabel
            String name,

            @JsonPropertyDescription(
                    "Existing restores in place, Awaited waits for the cluster to be created, Created creates it from the template.")
            @Default("Existing")
            TargetMode mode,

            @JsonPropertyDescription("The EtcdCluster to create.") @Nullable EtcdClusterTemplate template,

            @JsonPropertyDescription(
                    "A member's pod as JSON, if the operator has EtcdMembers. kubectl rekindle sets it, and creates the pods from it. Needs the permission to create pods. Example: {\"kind\": \"Pod\"}.")
            @Size(min = 2, max = 65536) @Nullable String memberPod) {
        public EtcdClusterTarget {
            mode = Absent.or(mode, TargetMode.EXISTING);
        }

        /** Creates a target without {@code memberPod}. */
        public EtcdClusterTarget(String name, TargetMode mode, @Nullable EtcdClusterTemplate template) {
            this(name, mode, template, null);
        }
    }

    /** The cluster's own etcd. */
    @ApiObject
    public record ControlPlaneTarget() {}

    /** A StatefulSet that runs etcd. */
    @ApiObject
    public record StatefulSetTarget(
            @JsonPropertyDescription("Name of the StatefulSet in this namespace. Example: etcd.") @Required @DnsName
            String name,

            @JsonPropertyDescription("Name of the etcd container. Example: etcd.") @Default("etcd") @DnsLabel
            String container) {
        public StatefulSetTarget {
            container = Absent.or(container, "etcd");
        }
    }

    /** Any other owner of pods. Unless it is a {@link dev.rekindle.api.KnownOwner}, {@code roles} lists the pods. */
    @ApiObject
    public record OwnerTarget(
            @JsonPropertyDescription("Group and version of the owner. Example: etcd.example.com/v1.")
            @Required
            @Pattern(Formats.API_VERSION) @Size(min = 2, max = 253) String apiVersion,

            @JsonPropertyDescription("Kind of the owner. Example: EtcdCluster.")
            @Required
            @Pattern(Formats.KIND) @Size(min = 1, max = 63) String kind,

            @JsonPropertyDescription("Name of the object in this namespace. Example: prod.") @Required @DnsName
            String name,

            @JsonPropertyDescription("Name of the etcd container. Example: etcd.") @Default("etcd") @DnsLabel
            String container) {
        public OwnerTarget {
            container = Absent.or(container, "etcd");
        }
    }
}
