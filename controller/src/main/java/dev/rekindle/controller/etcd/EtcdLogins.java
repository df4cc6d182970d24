package dev.rekindle.controller.etcd;

import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.kube.Secrets.SecretValues;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.Login;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/** Finds the login of an etcd in a Secret that a spec names, or where etcd's own pod has it. */
public final class EtcdLogins {
    /** The user whose password and certificate charts create. */
    public static final String ROOT = "root";

    private static final String USERNAME = "username";
    private static final String PASSWORD = "password";

    private final Secrets secrets;

    /**
     * Root's password as a pod has it.
     *
     * @param secret empty if the password is written in the pod's spec or in a ConfigMap
     */
    public record PodPassword(Login login, Optional<String> secret) {}

    /** A client certificate. etcd uses its common name as the user name. */
    public record ClientCertificate(String commonName, Instant notAfter) {}

    public EtcdLogins(Secrets secrets) {
        this.secrets = secrets;
    }

    /** Reads the keys {@code username} and {@code password}. A chart's Secret has only root's password, under a key of its own. */
    public static Login of(SecretValues values) throws ProblemException {
        List<String> others = values.keys().stream()
                .filter(key -> key.toLowerCase(Locale.ROOT).contains(PASSWORD))
                .toList();
        if (others.size() != 1 || others.contains(PASSWORD)) {
            return new Login(values.text(USERNAME), values.password(PASSWORD));
        }
        return new Login(
                values.optional(USERNAME).isPresent() ? values.text(USERNAME) : ROOT,
                values.password(others.getFirst()));
    }

    /** Returns root's password if the container has one. */
    public Optional<PodPassword> password(EtcdContainer etcd) throws ProblemException {
        Optional<MountedFile> source = sources(etcd)
                .filter(file -> file.exists(etcd.namespace(), secrets))
                .findFirst();
        if (source.isEmpty()) {
            return etcd.variable(ImageProfile.ROOT_PASSWORD)
                    .map(text -> new PodPassword(new Login(ROOT, text), Optional.empty()));
        }
        String password = source.get()
                .values(etcd.namespace(), secrets)
                .password(source.get().key());
        return Optional.of(new PodPassword(
                new Login(ROOT, password), source.filter(MountedFile::isSecret).map(MountedFile::name)));
    }

    /** Lists where the password may be, in the order of precedence: file, variable, {@code envFrom}. */
    private Stream<MountedFile> sources(EtcdContainer etcd) {
        Stream<MountedFile> file = etcd
                .variable(ImageProfile.ROOT_PASSWORD + "_FILE")
                .flatMap(path -> MountedFile.at(etcd, path, secrets))
                .stream();
        Stream<MountedFile> variable = etcd.container().getEnv().reversed().stream()
                .filter(one -> ImageProfile.ROOT_PASSWORD.equals(one.getName()))
                .flatMap(one -> Stream.ofNullable(one.getValueFrom()))
                .flatMap(from -> Stream.ofNullable(from.getSecretKeyRef()))
                .map(reference -> new MountedFile(true, reference.getName(), reference.getKey()));
        Stream<MountedFile> imported = etcd.container().getEnvFrom().reversed().stream()
                .filter(from -> from.getSecretRef() != null && ImageProfile.ROOT_PASSWORD.startsWith(prefix(from)))
                .map(from -> new MountedFile(
                        true,
                        from.getSecretRef().getName(),
                        ImageProfile.ROOT_PASSWORD.substring(prefix(from).length())));
        return Stream.concat(Stream.concat(file, variable), imported);
    }

    private static String prefix(EnvFromSource from) {
        return Objects.requireNonNullElse(from.getPrefix(), "");
    }

    /** Returns the Secret with root's client certificate, if the pod's chart has created one. */
    public Optional<String> certificateSecret(EtcdContainer etcd) {
        return ImageProfile.rootCertificateSecret(etcd.pod())
                .filter(name -> new MountedFile(true, name, "tls.key").exists(etcd.namespace(), secrets));
    }

    /** Returns whether the container mounts a CA, which a Secret with a client certificate then need not repeat. */
    public boolean mountsCa(EtcdContainer etcd) {
        return ca(etcd).isPresent();
    }

    /** Returns the CA that etcd trusts, or else the one beside its certificate. */
    Optional<MountedFile> ca(EtcdContainer etcd) {
        return file(etcd, "trusted-ca-file")
                .or(() -> ImageProfile.caFiles(etcd.container()).stream()
                        .flatMap(path -> MountedFile.at(etcd, path, secrets).stream())
                        .filter(file -> file.exists(etcd.namespace(), secrets))
                        .findFirst())
                .or(() -> file(etcd, "cert-file")
                        .map(own -> new MountedFile(own.isSecret(), own.name(), "ca.crt"))
                        .filter(beside -> beside.exists(etcd.namespace(), secrets)));
    }

    Optional<MountedFile> file(EtcdContainer etcd, String flag) {
        return etcd.setting(flag).flatMap(path -> MountedFile.at(etcd, path, secrets));
    }

    /** Parses a certificate; empty if it is unreadable or has no common name. Like Go, it takes the last of several names. */
    public static Optional<ClientCertificate> certificate(byte[] pem) {
        try {
            var found = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
            return new LdapName(found.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> new ClientCertificate(
                                    String.valueOf(part.getValue()),
                                    found.getNotAfter().toInstant()))
                            .reduce((first, second) -> second);
        } catch (CertificateException | InvalidNameException _) {
            return Optional.empty();
        }
    }
}
