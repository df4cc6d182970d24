package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups and restores require permission to create the object, and a verb on each resource that it names. */
@ApiServer
class AccessIT {
    private static final Map<String, Object> ENDPOINTS =
            Map.of("endpoints", Map.of("name", "edge", "urls", List.of("https://10.0.0.1:2379")));

    private static final PolicyRule ASKS = rule("rekindle.dev", "create", "etcdbackups", "");
    private static final PolicyRule ASKS_TO_RESTORE = rule("rekindle.dev", "create", "etcdrestores", "");
    private static final PolicyRule RESTORES_ETCD = rule("apps", "restore", "statefulsets", "etcd");

    private KubernetesApi api;
    private TestNamespace namespace;
    private AdmissionFixture policies;
    private int users;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        this.api = api;
        this.namespace = namespace;
        this.policies = AdmissionFixture.install(api, namespace);
    }

    @Test
    void backupRequiresVerbOnNamedCluster() {
        Map<String, Object> wanted = ResourceRequests.backup(ResourceRequests.named("etcdCluster", "prod"));

        assertThat(refusal(wanted, ASKS))
                .contains("a snapshot shows everything that this etcd holds")
                .contains(
                        "needs the verb backup on etcdclusters.operator.etcd.io prod in namespace " + namespace.name());
        assertThat(refusal(wanted, ASKS, rule("operator.etcd.io", "backup", "etcdclusters", "other")))
                .contains("needs the verb backup");
        assertThat(refusal(wanted, ASKS, rule("operator.etcd.io", "restore", "etcdclusters", "prod")))
                .contains("needs the verb backup");
        assertThat(refusal(wanted, ASKS, rule("apps", "backup", "statefulsets", "prod")))
                .contains("needs the verb backup");
        assertThat(refusal(wanted, ASKS, rule("operator.etcd.io", "backup", "etcdclusters", "prod")))
                .isEmpty();
    }

    @Test
    void backupRequiresVerbOnStatefulSet() {
        Map<String, Object> wanted = ResourceRequests.backup(ResourceRequests.named("statefulSet", "etcd"));

        assertThat(refusal(wanted, ASKS)).contains("needs the verb backup on statefulsets.apps etcd");
        assertThat(refusal(wanted, ASKS, rule("apps", "backup", "statefulsets", "etcd")))
                .isEmpty();
    }

    @Test
    void backupRequiresVerbOnEndpointsName() {
        Map<String, Object> wanted = ResourceRequests.backup(ENDPOINTS);

        assertThat(refusal(wanted, ASKS)).contains("needs the verb backup on etcdendpoints.rekindle.dev edge");
        assertThat(refusal(wanted, ASKS, rule("rekindle.dev", "backup", "etcdendpoints", "edge")))
                .isEmpty();
    }

    /** Otherwise the controller would read Secrets for a user who may not read them. */
    @Test
    void backupRequiresReadAccessToSecrets() {
        Map<String, Object> source = ResourceRequests.with(ENDPOINTS, "auth", Map.of("secret", Map.of("name", "root")));
        Map<String, Object> both = ResourceRequests.with(source, "tls", Map.of("secret", Map.of("name", "client")));
        PolicyRule backup = rule("rekindle.dev", "backup", "etcdendpoints", "edge");
        PolicyRule root = rule("", "get", "secrets", "root");

        assertThat(refusal(ResourceRequests.backup(source), ASKS, backup))
                .contains("needs the verb get on the Secrets that this names in namespace " + namespace.name()
                        + ": root");
        assertThat(refusal(ResourceRequests.backup(source), ASKS, backup, root)).isEmpty();
        assertThat(refusal(ResourceRequests.backup(both), ASKS, backup, root)).contains(": client, root");
        assertThat(refusal(ResourceRequests.backup(both), ASKS, backup, root, rule("", "get", "secrets", "client")))
                .isEmpty();
    }

    @Test
    void restoreRequiresVerbOnTargetAndBackup() {
        Map<String, Object> wanted = ResourceRequests.restore("etcd", ResourceRequests.fromBackup("before"));
        PolicyRule read = rule("rekindle.dev", "restore", "etcdbackups", "before");

        assertThat(refusal(wanted, ASKS_TO_RESTORE, read))
                .contains("a restore decides what this etcd holds")
                .contains("needs the verb restore on statefulsets.apps etcd in namespace " + namespace.name());
        assertThat(refusal(wanted, ASKS_TO_RESTORE, read, rule("apps", "backup", "statefulsets", "etcd")))
                .contains("needs the verb restore");
        assertThat(refusal(wanted, ASKS_TO_RESTORE, RESTORES_ETCD))
                .contains("whoever restores a snapshot can read it")
                .contains("needs the verb restore on etcdbackups.rekindle.dev before");
        assertThat(refusal(
                        wanted,
                        ASKS_TO_RESTORE,
                        RESTORES_ETCD,
                        rule("rekindle.dev", "restore", "etcdbackups", "other")))
                .contains("can read it");
        assertThat(refusal(wanted, ASKS_TO_RESTORE, RESTORES_ETCD, read)).isEmpty();
    }

    /** Otherwise a restorer could have the current data saved, and restore it where it can be read. */
    @Test
    void backupBeforeRestoreRequiresVerbBackup() {
        Map<String, Object> spec = Map.of(
                "source",
                ResourceRequests.fromBackup("before"),
                "target",
                ResourceRequests.named("statefulSet", "etcd"),
                "existingData",
                "Archive");
        Map<String, Object> restore = ResourceRequests.with(ResourceRequests.restore("etcd", Map.of()), "spec", spec);
        PolicyRule read = rule("rekindle.dev", "restore", "etcdbackups", "before");
        ApiUser restorer = user(ASKS_TO_RESTORE, RESTORES_ETCD, read);
        ApiUser both = user(ASKS_TO_RESTORE, RESTORES_ETCD, read, rule("apps", "backup", "statefulsets", "etcd"));

        Await.until(
                "the default for who may back up",
                Duration.ofMinutes(1),
                () -> admitted(both, restore).contains("\"backupBefore\":\"Preferred\""));
        assertThat(admitted(restorer, restore)).doesNotContain("backupBefore");
        assertThat(refusal(
                        restorer,
                        ResourceRequests.with(
                                restore, "spec", ResourceRequests.with(spec, "backupBefore", "Preferred"))))
                .contains("needs the verb backup on statefulsets.apps etcd");
        assertThat(refusal(
                        restorer,
                        ResourceRequests.with(restore, "spec", ResourceRequests.with(spec, "backupBefore", "Never"))))
                .isEmpty();
        AdmissionFixture.create(policies.as(restorer), namespace.name(), restore);
        assertThat(AdmissionFixture.rejection(() -> ResourceRequests.patch(
                        restores(policies.admin()).withName("restore"),
                        "{\"spec\": {\"backupBefore\": \"Required\"}}")))
                .contains("backupBefore cannot be changed");
    }

    private String admitted(ApiUser user, Map<String, Object> object) {
        return policies.as(user)
                .raw(AdmissionFixture.collection(namespace.name(), object) + "?dryRun=All", "POST", object);
    }

    @ParameterizedTest
    @ValueSource(strings = {"latest", "pointInTime"})
    void latestRequiresVerbOnAllBackups(String source) {
        Map<String, Object> wanted = ResourceRequests.restore("etcd", Map.of(source, Map.of("cluster", "prod")));

        assertThat(refusal(
                        wanted, ASKS_TO_RESTORE, RESTORES_ETCD, rule("rekindle.dev", "restore", "etcdbackups", "prod")))
                .contains("needs the verb restore on all etcdbackups.rekindle.dev in namespace");
        assertThat(refusal(wanted, ASKS_TO_RESTORE, RESTORES_ETCD, rule("rekindle.dev", "restore", "etcdbackups", "")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"latest", "pointInTime"})
    void latestOfOtherNamespaceRequiresVerbThere(String source) {
        Map<String, Object> wanted =
                ResourceRequests.restore("etcd", Map.of(source, Map.of("cluster", "prod", "namespace", "shop")));
        PolicyRule backups = rule("rekindle.dev", "restore", "etcdbackups", "");
        ApiUser user = user(ASKS_TO_RESTORE, RESTORES_ETCD, backups);

        assertThat(refusal(user, wanted))
                .contains("needs the verb restore on all etcdbackups.rekindle.dev in namespace shop");

        grantInTheCluster(user, backups);
        assertThat(refusal(user, wanted)).isEmpty();
    }

    /** A key can refer to another tenant's snapshot, so a permission in one namespace is not enough. */
    @Test
    void restoreByKeyRequiresVerbOnDestination() {
        Map<String, Object> wanted = ResourceRequests.restore(
                "etcd",
                Map.of(
                        "object",
                        Map.of("destination", Map.of("name", "minio"), "key", "team-b/prod/x-20261127T031600Z.db")));
        PolicyRule destination = rule("rekindle.dev", "restore", "etcdbackupdestinations", "minio");
        ApiUser user = user(ASKS_TO_RESTORE, RESTORES_ETCD, destination);

        assertThat(refusal(user, wanted))
                .contains("needs the verb restore on etcdbackupdestinations.rekindle.dev minio");
        grantInTheCluster(user, destination);
        assertThat(refusal(user, wanted)).isEmpty();
    }

    @Test
    void restoreRequiresVerbOnCustomOwner() {
        Map<String, Object> target = Map.of(
                "owner", Map.of("apiVersion", "etcd.example.com/v1", "kind", "EtcdFactory", "name", "tenant-7"),
                "roles", List.of(Map.of("pod", "tenant-7-0", "role", "Seed")));
        Map<String, Object> wanted = ResourceRequests.restore(target, ResourceRequests.fromBackup("before"));
        PolicyRule read = rule("rekindle.dev", "restore", "etcdbackups", "before");

        assertThat(refusal(wanted, ASKS_TO_RESTORE, read))
                .contains("needs the verb restore on etcdfactories.etcd.example.com tenant-7");
        assertThat(refusal(
                        wanted,
                        ASKS_TO_RESTORE,
                        read,
                        rule("etcd.example.com", "restore", "etcdfactories", "tenant-7")))
                .isEmpty();
    }

    @Test
    void restoreRequiresReadAccessToSecrets() {
        Map<String, Object> target =
                Map.of("statefulSet", Map.of("name", "etcd"), "auth", Map.of("secret", Map.of("name", "root")));
        Map<String, Object> wanted = ResourceRequests.restore(target, ResourceRequests.fromBackup("before"));
        PolicyRule read = rule("rekindle.dev", "restore", "etcdbackups", "before");

        assertThat(refusal(wanted, ASKS_TO_RESTORE, RESTORES_ETCD, read))
                .contains("needs the verb get on the Secrets")
                .contains(": root");
        assertThat(refusal(wanted, ASKS_TO_RESTORE, RESTORES_ETCD, read, rule("", "get", "secrets", "root")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"undo", "deleteArchives"})
    void undoAndDeletionRequireVerbOnTarget(String field) {
        Map<String, Object> restore = ResourceRequests.restore("etcd", ResourceRequests.fromBackup("before"));
        Map<String, Object> spec = Map.of(
                "source",
                ResourceRequests.fromBackup("before"),
                "target",
                ResourceRequests.named("statefulSet", "etcd"),
                "existingData",
                "Archive");
        AdmissionFixture.create(policies.admin(), namespace.name(), ResourceRequests.with(restore, "spec", spec));
        GenericKubernetesResource ended =
                restores(policies.admin()).withName("restore").get();
        ended.setAdditionalProperty("status", Map.of("terminal", true));
        restores(policies.controller()).resource(ended).updateStatus();
        PolicyRule reads = rule("rekindle.dev", "get", "etcdrestores", "");
        PolicyRule patches = rule("rekindle.dev", "patch", "etcdrestores", "");
        ApiUser other = user(reads, patches, rule("apps", "restore", "statefulsets", "other"));

        assertThat(setTrue(other, field)).contains("needs the verb restore on statefulsets.apps etcd");
        assertThat(setTrue(other, "cancel")).isEmpty();
        assertThat(setTrue(user(reads, patches, rule("apps", "restore-existing", "statefulsets", "etcd")), field))
                .isEmpty();
    }

    private String setTrue(ApiUser user, String field) {
        return AdmissionFixture.rejection(() -> ResourceRequests.patch(
                restores(policies.as(user)).withName("restore"), "{\"spec\": {\"" + field + "\": true}}"));
    }

    private NonNamespaceOperation<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            restores(KubernetesClient client) {
        return client.genericKubernetesResources("rekindle.dev/v1alpha1", "EtcdRestore")
                .inNamespace(namespace.name());
    }

    /** Returns the error for a user with only these permissions; empty if the object is created. */
    private String refusal(Map<String, Object> wanted, PolicyRule... rules) {
        return refusal(user(rules), wanted);
    }

    private String refusal(ApiUser user, Map<String, Object> wanted) {
        String path = AdmissionFixture.collection(namespace.name(), wanted) + "?dryRun=All";
        return AdmissionFixture.rejection(() -> policies.as(user).raw(path, "POST", wanted));
    }

    private ApiUser user(PolicyRule... rules) {
        users++;
        return api.user("user-" + users + "-" + namespace.name(), namespace, rules);
    }

    private void grantInTheCluster(ApiUser user, PolicyRule... rules) {
        var role = new ClusterRoleBuilder()
                .withNewMetadata()
                .withName(user.name())
                .endMetadata()
                .withRules(Arrays.asList(rules))
                .build();
        var binding = new ClusterRoleBindingBuilder()
                .withNewMetadata()
                .withName(user.name())
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", user.name())
                .addNewSubject("rbac.authorization.k8s.io", "User", user.name(), null)
                .build();
        Stream.of(role, binding).forEach(one -> api.client().resource(one).create());
        policies.awaitPermission(user, "", rules[0]);
    }

    /** Returns a rule for one object, or for all objects if the name is empty. */
    private static PolicyRule rule(String group, String verb, String resource, String name) {
        return new PolicyRuleBuilder()
                .withApiGroups(group)
                .withResources(resource)
                .withVerbs(verb)
                .withResourceNames(name.isEmpty() ? List.of() : List.of(name))
                .build();
    }
}
