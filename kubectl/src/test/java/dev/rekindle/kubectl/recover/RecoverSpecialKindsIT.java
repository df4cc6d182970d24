package dev.rekindle.kubectl.recover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The kinds that need edits, or must not simply come back. */
class RecoverSpecialKindsIT extends RecoverFixture {
    private static final String VERSION = """
            {name: %s, served: %2$s, storage: %2$s, subresources: {status: {}},
              additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .spec.size}],
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
            """;

    @Test
    void bringsBackADeletedCrdButNoUnservedVersion() {
        String group = namespace + ".test";
        String crd = defineWidgets(VERSION.formatted("v1", true));
        awaitDiscovery(group, "v1");
        String widget = create(group + "/v1/widgets/one", "spec: {size: 9007199254740993, share: 0.1}");
        List<JsonNode> before = List.of(contents(crd), contents(widget));
        backUp();
        delete(crd);
        awaitDiscovery(group);

        assertThat(recover(0, "widget/one").err()).contains("--with-dependencies --apply");
        recover(0, "widget/one", "--with-dependencies", "--apply");
        assertThat(List.of(contents(crd), contents(widget))).isEqualTo(before);

        // An interrupted run leaves this label, on a dependency too.
        awaitDiscovery(group, "v1");
        patch(crd, "metadata: {labels: {rekindle.dev/recovering: 'true'}}");
        recover(0, "widget/one", "--with-dependencies", "--apply");
        assertThat(contents(crd)).isEqualTo(before.getFirst());

        delete(widget);
        defineWidgets(VERSION.formatted("v1", false) + "," + VERSION.formatted("v2", true));
        awaitDiscovery(group, "v2");
        assertThat(recover(30, "widgets", "--apply").out())
                .contains("stored as " + group + "/v1", "serves only " + group + "/v2");
    }

    @Test
    void runsNoFinishedJobAndNoRestoreAgain() {
        plugin.kubectl(
                "apply", "--server-side", "--validate=false", "-f", "../config/crd/rekindle.dev_etcdrestores.yaml");
        awaitDiscovery("rekindle.dev", "v1alpha1");
        String restore = create(
                "rekindle.dev/v1alpha1/etcdrestores/prod",
                "spec: {source: {object: {destination: {name: aws}, key: a.db}}, target: {etcdCluster: {name: prod, mode: Awaited}}}");
        String running = create(
                "batch/v1/jobs/running", JOB.replace("template: {", "template: {metadata: {labels: {app: a}}, "));
        JsonNode before = contents(running);
        String done = create("batch/v1/jobs/done", JOB);
        patch(done + "/status", """
                status: {startTime: '2026-01-01T00:00:00Z', completionTime: '2026-01-01T00:01:00Z',
                  conditions: [{type: SuccessCriteriaMet, status: 'True'}, {type: Complete, status: 'True'}]}
                """);
        backUp();
        delete(restore, running, done);

        assertThat(recover(0, "--apply").out()).contains("it would run again", "it runs again, from its start");
        recover(0, "jobs,etcdrestores", "--apply");
        assertThat(Stream.of(restore, running, done).filter(this::exists)).containsExactly(running);
        assertThat(contents(running)).isEqualTo(before);
        assertThat(get(running).at("/spec/selector").toString()).contains(text(running, "/metadata/uid"));

        recover(0, "job/done", "--apply");
        assertThat(exists(done)).isTrue();
    }

    @Test
    void keepsTheAddressesAndPortsThatAreFree() {
        // The server assigns these low numbers last.
        String spec =
                "spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {app: web}, clusterIP: 10.96.0.%d, healthCheckNodePort: %d,"
                        + " ports: [{name: a, port: 80, nodePort: %d}, {name: b, port: 81, nodePort: %d}]}";
        String free = create("v1/services/free", spec.formatted(20, 30001, 30002, 30003));
        String taken = create("v1/services/taken", spec.formatted(21, 30004, 30005, 30006));
        JsonNode before = contents(free);
        backUp();
        delete(free, taken);
        create("v1/services/newer", spec.formatted(21, 30004, 30005, 30007));

        assertThat(item(recover(0, "svc", "--apply", "-o", "json"), "services/taken"))
                .contains("created", "cluster IP is not free")
                .containsOnlyOnce("node port is not free");

        assertThat(contents(free)).isEqualTo(before);
        assertThat(text(taken, "/spec/ports/1/nodePort")).isEqualTo("30006");
    }

