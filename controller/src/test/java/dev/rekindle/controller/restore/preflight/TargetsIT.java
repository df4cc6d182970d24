package dev.rekindle.controller.restore.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.target.DataVolume;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.ObservedTarget.LayoutSource;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import dev.rekindle.controller.restore.target.ObservedTarget.TargetPresence;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how targets are observed on a real API server. */
@ApiServer
class TargetsIT {
    private PreflightFixture fixture;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        fixture = PreflightFixture.of(api, namespace, bucket);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void readsPlainStatefulSetFromTemplate() throws ProblemException {
        HasMetadata set = fixture.create(TargetManifests.statefulSet());

        ObservedTarget facts = observe("{statefulSet: {name: etcd}}");

        assertThat(facts.layout()).isEqualTo(OwnerLayout.PLAIN_STATEFUL_SET);
        assertThat(facts.uid()).contains(set.getMetadata().getUid());
        assertThat(facts.presence()).isEqualTo(TargetPresence.NEW);
        assertThat(facts.podNames()).containsExactly("etcd-0", "etcd-1", "etcd-2");
        assertThat(roles(facts)).isEqualTo("[etcd-0 MEMBER, etcd-1 MEMBER, etcd-2 MEMBER]");
        assertThat(facts.expectedPod()
                        .getMetadata()
                        .getOwnerReferences()
                        .getFirst()
                        .getUid())
                .isEqualTo(set.getMetadata().getUid());
        assertThat(facts.expectedPod()
                        .getSpec()
                        .getVolumes()
                        .getFirst()
                        .getPersistentVolumeClaim()
                        .getClaimName())
                .isEqualTo("data-etcd-0");
        assertThat(facts.volumes())
                .extracting(DataVolume::claim)
                .allSatisfy(claim -> assertThat(claim).isPresent());
        assertThat(facts.volumes().getFirst().capacity()).hasValue(1L << 30);
        assertThat(facts.etcd().initialMembers()).containsExactly("etcd-0", "etcd-1", "etcd-2");
    }

    @Core
    @Test
    void restoresWholeInitialClusterOfOperatorStatefulSet() throws ProblemException {
        HasMetadata cluster = fixture.create(TargetManifests.etcdCluster("prod"));
        HasMetadata set = fixture.create(TargetManifests.operatorSet(cluster, 3));
        fixture.create(TargetManifests.operatorState(
                "prod", "prod-0=http://p0:2380,prod-1=http://p1:2380,prod-2=http://p2:2380"));
        fixture.create(TargetManifests.claim("etcd-data-prod-0"));

        ObservedTarget facts = observe("{etcdCluster: {name: prod}}");

        assertThat(facts.layout()).isEqualTo(OwnerLayout.OPERATOR_STATEFUL_SET);
        assertThat(facts.layoutSource()).isEqualTo(LayoutSource.OBSERVED);
        assertThat(facts.presence()).isEqualTo(TargetPresence.IN_PLACE);
        assertThat(facts.podOwner().kind()).isEqualTo("StatefulSet");
        assertThat(facts.podOwner().uid()).isEqualTo(set.getMetadata().getUid());
        assertThat(facts.etcd().dataDir()).contains("/var/lib/etcd");
        assertThat(roles(facts)).isEqualTo("[prod-0 MEMBER, prod-1 MEMBER, prod-2 MEMBER]");
    }

    @Test
    void barePodsStartFromSeedWithoutEarlierInjection() throws ProblemException {
        HasMetadata cluster = fixture.create(TargetManifests.etcdCluster("prod"));
        for (int i = 0; i < 2; i++) {
            fixture.create(TargetManifests.claim("etcd-data-prod-" + i, cluster));
            fixture.create(TargetManifests.barePod(cluster, i));
        }

        ObservedTarget facts = observe("{etcdCluster: {name: prod}}");

        assertThat(facts.layout()).isEqualTo(OwnerLayout.OPERATOR_BARE_PODS);
        assertThat(facts.podOwner().kind()).isEqualTo("EtcdCluster");
        assertThat(facts.podOwner().uid()).isEqualTo(cluster.getMetadata().getUid());
        assertThat(roles(facts)).isEqualTo("[prod-0 SEED, prod-1 JOINER]");
        assertThat(facts.pods()).hasSize(2);
        assertThat(facts.expectedPod().getSpec().getInitContainers())
                .extracting(Container::getName)
                .isEmpty();
    }

