package dev.rekindle.controller.etcd;

import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.kube.Secrets.SecretValues;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The key of a Secret or ConfigMap that a container sees as a file. */
record MountedFile(boolean isSecret, String name, String key) {
    /** A Secret or ConfigMap in a volume. Without items, each key is a file. */
    private record Source(boolean isSecret, @Nullable String name, List<KeyToPath> items) {
        Stream<MountedFile> find(String file) {
            Stream<String> keys = items.isEmpty()
                    ? Stream.of(file).filter(key -> !key.isEmpty() && !key.contains("/"))
                    : items.stream().filter(item -> file.equals(item.getPath())).map(KeyToPath::getKey);
            return name == null ? Stream.empty() : keys.map(key -> new MountedFile(isSecret, name, key));
        }
    }

    /** Returns each key that may be at a path; none if it is on another kind of volume. */
    static List<MountedFile> candidates(EtcdContainer etcd, String path) {
        return etcd.container().getVolumeMounts().stream()
                .filter(mount -> path.equals(mount.getMountPath()) || path.startsWith(directory(mount.getMountPath())))
                .max(Comparator.comparingInt(mount -> mount.getMountPath().length()))
                .stream()
                .flatMap(mount -> etcd.pod().getSpec().getVolumes().stream()
                        .filter(volume -> volume.getName().equals(mount.getName()))
                        .flatMap(MountedFile::sources)
                        .flatMap(source -> source.find(within(mount, path))))
                .toList();
    }

    static Optional<MountedFile> at(EtcdContainer etcd, String path, Secrets secrets) {
        List<MountedFile> candidates = candidates(etcd, path);
        // Only the objects themselves show which source of a projected volume has the key. The last one wins.
        return candidates.reversed().stream()
                .filter(file -> candidates.size() == 1 || file.exists(etcd.namespace(), secrets))
                .findFirst();
    }

    SecretValues values(String namespace, Secrets secrets) throws ProblemException {
        return isSecret ? secrets.secret(namespace, name) : secrets.configMap(namespace, name);
    }

    boolean exists(String namespace, Secrets secrets) {
        try {
            return values(namespace, secrets).optional(key).isPresent();
        } catch (ProblemException _) {
            return false;
        }
    }

    private static Stream<Source> sources(Volume volume) {
        Stream<Source> secret =
                Stream.ofNullable(volume.getSecret()).map(one -> new Source(true, one.getSecretName(), one.getItems()));
        Stream<Source> configMap =
                Stream.ofNullable(volume.getConfigMap()).map(one -> new Source(false, one.getName(), one.getItems()));
        Stream<Source> projected = Stream.ofNullable(volume.getProjected())
                .flatMap(all -> all.getSources().stream())
                .flatMap(source -> Stream.concat(
                        Stream.ofNullable(source.getSecret())
                                .map(one -> new Source(true, one.getName(), one.getItems())),
                        Stream.ofNullable(source.getConfigMap())
                                .map(one -> new Source(false, one.getName(), one.getItems()))));
        return Stream.concat(Stream.concat(secret, configMap), projected);
    }

    private static String within(VolumeMount mount, String path) {
        String below = path.equals(mount.getMountPath())
                ? ""
                : path.substring(directory(mount.getMountPath()).length());
        String subPath = mount.getSubPath() == null ? "" : mount.getSubPath();
        return below.isEmpty() ? subPath : subPath.isEmpty() ? below : directory(subPath) + below;
    }

    private static String directory(String path) {
        return path.endsWith("/") ? path : path + "/";
    }
}
