package dev.rekindle.policy;

import static dev.rekindle.policy.AccessProbes.isAllowed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.policy.AccessProbes.Probe;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Probes the access of each role in {@code config/}, enforces the limits of the narrow roles, and checks the tables in
 * {@code docs/reference/access.md}.
 */
@ApiServer
@Slow
class AccessPageIT {
    private static final Path ROOT = Path.of("..", "..");
    private static final Path PAGE = ROOT.resolve("docs/reference/access.md");
    private static final String GENERATED = "<!-- AccessPageIT writes the rest of this page. -->\n";
    private static final Duration SOON = Duration.ofMinutes(1);

    private static final String CREATOR = "rekindle-backup-creator";
    private static final String RESTORER = "rekindle-restorer";
    private static final String CONTROL_PLANE = "rekindle-control-plane-backup";
    private static final String EDITOR = "rekindle-destination-editor";

    private static final Map<Probe, String> PEOPLE = Map.ofEntries(
            Map.entry(Probe.BACK_UP, "verb `backup`"),
            Map.entry(Probe.BACK_UP_URL, "a URL can lead to every etcd without a login that the controller reaches"),
            Map.entry(Probe.RESTORE, "verb `restore` on EtcdBackups"),
            Map.entry(Probe.DRILL, "checks reveal data"),
            Map.entry(Probe.RESTORE_OBJECT, "verb `restore` on destinations"),
            Map.entry(Probe.WRITE_DESTINATION, "writes destinations"),
            Map.entry(Probe.SEND_SECRET, "verb `send-secrets`"),
            Map.entry(Probe.RESTORE_NEW_CLUSTER, "verb `restore` includes `mode: Created`"),
            Map.entry(Probe.DELETE_BACKUP, "with `deletionPolicy: Delete` their objects go too"),
            Map.entry(Probe.WRITE_SCHEDULE, "writes schedules"),
            Map.entry(Probe.WRITE_POLICY, "writes EtcdBackupPolicies"));
    private static final Map<Probe, String> CONTROLLER = Map.of(
            Probe.BACK_UP,
            "for schedules",
            Probe.BACK_UP_URL,
            "for schedules and discovery",
            Probe.DRILL,
            "for schedules",
            Probe.RUN_DRILL,
            "for drills",
            Probe.READ_SECRET,
            "for etcd's certificates and logins",
            Probe.CREATE_CLUSTER,
            "for `mode: Created`",
            Probe.DELETE_POD,
            "to restart members",
            Probe.SCALE_TO_ZERO,
            "for `spec.clients`",
            Probe.DELETE_BACKUP,
            "for retention",
            Probe.WRITE_SCHEDULE,
            "for EtcdBackupPolicies");

