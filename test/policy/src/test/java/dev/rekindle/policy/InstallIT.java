package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the objects and permissions that {@code kubectl apply -k config/default} installs. */
@ApiServer
@Slow
class InstallIT {
    private static final String SYSTEM = "rekindle-system";
    private static final String ACCOUNT = "rekindle-controller";

    private KubernetesApi api;
    private KubernetesClient admin;
    private TestNamespace namespace;
    private AdmissionFixture policies;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        this.api = api;
        this.admin = api.client();
        this.namespace = namespace;
        this.policies = AdmissionFixture.installAll(api, namespace);
    }

    @Test
    void installIsIdempotent() {
        Deployment first = deployment();

        policies.applyDirectory("default", "");

        assertThat(deployment().getMetadata().getResourceVersion())
                .isEqualTo(first.getMetadata().getResourceVersion());
    }

    @Test
    void podMeetsRestrictedSecurityLevel() {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName("as-deployed")
                .withNamespace(SYSTEM)
                .endMetadata()
                .withSpec(deployment().getSpec().getTemplate().getSpec())
                .build();
        Pod root = new PodBuilder(pod)
                .editSpec()
                .editSecurityContext()
                .withRunAsUser(0L)
                .endSecurityContext()
                .endSpec()
                .build();

        assertThat(AdmissionFixture.rejection(() -> admin.resource(pod).dryRun().create()))
                .isEmpty();
        assertThat(AdmissionFixture.rejection(
                        () -> admin.resource(root).dryRun().create()))
                .contains("violates PodSecurity \"restricted");
    }

    /** Without mutating policies, the controller must put the images that the gate requires into the template. */
    @Test
    void controllerAndPoliciesUseSameImages() {
        assertThat(deployment()
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getEnv())
                .filteredOn(variable -> variable.getName().startsWith("REKINDLE_LOCALIZE"))
                .extracting(EnvVar::getName, EnvVar::getValue)
                .containsExactly(
                        tuple("REKINDLE_LOCALIZE_IMAGE", AdmissionFixture.IMAGE),
                        tuple("REKINDLE_LOCALIZE_ROOT_IMAGE", AdmissionFixture.ROOT_IMAGE));
    }

    /** These are volume servers and backup Jobs. */
    @Test
    void createdPodsUseControllerImage() {
        var controller =
                deployment().getSpec().getTemplate().getSpec().getContainers().getFirst();
        assertThat(controller.getEnv())
                .filteredOn(variable -> variable.getName().equals("REKINDLE_IMAGE"))
                .extracting(EnvVar::getValue)
                .containsExactly(controller.getImage());
    }

    @Test
    void imagesAndThePullSecretAreSetInOneFile(@TempDir Path copy) throws IOException {
        Command.of(Path.of("cp"), "-r", "../../config/.", copy.toString()).run().orFail();
        assertThat(deployment().getSpec().getTemplate().getSpec().getImagePullSecrets())
                .isEmpty();
        Path values = copy.resolve("policy/values.yaml");
        Files.writeString(
                values,
                Files.readString(values)
                        .replace(": rekindle/", ": registry.example/ours-")
                        .replace("pull-secret: \"\"", "pull-secret: login"));

        for (String install : List.of(
                "default",
                "protection",
                "before-1.36",
                "static-pods",
                "static-pods-k3s",
                "control-plane-k3s",
                "console")) {
            assertThat(policies.rendered(copy.resolve(install)))
                    .as(install)
                    .contains("image: registry.example/ours-")
                    .containsPattern("imagePullSecrets:\\s+- name: login")
                    .doesNotContainPattern("rekindle/(controller|localize|cli|console)");
        }
    }

    /** Listing would expose every Secret of every namespace. */
    @ParameterizedTest
    @ValueSource(strings = {"list", "watch", "deletecollection"})
    void noRoleCanListSecrets(String verb) {
        policies.applyDirectory("namespace", namespace.name());
        awaitPermission("get", "", "secrets", namespace.name());

        assertThat(Stream.of(namespace.name(), SYSTEM, "kube-system", ""))
                .allSatisfy(where ->
                        assertThat(may(verb, "", "secrets", where)).as(where).isFalse());
    }

    @Test
    void namespaceGrantsControllerAccess() {
        assertThat(may("get", "", "secrets", namespace.name())).isFalse();
        assertThat(may("delete", "", "pods", namespace.name())).isFalse();
        assertThat(may("patch", "apps", "statefulsets", namespace.name())).isFalse();

        policies.applyDirectory("namespace", namespace.name());

        awaitPermission("get", "", "secrets", namespace.name());
        awaitPermission("delete", "", "pods", namespace.name());
        awaitPermission("patch", "apps", "statefulsets", namespace.name());
        assertThat(may("get", "", "secrets", "kube-system")).isFalse();
        assertThat(may("delete", "", "pods", "kube-system")).isFalse();
    }

    @Test
    void noRoleHasWildcard() {
        List<PolicyRule> rules = Stream.concat(
                        admin.rbac().clusterRoles().list().getItems().stream()
                                .filter(InstallIT::isOurs)
                                .map(ClusterRole::getRules),
                        admin.rbac().roles().inAnyNamespace().list().getItems().stream()
                                .filter(InstallIT::isOurs)
                                .map(Role::getRules))
                .flatMap(List::stream)
                .toList();

        assertThat(rules)
                .hasSizeGreaterThan(10)
                .allSatisfy(rule -> assertThat(Stream.of(rule.getApiGroups(), rule.getResources(), rule.getVerbs())
                                .flatMap(List::stream))
                        .doesNotContain("*", "escalate", "bind", "impersonate"));
    }

    @Test
    void backupRoleAllowsBackupButNotRestore() {
        ApiUser person = bound("anna", "rekindle-backup");
        Map<String, Object> backup = ResourceRequests.backup(ResourceRequests.named("statefulSet", "etcd"));

        AdmissionFixture.create(policies.as(person), namespace.name(), backup);

        assertThat(AdmissionFixture.rejection(() -> policies.as(person)
                        .raw("/apis/rekindle.dev/v1alpha1/namespaces/" + namespace.name() + "/etcdrestores")))
                .contains("forbidden");
    }

    private ApiUser bound(String name, String role) {
        admin.resource(new RoleBindingBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(namespace.name())
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", role)
                        .addNewSubject("rbac.authorization.k8s.io", "User", name, null)
                        .build())
                .create();
        ApiUser user = api.user(name);
        policies.awaitPermission(
                user,
                namespace.name(),
                new PolicyRuleBuilder()
                        .withApiGroups("rekindle.dev")
                        .withResources("etcdbackups")
                        .withVerbs("create")
                        .build());
        return user;
    }

    /** Waits for a permission, because roles and bindings take effect with a short delay. */
    private void awaitPermission(String verb, String group, String resource, String where) {
        Await.until(
                "the controller to have the right to " + verb + " " + resource,
                Duration.ofSeconds(60),
                () -> may(verb, group, resource, where));
    }

    private boolean may(String verb, String group, String resource, String where) {
        return admin.resource(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser("system:serviceaccount:" + SYSTEM + ":" + ACCOUNT)
                        .withGroups("system:serviceaccounts", "system:serviceaccounts:" + SYSTEM)
                        .withNewResourceAttributes()
                        .withVerb(verb)
                        .withGroup(group)
                        .withResource(resource)
                        .withNamespace(where)
                        .endResourceAttributes()
                        .endSpec()
                        .build())
                .create()
                .getStatus()
                .getAllowed();
    }

    private Deployment deployment() {
        return admin.apps().deployments().inNamespace(SYSTEM).withName(ACCOUNT).require();
    }

    private static boolean isOurs(HasMetadata role) {
        return role.getMetadata().getName().startsWith("rekindle-");
    }
}
