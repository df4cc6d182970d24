package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.kube.Secrets.SecretValues;
import dev.rekindle.controller.restore.preflight.LoginSecrets.RestoreLogin.Certificate;
import dev.rekindle.controller.restore.preflight.LoginSecrets.RestoreLogin.Password;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Reads the Secrets of {@code target.auth} and {@code target.tls}. Errors include the command that creates them. */
final class LoginSecrets {
    private static final String LOGIN = "--from-literal=username=root --from-literal=password=PASSWORD";
    private static final String TLS = "--from-file=ca.crt --from-file=tls.crt --from-file=tls.key";

    private final Secrets secrets;

    LoginSecrets(KubernetesClient client) {
        this.secrets = new Secrets(client);
    }

    private interface SecretParser<T> {
        T read(String place, SecretValues values) throws ProblemException;
    }

    /** Reads both Secrets. If anything is missing, records an obstacle and returns empty. */
    Optional<RestoreLogin> read(EtcdRestore restore, PreflightFindings findings) {
        String namespace = restore.getMetadata().getNamespace();
        Optional<String> auth = Optional.ofNullable(restore.getSpec().target().auth())
                .map(named -> named.secret().name());
        Optional<String> tls = Optional.ofNullable(restore.getSpec().target().tls())
                .map(named -> named.secret().name());
        Optional<Password> password =
                auth.flatMap(name -> read(namespace, name, LOGIN, findings, LoginSecrets::password));
        Optional<Optional<Certificate>> certificate =
                tls.flatMap(name -> read(namespace, name, TLS, findings, LoginSecrets::certificate));
        return auth.isPresent() == password.isPresent() && tls.isPresent() == certificate.isPresent()
                ? Optional.of(new RestoreLogin(password, certificate.flatMap(found -> found)))
                : Optional.empty();
    }

    private <T> Optional<T> read(
            String namespace, String name, String values, PreflightFindings findings, SecretParser<T> reading) {
        String place = "Secret/" + name;
        String command = "kubectl -n " + namespace + " create secret generic " + name + " " + values;
        try {
            SecretValues secret = secrets.secret(namespace, name);
            command += " --dry-run=client -o yaml | kubectl apply -f -";
            return Optional.of(reading.read(place, secret));
        } catch (ProblemException e) {
            findings.add(place, e.reason(), e.userMessage() + ": " + command);
            return Optional.empty();
        }
    }

    private static Password password(String place, SecretValues values) throws ProblemException {
        return new Password(place, values.text("username"), values.password("password"));
    }

    /** Returns empty if the certificate is absent or unparsable, which matters only if it is the login. */
    private static Optional<Certificate> certificate(String place, SecretValues values) throws ProblemException {
        values.bytes("ca.crt");
        if (values.optional("tls.crt").isEmpty() && values.optional("tls.key").isEmpty()) {
            return Optional.empty();
        }
        values.bytes("tls.key");
        byte[] pem = values.bytes("tls.crt");
        try {
            var found = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
            return commonName(found)
                    .map(name ->
                            new Certificate(place, name, found.getNotAfter().toInstant()));
        } catch (CertificateException | InvalidNameException e) {
            return Optional.empty();
        }
    }

    /** Returns the last common name, as Go does. {@link LdapName} lists names from right to left. */
    private static Optional<String> commonName(X509Certificate certificate) throws InvalidNameException {
        return new LdapName(certificate.getSubjectX500Principal().getName())
                .getRdns().stream()
                        .filter(part -> part.getType().equalsIgnoreCase("CN"))
                        .map(Rdn::getValue)
                        .map(String::valueOf)
                        .reduce((first, second) -> second);
    }

    /**
     * The credentials for the restored etcd, from the Secrets that a restore names. If both are given, etcd uses the
     * password.
     */
    record RestoreLogin(Optional<Password> password, Optional<Certificate> certificate) {

        /**
         * A user name and password. {@code toString} shows neither.
         *
         * @param place the Secret, such as {@code Secret/etcd-root}
         */
        record Password(String secret, String user, String password) {
            @Override
            public String toString() {
                return "Password[" + secret + "]";
            }
        }

        /** A client certificate. etcd uses its common name as the user name. */
        record Certificate(String secret, String commonName, Instant notAfter) {}
    }
}
