package dev.rekindle.console.restore;

import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.restore.EtcdClusterTemplate;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.ForeignCluster;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.Rollback;
import dev.rekindle.api.restore.TargetMode;
import dev.rekindle.console.backup.BackupDefaults;
import dev.rekindle.console.http.Request;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.EtcdAccess;
import dev.rekindle.kubectl.operation.NamespaceClient;
import dev.rekindle.kubectl.operation.ResourceNames;
import dev.rekindle.kubectl.operation.RestoreRequest;
import dev.rekindle.kubectl.operation.StoppedClients;
import dev.rekindle.kubectl.operation.TypedPoint;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Translates the restore form into a request. */
record RestoreDraft(Request form, BackupDefaults defaults) {
    private static final String TIME_LIMIT = "30m";

    RestoreRequest request(NamespaceClient namespace) {
        EtcdAccess named = defaults.access(form);
        if (isChecked("resetPassword") && named.auth() == null) {
            throw invalid("a password reset needs a Secret with the user and the new password");
        }
        EtcdAccess access = isChecked("resetPassword") ? named.withPasswordReset() : named;
        EtcdRef target = target();
        boolean created = form.field("target").equals("new");
        return new RestoreRequest(
                source(),
                created ? newCluster(target, access) : access.target(target),
                created ? ExistingData.REFUSE : ExistingData.ARCHIVE,
                Rollback.AUTOMATIC,
                // Choosing another etcd as the target already says that the data is foreign to it.
                isChecked("allowForeign")
                                || !target.name().equals(defaults.etcd().name())
                        ? ForeignCluster.ALLOW
                        : ForeignCluster.REFUSE,
                form.optionalField("timeLimit").orElse(TIME_LIMIT),
                null,
                StoppedClients.of(
                        namespace,
                        form.optionalField("clients")
                                .map(names -> List.of(names.strip().split("[,\\s]+")))
                                .orElse(List.of())));
    }

    EtcdRef target() {
        return switch (form.field("target")) {
            case "new" ->
                new EtcdRef(
                        EtcdRef.Kind.ETCD_CLUSTER,
                        ResourceNames.requireValid(require("newName", "the name of the new EtcdCluster")));
            case "other" -> EtcdRef.parse(require("other", "the other etcd, such as statefulset/etcd"));
            default -> defaults.etcd().workload().orElseThrow(() -> invalid("choose an etcd to restore into"));
        };
    }

    private RestoreSource source() {
        Optional<String> store = form.optionalField("from");
        if (form.field("source").equals("point")) {
            return TypedPoint.parse(require("at", "the time to restore, or end"), ZoneOffset.UTC, "")
                    .source(
                            defaults.etcd().name(),
                            store.map(DestinationReference::new).orElse(null),
                            null);
        }
        if (!form.field("source").equals("time")) {
            String backup = form.optionalField("backup").orElseThrow(() -> invalid("choose a backup"));
            return new RestoreSource(
                    new RestoreSource.BackupReference(ResourceNames.requireValid(backup), store.orElse(null)),
                    null,
                    null);
        }
        return new RestoreSource(
                null,
                new RestoreSource.Latest(
                        null,
                        defaults.etcd().name(),
                        store.map(DestinationReference::new).orElse(null),
                        // Without a limit, a backup of the damaged etcd could become the newest after the dry run.
                        form.optionalField("before")
                                .map(text -> TypedPoint.parseTime(text, ZoneOffset.UTC, ""))
                                .filter(Instant.now()::isAfter)
                                .orElseGet(() -> Instant.now().truncatedTo(ChronoUnit.SECONDS)),
                        null),
                null);
    }

    private RestoreTarget newCluster(EtcdRef target, EtcdAccess access) {
        String members = require("members", "the number of members");
        if (!members.matches("[1-9]")) {
            throw invalid("the number of members must be from 1 to 9");
        }
        String version = require("version", "the etcd version, such as v3.6.4");
        Map<String, Object> spec = Map.of(
                "size",
                Integer.valueOf(members),
                "version",
                version.startsWith("v") ? version : "v" + version,
                "storageSpec",
                Map.of(
                        "accessModes",
                        "ReadWriteOnce",
                        "volumeSizeRequest",
                        require("volumeSize", "the size of each volume, such as 8Gi")));
        // The new cluster has no TLS, but its users and passwords come with the snapshot.
        return new RestoreTarget(
                new RestoreTarget.EtcdClusterTarget(
                        target.name(), TargetMode.CREATED, new EtcdClusterTemplate(null, null, spec)),
                null,
                null,
                List.of(),
                null,
                access.auth());
    }

    private boolean isChecked(String field) {
        return form.optionalField(field).isPresent();
    }

    private String require(String field, String what) {
        return form.optionalField(field).orElseThrow(() -> invalid("type " + what));
    }

    private static PluginException invalid(String message) {
        return PluginException.usage(message, "");
    }
}
