package dev.rekindle.controller.node;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.common.names.ControlPlaneNames;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the API for an agent, and reports later changes that concern its node. It keeps no cache, which a restore of etcd would make wrong. */
final class ApiWatch implements AutoCloseable {
    private final KubernetesClient client;
    private final AgentSettings settings;
    private final Runnable listener;
    private final List<Watch> watches = new ArrayList<>();

    ApiWatch(KubernetesClient client, AgentSettings settings, Runnable listener) {
        this.client = client;
        this.settings = settings;
        this.listener = listener;
    }

    ApiState read() {
        close();
        var schedules = client.resources(EtcdBackupSchedule.class).inNamespace(ControlPlaneNames.NAMESPACE);
        var backups = client.resources(EtcdBackup.class).inNamespace(ControlPlaneNames.NAMESPACE);
        var scheduleList = schedules.list();
        var backupList = backups.list();
        Optional<EtcdBackupSchedule> schedule = scheduleList.getItems().stream()
                .filter(one -> one.getMetadata().getName().equals(ControlPlaneNames.ETCD)
                        && one.getSpec().template().source().controlPlane() != null)
                .findFirst();
        Optional<Long> generation = schedule.map(one -> one.getMetadata().getGeneration());
        watches.add(schedules
                .withResourceVersion(scheduleList.getMetadata().getResourceVersion())
                .watch(new Trigger<>(changed ->
                        !generation.equals(Optional.of(changed.getMetadata().getGeneration()))
                                || changed.getStatus() == null)));
        watches.add(backups.withResourceVersion(backupList.getMetadata().getResourceVersion())
                .watch(new Trigger<>(changed -> BackupList.isOpenRequest(changed)
                        || ApiState.nodeOf(changed).orElse(settings.node()).equals(settings.node()))));
        // Nodes are read last, so that the backups of a new node do not look like those of a removed one.
        return new ApiState(
                client.nodes().withLabel(settings.nodeLabel()).list().getItems(),
                schedule,
                backupList.getItems().stream()
                        .filter(backup -> backup.getSpec().source().controlPlane() != null)
                        .toList());
    }

    private final class Trigger<T> implements Watcher<T> {
        private final Predicate<T> isRelevant;

        Trigger(Predicate<T> isRelevant) {
            this.isRelevant = isRelevant;
        }

        @Override
        public void eventReceived(Watcher.Action action, T resource) {
            if (action != Watcher.Action.BOOKMARK && isRelevant.test(resource)) {
                listener.run();
            }
        }

        @Override
        public void onClose(WatcherException cause) {
            listener.run();
        }
    }

    @Override
    public void close() {
        watches.forEach(Watch::close);
        watches.clear();
    }
}
