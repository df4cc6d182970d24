package dev.rekindle.controller.restore.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.controller.restore.preflight.Preflight.PreflightResult;
import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.SnapshotShape;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without mutating policies, a plain StatefulSet is restored through its template and other targets are rejected. */
@ApiServer(mutation = ApiServer.Mutation.UNKNOWN)
class TemplatePreflightIT {
    private static final String SPEC = """
            source: {backup: {name: nightly}}
            target: {statefulSet: {name: etcd}}
            """;

    private PreflightFixture fixture;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        fixture = PreflightFixture.withoutInjection(api, namespace, bucket);
        StoredObjectReport object = fixture.storeSnapshot(
                "etcd", "nightly", SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6), UnaryOperator.identity());
        fixture.backup("nightly", "etcd", object, PreflightFixture.BACKUP_TIME);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Slow
    @Test
    void choosesTemplateAndWarns() {
        fixture.create(TargetManifests.statefulSet());

        assertByTemplate("does not serve MutatingAdmissionPolicy");
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            serviceName: etcd             | updateStrategy: {rollingUpdate: {partition: 1}}      | pods below the partition
            podManagementPolicy: Parallel | podManagementPolicy: OrderedReady                    | the first is never ready
            spec:                         | initContainers: [{name: restore-localize, image: x}] | already has an init container restore-localize
            """)
    void rejectsUnsuitableTemplate(String after, String line, String message) {
        String probed = TargetManifests.statefulSet().replace("/livez", "/health");
        fixture.create(
                after.startsWith("pod")
                        ? probed.replace(after, line)
                        : probed.replaceFirst(
                                "( +)" + after + "\n( +)(containers|podM)", "$1" + after + "\n$2" + line + "\n$2$3"));

        PreflightReport report = report(SPEC, PreflightResult.Refused.class);

        assertThat(report.obstacles()).singleElement().satisfies(one -> {
            assertThat(one.reason()).isEqualTo(Reason.TEMPLATE_UNFIT.toString());
            assertThat(one.message()).contains(message);
        });
    }

    @Slow
    @Test
    void rejectsOtherOwnersWithAdvice() {
        fixture.create(TargetManifests.etcdCluster("prod"));

        PreflightReport report = report("""
                source: {backup: {name: nightly}}
                target: {etcdCluster: {name: prod}}
                foreignCluster: Allow
                """, PreflightResult.Refused.class);

        assertThat(report.obstacles())
                .filteredOn(one -> one.reason().equals(Reason.POLICY_MISSING.toString()))
                .singleElement()
                .satisfies(one ->
                        assertThat(one.message()).contains("only a StatefulSet without an owner can be restored"));
    }

    private void assertByTemplate(String why) {
        PreflightReport report = report(SPEC, PreflightResult.Clear.class);
        assertThat(report.injection()).isEqualTo(InjectionWay.TEMPLATE);
        assertThat(report.warnings())
                .anyMatch(warning -> warning.contains(why)
                        && warning.contains("is added to the template of StatefulSet/etcd while the restore runs"));
    }

    private PreflightReport report(String spec, Class<? extends PreflightResult> expected) {
        PreflightResult result = fixture.runPreflight(fixture.restore("back", spec));
        assertThat(result).isInstanceOf(expected);
        return result instanceof PreflightResult.Clear clear
                ? clear.report()
                : ((PreflightResult.Refused) result).report();
    }

    /** The install is from before Kubernetes 1.36, and the API server is not. */
    @Nested
    @ApiServer
    class AfterAnUpgradeOfKubernetes {
        @Test
        void stillChoosesTemplate(KubernetesApi api, TestNamespace namespace) {
            fixture.create(TargetManifests.statefulSet());
            var installed = new InstalledApi(api, namespace.name());
            try {
                installed.removeMutatingPolicies();

                assertByTemplate("repeat the install");
            } finally {
                installed.applyPolicies();
            }
        }
    }

    /** The API server accepts the policies but ignores them. */
    @Nested
    @ApiServer(mutation = ApiServer.Mutation.IGNORED)
    class WithItsPluginSwitchedOff {
        @Slow
        @Test
        void alsoChoosesTemplate() {
            fixture.create(TargetManifests.statefulSet());

            assertByTemplate("ignores mutating policies");
        }
    }
}
