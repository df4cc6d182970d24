package dev.rekindle.controller.restore.target;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The data volume of one member.
 *
 * @param claim the name of its PersistentVolumeClaim; empty for other volumes, such as an emptyDir
 * @param exists whether the claim exists
 * @param terminating whether the claim is being deleted, or its owner is already deleted
 * @param capacity in bytes, actual or else requested; empty if unknown
 * @param exclusive whether only one pod at a time can use the claim
 */
public record DataVolume(
        String pod,
        Optional<String> claim,
        boolean exists,
        boolean terminating,
        OptionalLong capacity,
        boolean exclusive) {
    private static final String STORAGE = "storage";

    /**
     * Returns one volume for each pod.
     *
     * @param claimOf gives the name of a pod's current or future claim
     * @param wanted the bytes that a new claim will request
     * @param terminating tests whether a claim's owner is already deleted
     */
    static List<DataVolume> of(
            List<String> pods,
            Function<String, Optional<String>> claimOf,
            Map<String, PersistentVolumeClaim> claims,
            OptionalLong wanted,
            Predicate<PersistentVolumeClaim> terminating) {
        return pods.stream()
                .map(pod -> {
                    Optional<String> name = claimOf.apply(pod);
                    Optional<PersistentVolumeClaim> claim = name.map(claims::get);
                    return new DataVolume(
                            pod,
                            name,
                            claim.isPresent(),
                            claim.filter(found -> found.getMetadata().getDeletionTimestamp() != null
                                            || terminating.test(found))
                                    .isPresent(),
                            claim.map(DataVolume::capacityOf).orElse(wanted),
                            claim.filter(DataVolume::isExclusive).isPresent());
                })
                .toList();
    }

    private static boolean isExclusive(PersistentVolumeClaim claim) {
        return claim.getSpec() != null && claim.getSpec().getAccessModes().contains("ReadWriteOncePod");
    }

    /** Returns the pods that exist or have a claim. */
    static Set<String> podsWithData(List<DataVolume> volumes, List<Pod> existing) {
        var pods = new HashSet<String>();
        volumes.stream().filter(DataVolume::exists).forEach(volume -> pods.add(volume.pod()));
        existing.forEach(pod -> pods.add(pod.getMetadata().getName()));
        return Set.copyOf(pods);
    }

    private static OptionalLong capacityOf(PersistentVolumeClaim claim) {
        Map<String, Quantity> has =
                claim.getStatus() == null || claim.getStatus().getCapacity() == null
                        ? Map.of()
                        : claim.getStatus().getCapacity();
        return has.containsKey(STORAGE) ? bytes(has.get(STORAGE)) : requested(claim);
    }

    static OptionalLong requested(PersistentVolumeClaim claim) {
        return claim.getSpec() == null
                        || claim.getSpec().getResources() == null
                        || claim.getSpec().getResources().getRequests() == null
                ? OptionalLong.empty()
                : bytes(claim.getSpec().getResources().getRequests().get(STORAGE));
    }

    /** Parses a quantity from an untyped spec; empty if it is invalid. */
    static OptionalLong bytes(@Nullable Object quantity) {
        try {
            return quantity == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(Quantity.getAmountInBytes(
                                    quantity instanceof Quantity known ? known : Quantity.parse(quantity.toString()))
                            .longValueExact());
        } catch (IllegalArgumentException | ArithmeticException notAQuantity) {
            return OptionalLong.empty();
        }
    }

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
}
