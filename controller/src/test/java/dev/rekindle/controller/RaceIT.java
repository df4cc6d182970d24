package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.RunningApiServer;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An owner creates pods continuously through two API servers while a restore starts. Each pod either has the init
 * container, or is deleted before a kubelet could start its etcd.
 */
@ApiServer(servers = 2)
@Slow
class RaceIT {
    private static final int PODS = 200;
    private static final int FEW_PODS = 20;
    private static final int MEMBERS = 3;
    private static final Duration SOON = Duration.ofMinutes(2);

    /** The soonest that a kubelet was seen to start the etcd of a pod, from the pod's creation on, on a real node. */
    private static final Duration KUBELET = Duration.ofMillis(519);

    /** If watch events take longer than this, the comparison with a kubelet means nothing. */
    private static final Duration LATEST_NEWS = Duration.ofSeconds(1);

    private Installation installation;
    private EtcdProcess etcd;
    private List<KubernetesClient> servers;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        installation = Installation.of(api, namespace);
        etcd = EtcdProcess.of(EtcdVersion.V3_6)
                .plan(MemberPlan.loopback("edge-0"))
                .start();
        etcd.api().put("name", "rekindle");
        servers = api.servers().stream()
                .map((RunningApiServer server) -> server.client(api.admin()))
                .toList();
        assertThat(servers).hasSizeGreaterThanOrEqualTo(2);
    }

    @AfterEach
    void end() {
        installation.close();
        etcd.close();
    }

    /** Measures no time, so it can run under load. */
    @Test
    void noPodStaysUninjected(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        race(bucket, FEW_PODS, race -> {});
    }

    @Tag("soak")
    @Test
    void noPodStartsItsEtcdUninjected(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        race(bucket, PODS, Race::assertThatNoneStarted);
    }

    /** Ends when so many pods were made after the first injected one, and all that slipped through are gone. */
    private void race(S3Bucket bucket, int pods, Consumer<Race> proof) {
        try (var _ = RunningController.start(installation.controller(), Installation.SYSTEM)) {
            new Workflows(installation).backUp("nightly", """
                            {endpoints: {name: edge, urls: ["%s"], discovery: NamedOnly}}""".formatted(etcd.clientUrl()), installation.store(bucket));
            StatefulSet set = (StatefulSet) installation.apply(set()).getFirst();

            try (var race = new Race(servers, set)) {
                race.await(MEMBERS + " pods", () -> race.made() >= MEMBERS);
                installation.restore("back", """
                        source: {backup: {name: nightly}}
                        target: {statefulSet: {name: etcd}}
                        existingData: Archive
                        foreignCluster: Allow
                        """);
                installation.await(
                        EtcdRestore.class,
                        "back",
                        "waiting for pods",
                        restore -> restore.getStatus() != null && race.injected() > 0);
                race.await(
                        pods + " pods after the first injected one",
                        () -> race.late().size() >= pods);
                race.end();
                proof.accept(race);
            }
        }
    }

    /** The owner, and what became of its pods. */
    private static final class Race implements AutoCloseable {
        private final List<KubernetesClient> servers;
        private final StatefulSet set;
        private final Map<String, Fate> fates = new ConcurrentHashMap<>();
        /** Deletion times. A deletion can be seen before the create call returns. */
        private final Map<String, Instant> ends = new ConcurrentHashMap<>();

        private final AtomicInteger made = new AtomicInteger();
        private final AtomicBoolean over = new AtomicBoolean();
        private final List<Thread> owners = new ArrayList<>();
        private final Watch watch;

        /**
         * What is known of a pod.
         *
         * @param injected whether it came with our init container
         * @param wanted whether an injected one had come before it, so that it should have been
         */
        private record Fate(String uid, Instant made, boolean injected, boolean wanted) {}

        Race(List<KubernetesClient> servers, StatefulSet set) {
            this.servers = servers;
            this.set = set;
            this.watch = servers.getFirst()
                    .pods()
                    .inNamespace(set.getMetadata().getNamespace())
                    .watch(new Ends());
            for (KubernetesClient server : servers) {
                for (int ordinal = 0; ordinal < MEMBERS; ordinal++) {
                    String name = set.getMetadata().getName() + "-" + ordinal;
                    owners.add(Thread.ofVirtual().start(() -> make(server, name)));
                }
            }
        }

        int made() {
            return made.get();
        }

        long injected() {
            return fates.values().stream().filter(Fate::injected).count();
        }

        void await(String pods, BooleanSupplier made) {
            Await.pollSlowly(pods + " to be made", Duration.ofMinutes(5), made);
        }

        /** Deletes each injected pod again, to free its name. */
        private void make(KubernetesClient server, String name) {
            while (!over.get()) {
                try {
                    boolean wanted = injected() > 0;
                    Pod pod = server.resource(pod(name)).create();
                    boolean injected = pod.getSpec().getInitContainers().stream()
                            .anyMatch(one -> one.getName().equals("restore-localize"));
                    String uid = pod.getMetadata().getUid();
                    fates.put(uid, new Fate(uid, Instant.now(), injected, wanted));
                    made.incrementAndGet();
                    if (injected) {
                        server.resource(pod)
                                .withGracePeriod(0)
                                .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                                .delete();
                    }
                } catch (KubernetesClientException e) {
                    // It is there already, or the gate refuses it: tried again.
                }
            }
        }

        private Pod pod(String name) {
            return new PodBuilder()
                    .withNewMetadata()
                    .withName(name)
                    .withNamespace(set.getMetadata().getNamespace())
                    .withLabels(set.getSpec().getTemplate().getMetadata().getLabels())
                    .withOwnerReferences(new OwnerReferenceBuilder()
                            .withApiVersion(set.getApiVersion())
                            .withKind(set.getKind())
                            .withName(set.getMetadata().getName())
                            .withUid(set.getMetadata().getUid())
                            .withController(true)
                            .build())
                    .endMetadata()
                    .withSpec(set.getSpec().getTemplate().getSpec())
                    .build();
        }

        /** Waits until every pod is gone that should have been injected and was not. */
        void end() {
            over.set(true);
            Await.pollSlowly("the owners to end", SOON, () -> owners.stream().noneMatch(Thread::isAlive));
            Await.pollSlowly(
                    "every pod that slipped through to be gone",
                    SOON,
                    () -> fates.values().stream()
                            .filter(fate -> fate.wanted() && !fate.injected())
                            .allMatch(this::isGone));
        }

        /** Those that came after the first injected one. */
        List<Fate> late() {
            return fates.values().stream().filter(Fate::wanted).toList();
        }

        void assertThatNoneStarted() {
            List<Duration> slipped = lives(late().stream().filter(fate -> !fate.injected()));
            // Injected pods are deleted at once, so their lifetime measures this machine's watch delay.
            List<Duration> others = lives(late().stream().filter(Fate::injected).filter(this::isGone));
            Duration delay = others.get(others.size() * 9 / 10);
            System.out.printf(
                    "%d pods over %d API servers, %d of them after the first injected one; %d came without the init container and lived %s, nine of ten others up to %s%n",
                    made(), servers.size(), late().size(), slipped.size(), slipped, delay);
            assertThat(delay).as("how late this machine hears of an end").isLessThan(LATEST_NEWS);
            assertThat(slipped).allMatch(life -> life.compareTo(KUBELET.plus(delay)) < 0);
        }

        private boolean isGone(Fate fate) {
            return ends.containsKey(fate.uid());
        }

        /** How long each was there, the longest last. */
        private List<Duration> lives(Stream<Fate> gone) {
            return gone.map(fate -> Duration.between(fate.made(), Objects.requireNonNull(ends.get(fate.uid()))))
                    .sorted()
                    .toList();
        }

        @Override
        public void close() {
            over.set(true);
            watch.close();
        }

        private final class Ends implements Watcher<Pod> {
            @Override
            public void eventReceived(Action action, Pod pod) {
                if (action == Action.DELETED) {
                    ends.put(pod.getMetadata().getUid(), Instant.now());
                }
            }

            @Override
            public void onClose(WatcherException cause) {
                throw new IllegalStateException("what happened can no longer be told", cause);
            }
        }
    }

    private String set() {
        return """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: etcd, namespace: %s}
                spec:
                  replicas: %d
                  serviceName: etcd
                  podManagementPolicy: Parallel
                  selector: {matchLabels: {app: etcd}}
                  template:
                    metadata: {labels: {app: etcd}}
                    spec:
                      automountServiceAccountToken: false
                      terminationGracePeriodSeconds: 0
                      containers:
                      - name: etcd
                        image: gcr.io/etcd-development/etcd:v3.6.16
                        command: [/usr/local/bin/etcd]
                        args:
                        - --name=$(NAME)
                        - --data-dir=/var/lib/etcd/data
                        - --initial-advertise-peer-urls=http://$(NAME).etcd:2380
                        - --advertise-client-urls=http://$(NAME).etcd:2379
                        - --initial-cluster=etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380
                        env: [{name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
                        volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
                      volumes: [{name: data, emptyDir: {}}]
                """.formatted(installation.namespace(), MEMBERS);
    }
}
