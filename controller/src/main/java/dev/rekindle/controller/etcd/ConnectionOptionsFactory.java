package dev.rekindle.controller.etcd;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.EtcdTls;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.kube.Secrets.SecretValues;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Login;
import dev.rekindle.etcd.TlsFiles;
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
    private final EtcdLogins logins;

    /** The PEM contents of a connection. */
    private record Pems(Optional<byte[]> ca, Optional<byte[]> certificate, Optional<byte[]> key) {
        ConnectionOptions write(PrivateFiles files, Optional<String> serverName) {
            return ConnectionOptions.DEFAULTS.withTls(new TlsFiles(
                    ca.map(pem -> files.write("etcd-" + CA, pem)),
                    certificate.map(pem -> files.write("etcd-" + CERTIFICATE, pem)),
                    key.map(pem -> files.write("etcd-" + KEY, pem)),
                    serverName));
        }

        boolean isOfRoot() {
            return certificate
                    .flatMap(EtcdLogins::certificate)
                    .filter(found -> found.commonName().equals(EtcdLogins.ROOT))
                    .isPresent();
        }
    }

    ConnectionOptionsFactory(Secrets secrets) {
        this.secrets = secrets;
        this.logins = new EtcdLogins(secrets);
    }

    /** Returns the TLS settings and login that a spec names. */
    ConnectionOptions fromSpec(@Nullable EtcdTls tls, @Nullable EtcdAuth auth, String namespace, PrivateFiles files)
            throws ProblemException {
        ConnectionOptions options = tls == null
                ? ConnectionOptions.DEFAULTS
                : named(tls.secret().name(), namespace, Optional.empty())
                        .write(files, Optional.ofNullable(tls.serverName()));
        return auth == null ? options : options.withLogin(login(auth, namespace));
    }

    /** Takes from a pod what the spec does not name. */
    ConnectionOptions fromPod(EtcdContainer etcd, @Nullable EtcdTls tls, @Nullable EtcdAuth auth, PrivateFiles files)
            throws ProblemException {
        Optional<String> secret = tls == null
                ? logins.certificateSecret(etcd)
                : Optional.of(tls.secret().name());
        Pems pems = secret.isPresent() ? named(secret.get(), etcd.namespace(), Optional.of(etcd)) : mounted(etcd);
        ConnectionOptions options = pems.write(files, Optional.ofNullable(tls).map(EtcdTls::serverName));
        if (auth != null) {
            return options.withLogin(login(auth, etcd.namespace()));
        }
        return pems.isOfRoot()
                ? options
                : logins.password(etcd)
                        .map(found -> options.withLogin(found.login()))
                        .orElse(options);
    }

    private Login login(EtcdAuth auth, String namespace) throws ProblemException {
        return EtcdLogins.of(secrets.secret(namespace, auth.secret().name()));
    }

    private Pems named(String secret, String namespace, Optional<EtcdContainer> etcd) throws ProblemException {
        SecretValues values = secrets.secret(namespace, secret);
        Optional<byte[]> certificate = values.optional(CERTIFICATE);
        Optional<byte[]> key = values.optional(KEY);
        if (certificate.isPresent() != key.isPresent()) {
            // Throws an error that names the missing one.
            values.bytes(certificate.isPresent() ? KEY : CERTIFICATE);
        }
        Optional<MountedFile> mountedCa = values.optional(CA).isPresent() ? Optional.empty() : etcd.flatMap(logins::ca);
        return new Pems(
                mountedCa.isPresent() ? read(mountedCa, namespace) : Optional.of(values.bytes(CA)), certificate, key);
    }

    /** If etcd requires client certificates, its own is used: etcd-operator and many charts issue it for client use too. */
    private Pems mounted(EtcdContainer etcd) throws ProblemException {
        Optional<MountedFile> own = logins.file(etcd, "cert-file");
        Optional<MountedFile> key = logins.file(etcd, "key-file");
        boolean needsCertificate =
                etcd.setting("client-cert-auth").filter("true"::equals).isPresent()
                        || etcd.setting("trusted-ca-file").isPresent();
        Optional<byte[]> ca = read(logins.ca(etcd), etcd.namespace());
        return needsCertificate && own.isPresent() && key.isPresent()
                ? new Pems(ca, read(own, etcd.namespace()), read(key, etcd.namespace()))
                : new Pems(ca, Optional.empty(), Optional.empty());
    }

    private Optional<byte[]> read(Optional<MountedFile> file, String namespace) throws ProblemException {
        return file.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        file.get().values(namespace, secrets).bytes(file.get().key()));
    }
}
