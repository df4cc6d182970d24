package dev.rekindle.controller.restore.run;

import dev.rekindle.controller.restore.target.DataMount;
import dev.rekindle.controller.restore.target.DataVolume;
import dev.rekindle.controller.restore.target.TargetFacts;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.Optional;

/**
 * The PersistentVolumeClaim with a running member's data.
 *
 * @param directory etcd's data directory inside its container
 * @param path that directory relative to the volume root: empty, or with a leading slash
 * @param exclusive whether only one pod at a time can use the claim
 */
record MemberVolume(String claim, String directory, String path, boolean exclusive) {

    /** Returns empty if the data is not on a claim, or if the pod spec does not show where it is. */
    static Optional<MemberVolume> of(TargetFacts target, Pod member) {
        String pod = member.getMetadata().getName();
        boolean exclusive = target.volumes().stream()
                .filter(volume -> volume.pod().equals(pod))
                .anyMatch(DataVolume::exclusive);
        return target.etcd().dataDir().flatMap(directory -> of(member, target.container(), directory, exclusive));
    }

    static Optional<MemberVolume> of(Pod member, String container, String directory, boolean exclusive) {
        return DataMount.of(member, container, directory)
                .flatMap(mount -> mount.claim()
                        .map(claim -> new MemberVolume(claim, directory, path(mount.mount(), directory), exclusive)));
    }

    private static String path(VolumeMount mount, String directory) {
        if (mount.getSubPathExpr() != null) {
            // Only the pod can expand the expression. The volume root still shows the free space.
            return "";
        }
        String above = mount.getSubPath() == null ? "" : "/" + mount.getSubPath();
        return above
                + directory.substring(mount.getMountPath().replaceAll("/+$", "").length());
    }
}