    private KubernetesApi api;
    private AdmissionFixture policies;
    private ApiUser account;
    private int users;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) throws IOException {
        this.api = api;
        policies = AdmissionFixture.installAll(api, namespace);
        account = api.serviceAccount("rekindle-system", "rekindle-controller");
        policies.apply(Files.readString(ROOT.resolve("test/e2e/src/test/resources/etcdclusters.yaml")));
        Await.until(
                "EtcdClusters to be served",
                SOON,
                () -> AdmissionFixture.rejection(() -> api.client()
                                .genericKubernetesResources("operator.etcd.io/v1alpha1", "EtcdCluster")
                                .inNamespace(namespace.name())
                                .list())
                        .isEmpty());
        probes(api.admin()).prepare();
    }

    @Test
    void pageMatchesAccessOfEachRole() throws IOException {
        var rows = new StringBuilder();
        for (String role : otherRoles()) {
            // These two kinds of roles only extend another role.
            List<String> roles = role.contains("endpoint")
                    ? List.of(role, CREATOR)
                    : role.matches(".*(object-restorer|administrator)") ? List.of(role, RESTORER) : List.of(role);
            rows.append(row(
                    "`" + String.join("` with `", roles) + "`",
                    probes(testUser(roles.toArray(String[]::new))),
                    PEOPLE));
        }
        rows.append(controllerRows());
        String before = Files.readString(PAGE);
        String page = before.substring(0, before.indexOf(GENERATED)) + GENERATED + """

            ## Who can reach what

            Each cell was tried against an API server with these manifests. Bold reaches beyond what a team owns.

            | who | snapshots | credentials | pods and images | deletion of backups |
            |---|---|---|---|---|
            """ + rows + controlPlaneTable()
                + new PermissionsTable(policies, ROOT.resolve("config")).text();
        if (System.getProperty("rekindle.docs", "").equals("write")) {
            Files.writeString(PAGE, page);
        }

        assertThat(page).doesNotContain("UNEXPLAINED");
        assertThat(PAGE)
                .as("stale; run: hack/test -Drekindle.docs=write '*Page'{Test,IT}")
                .content()
                .isEqualTo(page);
    }

    private static List<String> otherRoles() throws IOException {
        return PermissionsTable.roleNames(ROOT.resolve("config/rbac/people.yaml")).stream()
                .filter(role -> !role.equals(CONTROL_PLANE))
                .toList();
    }

    private String controlPlaneTable() throws IOException {
        policies.applyDirectory("control-plane", "");
        var who = new LinkedHashMap<String, ApiUser>();
        otherRoles().forEach(role -> who.put("`" + role + "`", boundUser(_ -> "", role)));
        who.put("all of these together", boundUser(_ -> "", otherRoles().toArray(String[]::new)));
        who.put("the controller, with `config/protection`", account);
        Set<String> withoutVerb = Set.copyOf(who.keySet());
        who.put(
                "`" + CONTROL_PLANE + "` with `rekindle-backup-manager` and `" + EDITOR + "`",
                boundUser(_ -> "", CONTROL_PLANE, "rekindle-backup-manager", EDITOR));
        who.put("a node's agent", api.serviceAccount(ControlPlaneProbes.NODES, "rekindle-node"));
        who.put("a cluster administrator", api.admin());

        var table = new StringBuilder(
                "\n## Who can reach the control plane's backups\n\nEach role was bound cluster-wide. Nobody can restore one into another etcd.\n\n| who | allowed |\n|---|---|\n");
        var created = new ArrayList<>(new ControlPlaneProbes(api.client()).prepare());
        created.addAll(api.client()
                .resourceList(Files.readString(ROOT.resolve("config/protection/role.yaml")))
                .create());
        try {
            policies.awaitPermission(account, "", rule("rekindle.dev", "etcdbackupschedules", "update"));
            who.forEach((name, user) -> {
                List<String> allowed = new ControlPlaneProbes(policies.as(user)).allowed();
                assertThat(allowed)
                        .as(name)
                        .noneMatch(action -> withoutVerb.contains(name)
                                ? !action.equals("sees them")
                                : action.startsWith("restores"));
                table.append(
                        "| " + name + " | " + (allowed.isEmpty() ? "nothing" : String.join("; ", allowed)) + " |\n");
            });
        } finally {
            api.client().resourceList(created).delete();
        }
        return table.toString();
    }

    private String controllerRows() throws IOException {
        AccessProbes controller = probes(account);
        String rows = row("the controller, in any namespace", controller, CONTROLLER);
        letControllerIn();
        String withLabel =
                row("the controller, with `config/namespace` and the label for restores", controller, CONTROLLER);
        withLabel += policies.withDrills(() -> row("the same with `config/drills`", controller, CONTROLLER));
        String clients = Files.readString(ROOT.resolve("config/clients/role.yaml"));
        policies.apply(clients);
        try {
            policies.awaitPermission(account, "", rule("kubermatic.k8c.io", "clusters", "patch"));
            withLabel += row("the same with `config/clients` instead", controller, CONTROLLER);
        } finally {
            api.client().resourceList(clients).delete();
        }
        ResourceRequests.patch(
                api.client().namespaces().withName(policies.namespace()),
                "{\"metadata\": {\"labels\": {\"rekindle.dev/restore\": null}}}");
        String protection = Files.readString(ROOT.resolve("config/protection/role.yaml"));
        policies.apply(protection);
        try {
            policies.awaitPermission(account, "", rule("rbac.authorization.k8s.io", "rolebindings", "create"));
            return rows
                    + withLabel
                    + row("the controller, in any namespace with `config/protection`", controller, CONTROLLER);
        } finally {
            api.client().resourceList(protection).delete();
        }
    }

    private static String row(String who, AccessProbes probes, Map<Probe, String> reasons) {
        Set<Probe> allowed = probes.allowed();
        return Stream.of(AccessProbes.Asset.values())
                .map(asset -> allowed.stream()
                        .filter(probe -> probe.asset == asset)
                        .map(probe -> probe.text + " (" + reasons.getOrDefault(probe, "UNEXPLAINED") + ")")
                        .collect(Collectors.joining("; ")))
                .collect(Collectors.joining(" | ", "| " + who + " | ", " |\n"));
    }

    @Test
    void backupCreatorCannotUseUrlsOrDelete() {
        assertThat(probes(testUser(CREATOR)).allowed()).containsExactly(Probe.BACK_UP);
    }

    @Test
    void restorerNeedsPermissionToCreateAndBackUpCluster() {
        ApiUser testUser = testUser(RESTORER);
        AccessProbes restorer = probes(testUser);
        assertThat(restorer.allowed()).containsExactly(Probe.RESTORE, Probe.DRILL);

        api.user(
                testUser.name(),
                new TestNamespace(policies.namespace()),
                rule("operator.etcd.io", "etcdclusters", "create"));

        assertThat(isAllowed(() -> restorer.restoreNewCluster(""))).isTrue();
        assertThat(isAllowed(() -> restorer.restoreNewCluster("rekindle.dev/final-backup: offsite")))
                .isFalse();
    }

    @Test
    void destinationEditorCannotSendKeysToAnotherHost() {
        AccessProbes editor = probes(testUser(EDITOR));
        String google = "gcs: {bucket: backups, credentials: {from: Secret, secret: {name: google}}, %s}";
        String s3 =
                "s3: {bucket: backups, endpoint: 'https://store.invalid', credentials: {from: Secret, secret: {name: s3}}, %s}";

        assertThat(List.of(
                        google.formatted("endpoint: 'https://storage.googleapis.com.invalid'"),
                        google.formatted(
                                "proxy: 'http://proxy.invalid:3128', certificateAuthority: {configMap: {name: ca, key: ca}}"),
                        s3.formatted("encryption: {mode: CustomerKey, customerKeySecret: {name: key}}")))
                .noneMatch(store -> isAllowed(() -> editor.destination(store)));
        assertThat(List.of(google.formatted("endpoint: 'https://storage-backup.p.googleapis.com'"), s3.formatted("")))
                .allMatch(store -> isAllowed(() -> editor.destination(store)));
    }

    @Test
    void releasedRolesKeepTheirRights() {
        assertThat(probes(testUser("rekindle-backup", "rekindle-restore", "rekindle-destination-administrator"))
                        .allowed())
                .containsExactlyInAnyOrderElementsOf(PEOPLE.keySet());
    }

    @Test
    void controllerCannotGetTokensOrChooseWhatPodsRun() {
        letControllerIn();
        AccessProbes controller = probes(account);
        String localize = "initContainers: [{name: restore-localize, image: '" + AdmissionFixture.IMAGE + "', %s}]";

        assertThat(controller.allowed())
                .doesNotContain(Probe.MAKE_TOKEN, Probe.WRITE_SECRET, Probe.CHANGE_IMAGE, Probe.CHANGE_CLUSTER);
        assertThat(List.of(
                        "serviceAccountName: admin",
                        "hostPID: true",
                        "initContainers: [{name: other, image: other}]",
                        "initContainers: [{name: restore-localize, image: other}]",
                        "volumes: [{name: rekindle-ticket, hostPath: {path: /}}]",
                        localize.formatted("command: [/jre/bin/java]"),
                        localize.formatted("env: [{name: JAVA_TOOL_OPTIONS, value: -ea}]"),
                        localize.formatted("securityContext: {runAsUser: 0}")))
                .noneMatch(fields -> isAllowed(() -> controller.changePods(fields)));
        assertThat(isAllowed(() -> controller.changePods(localize.formatted(""))))
                .isTrue();
        assertThat(
                        isAllowed(
                                () -> new AccessProbes(policies.as(account), "rekindle-system")
                                        .create(
                                                "{apiVersion: v1, kind: Service, metadata: {name: probe}, spec: {ports: [{port: 443}], externalIPs: [192.0.2.1]}}")))
                .isFalse();
    }

    private void letControllerIn() {
        policies.applyDirectory("namespace", policies.namespace());
        policies.awaitPermission(account, policies.namespace(), rule("", "secrets", "get"));
    }

    /** Roles for destinations are bound in the cluster, all others in the namespace. */
    private ApiUser testUser(String... roles) {
        return boundUser(role -> role.matches("rekindle-(destination|object)-.*") ? "" : policies.namespace(), roles);
    }

    private ApiUser boundUser(UnaryOperator<String> namespaceOfRole, String... roles) {
        ApiUser user = api.user("user-" + users++ + "-" + policies.namespace());
        for (String role : roles) {
            String namespace = namespaceOfRole.apply(role);
            api.client()
                    .resource("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: %s
                metadata: {name: %s-%s, namespace: '%s'}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %3$s}
                subjects: [{kind: User, name: %2$s}]
                """.formatted(
                            namespace.isEmpty() ? "ClusterRoleBinding" : "RoleBinding", user.name(), role, namespace))
                    .create();
            policies.awaitPermission(
                    user,
                    namespace,
                    api.client()
                            .rbac()
                            .clusterRoles()
                            .withName(role)
                            .require()
                            .getRules()
                            .getLast());
        }
        return user;
    }

    private AccessProbes probes(ApiUser user) {
        return new AccessProbes(policies.as(user), policies.namespace());
    }

    private static PolicyRule rule(String group, String resource, String verb) {
        return new PolicyRuleBuilder()
                .withApiGroups(group)
                .withResources(resource)
                .withVerbs(verb)
                .build();
    }
}
