package dev.rekindle.controller.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdCandidateTest {
    @Test
    void ignoresStatefulSetOwnedByEtcdCluster() {
        assertThat(EtcdCandidate.of(set(
                        "ownerReferences: [{apiVersion: operator.etcd.io/v1alpha1, kind: EtcdCluster, name: etcd, uid: u}]",
                        "")))
                .isEmpty();
        assertThat(EtcdCandidate.of(
                        set("ownerReferences: [{apiVersion: example.com/v1, kind: Tenant, name: a, uid: u}]", "")))
                .isPresent();
        assertThat(EtcdCandidate.of(set(
                        "ownerReferences: [{apiVersion: etcd.aenix.io/v1alpha1, kind: EtcdCluster, name: etcd, uid: u}]",
                        "")))
                .as("that of another operator, whose clusters are not looked for")
                .isPresent();
        assertThat(EtcdCandidate.of(set("deletionTimestamp: \"2026-11-27T03:16:00Z\"", "")))
                .isEmpty();
    }

    /** The example in etcd's documentation is labelled this way. */
    @Test
    void findsStatefulSetByPodLabels() {
        StatefulSet set = set("labels: {tier: gold}", "");
        set.getSpec()
                .getTemplate()
                .setMetadata(new ObjectMetaBuilder().addToLabels("app", "etcd").build());

        assertThat(EtcdCandidate.of(set).orElseThrow().labels())
                .containsEntry("app", "etcd")
                .containsEntry("tier", "gold");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{name: proxy, image: envoy}, {name: etcd, image: mirror/any}           | etcd",
                "{name: proxy, image: envoy}, {name: db, image: 'quay.io/coreos/etcd:3'} | db",
                "{name: db, image: 'registry:5000/a@sha256:0'}, {name: b, image: c}     | db",
                "                                                                       | etcd"
            })
    void detectsEtcdContainer(String containers, String expected) {
        assertThat(EtcdCandidate.of(set("", containers == null ? "" : containers))
                        .orElseThrow()
                        .container())
                .isEqualTo(expected);
    }

    private static StatefulSet set(String metadata, String containers) {
        return Serialization.unmarshal("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata:
                  name: etcd
                  namespace: team-a
                  uid: u
                  creationTimestamp: "2026-11-27T03:00:00Z"
                  %s
                spec: {template: {spec: {containers: [%s]}}}
                """.formatted(metadata, containers), StatefulSet.class);
    }
}