    @Core
    @Test
    void bindsOnlyVolumesThatAreSafe() {
        String volumes = "/api/v1/persistentvolumes/";
        String claims = home() + "/persistentvolumeclaims/";
        List<String> fates = List.of("reserved", "released", "retained", "taken", "deleted", "deleting");
        for (String fate : fates) {
            create(
                    "v1/persistentvolumeclaims/" + fate,
                    "metadata: {annotations: {pv.kubernetes.io/bind-completed: 'yes'}}, spec: {volumeName: %s, %s}"
                            .formatted(fate, CLAIM));
            create(
                    "v1/persistentvolumes/" + fate,
                    "spec: {%s, persistentVolumeReclaimPolicy: %s, claimRef: {namespace: %s, name: %s, uid: %s}}"
                            .formatted(
                                    VOLUME,
                                    fate.startsWith("delet") ? "Delete" : "Retain",
                                    namespace,
                                    fate,
                                    text(claims + fate, "/metadata/uid")));
        }
        backUp();
        for (String fate : fates) {
            delete(claims + fate);
            patch(volumes + fate + "/status", "status: {phase: Released}");
        }
        patch(volumes + "reserved", "spec: {claimRef: {uid: null}}");
        patch(volumes + "taken", "spec: {claimRef: {name: other}}");
        delete(volumes + "retained", volumes + "deleted");
        JsonNode untouched = get(volumes).path("items");

        CommandResult result = recover(0, "pvc", "--apply", "-o", "json");

        assertThat(get(volumes).path("items")).isEqualTo(untouched);
        for (String fate : fates) {
            boolean binds = fate.startsWith("re");
            assertThat(text(claims + fate, "/spec/volumeName")).isEqualTo(binds ? fate : "");
            assertThat(get(claims + fate).at("/metadata/annotations")).isEmpty();
            assertThat(item(result, "persistentvolumeclaims/" + fate).contains("DOES NOT COME BACK"))
                    .as(fate)
                    .isEqualTo(!binds);
        }
        assertThat(recover(0, "pvc", "--with-dependencies", "--replace", "--apply")
                        .out())
                .contains("1 created, 1 replaced.");
        for (String fate : List.of("released", "retained")) {
            assertThat(text(volumes + fate, "/spec/claimRef/name")).isEqualTo(fate);
            assertThat(text(volumes + fate, "/spec/claimRef/uid")).isEmpty();
        }
    }

    @Test
    void startsNoStatefulSetWithoutItsSurvivingData() {
        String claim = create("v1/persistentvolumeclaims/data-db-0", "spec: {volumeName: surviving, " + CLAIM + "}");
        create("v1/persistentvolumes/surviving", "spec: {" + VOLUME + "}");
        String set = create(
                "apps/v1/statefulsets/db",
                WORKLOAD.replace(
                        "{selector",
                        "{volumeClaimTemplates: [{metadata: {name: data}, spec: {" + CLAIM + "}}], selector"));
        backUp();
        delete(set, claim);

        assertThat(recover(30, "sts/db", "--apply").out()).contains("it needs persistentvolumeclaims/data-db-0");
        assertThat(exists(set)).isFalse();
        assertThat(recover(0, "sts/db", "--with-dependencies", "--apply").out()).contains("2 created.");
    }

    @Core
    @Test
    void renewsTokensAndFillsOnlyAnEmptyDefaultAccount() {
        patch(account(), "imagePullSecrets: [{name: registry}]");
        String token = create("v1/secrets/token", """
                type: kubernetes.io/service-account-token, stringData: {token: %s},
                metadata: {annotations: {kubernetes.io/service-account.name: default, kubernetes.io/service-account.uid: old}}
                """.formatted(PASSWORD));
        backUp();
        delete(token, account());
        create("v1/serviceaccounts/default", "automountServiceAccountToken: false");

        assertThat(recover(0, "sa,secrets", "--apply").out()).contains("it gets a new token", "1 created.");
        assertThat(get(token).path("data")).isEmpty();
        assertThat(get(token).at("/metadata/annotations")).hasSize(1);

        patch(account(), "automountServiceAccountToken: null");
        patch(token, "stringData: {token: renewed}");
        assertThat(item(recover(0, "sa,secrets", "--apply", "-o", "json"), "secrets/token"))
                .startsWith("equal");
        assertThat(text(account(), "/imagePullSecrets/0/name")).isEqualTo("registry");
    }
}
