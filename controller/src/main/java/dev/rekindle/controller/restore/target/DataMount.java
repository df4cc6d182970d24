package dev.rekindle.controller.restore.target;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.Comparator;
import java.util.Optional;

/**
 * The volume mount that contains a directory of the etcd container.
 *
 * @param volume empty if the pod has no volume with the mount's name
 */
public record DataMount(VolumeMount mount, Optional<Volume> volume) {

    /** Returns the innermost mount of a directory; empty if it is in the container's own file system. */
    public static Optional<DataMount> of(Pod pod, String container, String directory) {
        return container(pod, container).stream()
                .flatMap(etcd -> etcd.getVolumeMounts().stream())
                .filter(mount -> covers(mount.getMountPath(), directory))
                .max(Comparator.comparingInt(mount -> mount.getMountPath().length()))
                .map(mount -> new DataMount(
                        mount,
                        pod.getSpec().getVolumes().stream()
                                .filter(volume -> volume.getName().equals(mount.getName()))
                                .findFirst()));
    }

    /** Finds a container by name. */
    public static Optional<Container> container(Pod pod, String name) {
        return pod.getSpec().getContainers().stream()
                .filter(one -> one.getName().equals(name))
                .findFirst();
    }

    /** Returns true if the mount or its claim is read-only. */
    public boolean readOnly() {
        return Boolean.TRUE.equals(mount.getReadOnly())
                || volume.map(Volume::getPersistentVolumeClaim)
                        .map(source -> Boolean.TRUE.equals(source.getReadOnly()))
                        .orElse(false);
    }

    /** Returns the name of the PersistentVolumeClaim, if there is one. */
    public Optional<String> claim() {
        return volume.map(Volume::getPersistentVolumeClaim).map(source -> source.getClaimName());
    }

    private static boolean covers(String mountPath, String directory) {
        String outer = mountPath.endsWith("/") ? mountPath : mountPath + "/";
        return (directory + "/").startsWith(outer);
    }
}
