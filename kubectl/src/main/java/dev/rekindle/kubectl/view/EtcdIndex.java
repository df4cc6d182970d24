package dev.rekindle.kubectl.view;

import dev.rekindle.common.names.EtcdContainers;
import dev.rekindle.kubectl.cluster.EtcdRef;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Groups resources by etcd. Namespace and name identify an etcd, as they do in a store. The first resource added decides
 * which kind is shown.
 */
final class EtcdIndex {
    private final Map<String, EtcdFacts> etcds = new TreeMap<>();
    private final Map<String, Resource> otherStatefulSets = new HashMap<>();
    private final Set<EtcdRef.Kind> listedOwners = EnumSet.noneOf(EtcdRef.Kind.class);
    private final Map<String, Resource> otherOwners = new HashMap<>();

    void addEtcdCluster(Resource cluster) {
        facts(cluster.namespace(), "etcdcluster/" + cluster.name()).workloads.add(cluster);
    }

    /** Adds a StatefulSet. One that does not look like etcd counts only if a later resource names it. */
    void addStatefulSet(Resource set) {
        if (runsEtcd(set)) {
            facts(set.namespace(), "statefulset/" + set.name()).workloads.add(set);
        } else {
            otherStatefulSets.put(set.namespace() + "/" + set.name(), set);
        }
    }

    /** Adds all objects of a kind. A Deployment without etcd's image counts only if a later resource names it. */
    void addOwners(EtcdRef.Kind kind, List<Resource> owners) {
        listedOwners.add(kind);
        for (Resource owner : owners) {
            String etcd = new EtcdRef(kind, owner.name()).toString();
            boolean hasNamesake = etcds.containsKey(owner.namespace() + "/" + owner.name());
            if (!hasNamesake && (kind != EtcdRef.Kind.DEPLOYMENT || hasEtcdImage(owner))) {
                facts(owner.namespace(), etcd).workloads.add(owner);
            } else {
                otherOwners.put(owner.namespace() + "/" + etcd, owner);
            }
        }
    }

    private static boolean hasEtcdImage(Resource workload) {
        return workload.each("/spec/template/spec/containers")
                .anyMatch(container -> EtcdContainers.isPlain(container.text("/image")));
    }

    private static boolean runsEtcd(Resource set) {
        return set.each("/spec/template/spec/containers")
                        .anyMatch(
                                container -> EtcdContainers.runsEtcd(container.text("/name"), container.text("/image")))
                || Stream.of("app", "app.kubernetes.io~1name", "app.kubernetes.io~1component")
                        .anyMatch(label -> set.text("/metadata/labels/" + label).equals("etcd")
                                || set.text("/spec/template/metadata/labels/" + label)
                                        .equals("etcd"));
    }

    /** Looks at the pods of each workload that has fewer Ready pods than it should. */
    void addPods(Function<Resource, List<Resource>> podsOf) {
        etcds.values()
                .forEach(facts -> facts.workloads.stream()
                        .filter(set -> set.has("/spec/template")
                                && set.number("/status/readyReplicas") < set.number("/status/replicas"))
                        .forEach(set -> facts.pods.addAll(podsOf.apply(set))));
    }

    void addSchedule(Resource schedule) {
        facts(schedule.namespace(), schedule.etcd("/spec/template/source"))
                .schedules
                .add(schedule);
    }

    void addBackup(BackupSummary backup) {
        facts(backup.namespace(), backup.etcd()).backups.add(backup);
    }

    void addRestore(Resource restore) {
        if (!restore.is("/spec/dryRun")
                && !restore.phase().equals("Refused")
                && !restore.has("/spec/target/controlPlane")) {
            facts(restore.namespace(), restore.etcd("/spec/target")).restores.add(restore);
        }
    }

    void addPolicy(Resource policy) {
        String next = "kubectl describe etcdbackuppolicies.rekindle.dev " + policy.name();
        policy.each("/status/troubles")
                .forEach(entry -> facts(entry).policyFailures.add(new Trouble(entry.text("/message"), next)));
        policy.each("/status/notRestorable")
                .forEach(entry -> facts(entry)
                        .policyAdvice
                        .add(new Trouble("cannot be restored in place: " + entry.text("/message"), next)));
        policy.each("/status/unprotected")
                .forEach(entry -> facts(entry).policyAdvice.add(new Trouble(entry.text("/message"), next)));
    }

    /** Returns the etcds, worst first. */
    Stream<ClusterStatus.Etcd> summarize(Set<String> unreadable, Instant now) {
        return etcds.values().stream()
                .map(facts -> facts.summarize(unreadable, listedOwners, now))
                .sorted(Comparator.comparing(ClusterStatus.Etcd::state));
    }

    private EtcdFacts facts(Resource policyEntry) {
        String[] parts = policyEntry.text("/etcd").toLowerCase(Locale.ROOT).split("/", 2);
        return facts(parts[0], parts[parts.length - 1]);
    }

    private EtcdFacts facts(String namespace, String etcd) {
        return etcds.computeIfAbsent(namespace + "/" + etcd.substring(etcd.indexOf('/') + 1), key -> {
            var facts = new EtcdFacts(namespace, etcd);
            Optional.ofNullable(otherOwners.get(namespace + "/" + etcd))
                    .or(() -> Optional.ofNullable(otherStatefulSets.get(key)))
                    .ifPresent(facts.workloads::add);
            return facts;
        });
    }
}
