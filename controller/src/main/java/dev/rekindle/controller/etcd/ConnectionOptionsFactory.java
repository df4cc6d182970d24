package dev.rekindle.controller.etcd;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.EtcdTls;
import dev.rekindle.backup.etcd.ConnectionOptions;
import dev.rekindle.backup.etcd.Login;
import dev.rekindle.backup.etcd.TlsFiles;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.kube.Secrets.SecretValues;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds connection options for etcd from the Secrets that a spec names or that etcd's pods mount. Certificates and
 * keys are written to {@link PrivateFiles}, which must stay open while the connection is in use.
 */
final class ConnectionOptionsFactory {
    private static final String CA = "ca.crt";
    private static final String CERTIFICATE = "tls.crt";
    private static final String KEY = "tls.key";

    private final Secrets secrets;

    ConnectionOptionsFactory(Secrets secrets) {
        this.secrets = secrets;
    }

    /** Returns the TLS settings and login that a spec names. */
    ConnectionOptions fromSpec(@Nullable EtcdTls tls, @Nullable EtcdAuth auth, String namespace, PrivateFiles files)
            throws ProblemException {
        ConnectionOptions options = ConnectionOptions.DEFAULTS;
        if (tls != null) {
            SecretValues values = secrets.secret(namespace, tls.secret().name());
            Optional<Path> certificate = writeIfPresent(values, CERTIFICATE, files);
            Optional<Path> key = writeIfPresent(values, KEY, files);
            if (certificate.isPresent() != key.isPresent()) {
                // Throws an error that names the missing one.
                values.bytes(certificate.isPresent() ? KEY : CERTIFICATE);
            }
            values.bytes(CA);
            options = options.withTls(new TlsFiles(
                    writeIfPresent(values, CA, files), certificate, key, Optional.ofNullable(tls.serverName())));
        }
        return withLogin(options, auth, namespace);
    }

    /**
     * Derives TLS settings from the Secrets that an etcd pod mounts. If etcd requires client certificates, its own
     * certificate is used: etcd-operator and many charts issue it for client use too. Files from other kinds of volumes
     * are not found.
     */
    ConnectionOptions fromPod(EtcdContainer etcd, @Nullable EtcdAuth auth, PrivateFiles files) throws ProblemException {
        String namespace = etcd.pod().getMetadata().getNamespace();
        return withLogin(ConnectionOptions.DEFAULTS.withTls(mountedTlsFiles(etcd, namespace, files)), auth, namespace);
    }

    private ConnectionOptions withLogin(ConnectionOptions options, @Nullable EtcdAuth auth, String namespace)
            throws ProblemException {
        if (auth == null) {
            return options;
        }
        SecretValues values = secrets.secret(namespace, auth.secret().name());
        return options.withLogin(new Login(values.text("username"), values.password("password")));
    }

    private TlsFiles mountedTlsFiles(EtcdContainer etcd, String namespace, PrivateFiles files) throws ProblemException {
        Optional<MountedSecret> own = at(etcd, "cert-file");
        Optional<MountedSecret> ca = at(etcd, "trusted-ca-file");
        boolean requiresClientCertificate =
                etcd.setting("client-cert-auth").filter("true"::equals).isPresent() || ca.isPresent();
        Optional<Path> trusted = ca.isPresent()
                ? Optional.of(file(ca.get(), namespace, "etcd-" + CA, files))
                : own.isPresent()
                        ? writeIfPresent(secrets.secret(namespace, own.get().name()), CA, files)
                        : Optional.empty();
        Optional<MountedSecret> key = at(etcd, "key-file");
        if (!requiresClientCertificate || own.isEmpty() || key.isEmpty()) {
            return new TlsFiles(trusted, Optional.empty(), Optional.empty(), Optional.empty());
        }
        return new TlsFiles(
                trusted,
                Optional.of(file(own.get(), namespace, "etcd-" + CERTIFICATE, files)),
                Optional.of(file(key.get(), namespace, "etcd-" + KEY, files)),
                Optional.empty());
    }

    private static Optional<MountedSecret> at(EtcdContainer etcd, String flag) {
        return etcd.setting(flag).flatMap(path -> MountedSecret.at(etcd, path));
    }

    private Path file(MountedSecret secret, String namespace, String name, PrivateFiles files) throws ProblemException {
        return files.write(name, secrets.secret(namespace, secret.name()).bytes(secret.key()));
    }

    private static Optional<Path> writeIfPresent(SecretValues values, String key, PrivateFiles files) {
        return values.optional(key).map(bytes -> files.write("etcd-" + key, bytes));
    }

    /** The Secret and key that are mounted at a path in a container. */
    record MountedSecret(String name, String key) {

        /** Resolves a path; empty if it is not on a Secret volume. */
        static Optional<MountedSecret> at(EtcdContainer etcd, String path) {
            Optional<VolumeMount> mount = etcd.container().getVolumeMounts().stream()
                    .filter(one -> path.equals(one.getMountPath()) || path.startsWith(directory(one.getMountPath())))
                    .max(Comparator.comparingInt(one -> one.getMountPath().length()));
            return mount.flatMap(match -> etcd.pod().getSpec().getVolumes().stream()
                    .filter(volume -> volume.getName().equals(match.getName()))
                    .map(Volume::getSecret)
                    .filter(secret -> secret != null && secret.getSecretName() != null)
                    .findFirst()
                    .flatMap(secret -> key(secret, within(match, path))
                            .map(key -> new MountedSecret(secret.getSecretName(), key))));
        }

        private static String within(VolumeMount mount, String path) {
            String below = path.equals(mount.getMountPath())
                    ? ""
                    : path.substring(directory(mount.getMountPath()).length());
            String subPath = mount.getSubPath() == null ? "" : mount.getSubPath();
            return below.isEmpty() ? subPath : subPath.isEmpty() ? below : directory(subPath) + below;
        }

        private static Optional<String> key(SecretVolumeSource secret, String file) {
            List<KeyToPath> items = secret.getItems();
            if (items == null || items.isEmpty()) {
                return file.isEmpty() || file.contains("/") ? Optional.empty() : Optional.of(file);
            }
            return items.stream()
                    .filter(item -> file.equals(item.getPath()))
                    .map(KeyToPath::getKey)
                    .findFirst();
        }

        private static String directory(String path) {
            return path.endsWith("/") ? path : path + "/";
        }
    }
}
