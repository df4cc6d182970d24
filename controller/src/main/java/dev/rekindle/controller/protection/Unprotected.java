package dev.rekindle.controller.protection;

import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus.Trouble;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the etcds in a policy's namespaces that no policy selects and no schedule backs up. */
record Unprotected(EtcdBackupPolicy policy, Reach reach, List<EtcdBackupSchedule> schedules) {
    /** Returns them sorted by name. */
    List<Trouble> among(List<Etcd> candidates, List<ObjectMeta> cozystackClusters) {
        Stream<Trouble> unlabelled = candidates.stream()
                .filter(etcd -> etcd.runsEtcd() && etcd.state() == Etcd.State.WANTED && !reach.isSelected(etcd))
                .filter(etcd ->
                        lacksSchedule(etcd.namespace(), source -> etcd.isMeantBy(source) || names(source, etcd.name())))
                .map(etcd -> new Trouble(
                        etcd.namespace() + "/" + etcd.kind() + "/" + etcd.name(),
                        "no policy selects its labels; add them to spec.statefulSets, or annotate it with "
                                + Etcd.BACKUP + "=" + Etcd.DISABLED));
        Stream<Trouble> foreign = cozystackClusters.stream()
                .filter(cluster ->
                        !Etcd.DISABLED.equals(cluster.getAnnotations().get(Etcd.BACKUP)))
                .filter(cluster -> lacksSchedule(cluster.getNamespace(), source -> names(source, cluster.getName())))
                .map(cluster -> new Trouble(
                        cluster.getNamespace() + "/EtcdCluster/" + cluster.getName(),
                        "it belongs to cozystack's operator; create an EtcdBackupSchedule whose source.endpoints has its URLs and the name "
                                + cluster.getName()));
        return Stream.concat(unlabelled, foreign)
                .sorted(Comparator.comparing(Trouble::etcd))
                .toList();
    }

    private boolean lacksSchedule(String namespace, Predicate<BackupSource> meansIt) {
        return reach.isFor(policy, namespace)
                && schedules.stream()
                        .filter(schedule ->
                                schedule.getMetadata().getNamespace().equals(namespace))
                        .map(schedule -> schedule.getSpec().template().source())
                        .noneMatch(meansIt);
    }

    private static boolean names(BackupSource source, String name) {
        return source.endpoints() != null && source.endpoints().name().equals(name);
    }
}