    @Core
    @Test
    void guessesLayoutOfAwaitedClusterAndDetectsWrongGuess() throws ProblemException {
        EtcdRestore restore = fixture.restore("back", """
                source: {backup: {name: b}}
                target: {etcdCluster: {name: prod, mode: Awaited}}
                """);

        ObservedTarget guessed = fixture.targets().observe(restore);
        HasMetadata cluster = fixture.create(TargetManifests.etcdCluster("prod"));
        ObservedTarget nothingYet = fixture.targets().observe(restore);
        OwnerLayout other = guessed.layout() == OwnerLayout.OPERATOR_STATEFUL_SET
                ? OwnerLayout.OPERATOR_BARE_PODS
                : OwnerLayout.OPERATOR_STATEFUL_SET;
        fixture.create(
                other == OwnerLayout.OPERATOR_BARE_PODS
                        ? TargetManifests.claim("etcd-data-prod-0", cluster)
                        : TargetManifests.operatorSet(cluster, 0));
        ObservedTarget seen = fixture.targets().observe(restore);

        assertThat(guessed.exists()).isFalse();
        assertThat(guessed.layoutSource()).isEqualTo(LayoutSource.GUESSED);
        assertThat(roles(guessed)).isEqualTo("[prod-0 SEED]");
        assertThat(guessed.podOwner().uid()).isNull();
        assertThat(nothingYet.contradicts(guessed)).isFalse();
        assertThat(seen.layout()).isEqualTo(other);
        assertThat(seen.contradicts(guessed)).isTrue();
    }

    @Test
    void findsVolumesOfEarlierCluster() throws ProblemException {
        fixture.create(TargetManifests.claim("etcd-data-prod-0"));
        fixture.create(TargetManifests.claim("etcd-data-prod-2"));

        ObservedTarget facts = observe("{etcdCluster: {name: prod, mode: Awaited}}");

        assertThat(facts.presence()).isEqualTo(TargetPresence.LEFTOVER_VOLUMES);
        assertThat(roles(facts)).isEqualTo("[prod-0 SEED, prod-2 JOINER]");
    }

    @Core
    @Test
    void findsPodsOfCustomOwner() throws ProblemException {
        HasMetadata owner = fixture.create("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: tenant}
                spec:
                  selector: {matchLabels: {app: t}}
                  template:
                    metadata: {labels: {app: t}}
                    spec: {containers: [{name: x, image: x}]}
                """);
        fixture.create(TargetManifests.barePod(owner, 0));
        String target = """
                {owner: {apiVersion: apps/v1, kind: Deployment, name: tenant}, roles: [{pod: tenant-0, role: Seed}]}""";

        ObservedTarget facts = observe(target);

        assertThat(facts.layout()).isEqualTo(OwnerLayout.OTHER);
        assertThat(facts.podOwner().uid()).isEqualTo(owner.getMetadata().getUid());
        assertThat(facts.presence()).isEqualTo(TargetPresence.IN_PLACE);
    }

    @Core
    @Test
    void rejectsPodsOfDifferentOwner() {
        HasMetadata owner = fixture.create(TargetManifests.statefulSet());
        HasMetadata cluster = fixture.create(TargetManifests.etcdCluster("prod"));
        fixture.create(TargetManifests.barePod(cluster, 0));

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(
                        () -> observe(
                                "{owner: {apiVersion: apps/v1, kind: StatefulSet, name: etcd}, roles: [{pod: prod-0, role: Seed}]}"))
                .satisfies(problem -> assertThat(problem.reason()).isEqualTo(Reason.TARGET_UNKNOWN))
                .withMessageContaining("prod-0 to EtcdCluster/prod")
                .withMessageContaining(owner.getMetadata().getName());
    }

    @Test
    void rejectsOwnedStatefulSet() {
        HasMetadata cluster = fixture.create(TargetManifests.etcdCluster("prod"));
        fixture.create(TargetManifests.operatorSet(cluster, 1));

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> observe("{statefulSet: {name: prod}}"))
                .withMessageContaining("belongs to EtcdCluster/prod")
                .withMessageContaining("target.etcdCluster");
    }

    @Test
    void reportsMissingTarget() {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> observe("{statefulSet: {name: etcd}}"))
                .satisfies(problem -> assertThat(problem.reason()).isEqualTo(Reason.TARGET_NOT_FOUND));
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> observe("{etcdCluster: {name: prod}}"))
                .withMessageContaining("mode: Awaited or Created");
    }

    @Test
    void parsesFormattedLock() {
        var lock = new RestoreLock("back", "0b7c3a52-5d0e", "7f3k2m9q-prod");

        assertThat(RestoreLock.parse(lock.text())).contains(lock);
        assertThat(RestoreLock.parse("anything else")).isEmpty();
    }

    private ObservedTarget observe(String target) throws ProblemException {
        return fixture.targets()
                .observe(
                        fixture.restore("back-" + target.hashCode(), "source: {backup: {name: b}}\ntarget: " + target));
    }

    private static String roles(ObservedTarget facts) {
        return facts.roles().stream()
                .map(role -> role.pod() + " " + role.role())
                .toList()
                .toString();
    }
}
