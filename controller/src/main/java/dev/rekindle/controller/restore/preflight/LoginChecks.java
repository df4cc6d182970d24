package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.etcd.EtcdContainer;
import dev.rekindle.controller.etcd.EtcdContainer.CertificateLogin;
import dev.rekindle.controller.etcd.EtcdLogins;
import dev.rekindle.controller.etcd.EtcdLogins.PodPassword;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.kube.Secrets.SecretValues;
import dev.rekindle.controller.restore.preflight.LoginChecks.LoginSecrets.RestoreLogin;
import dev.rekindle.controller.restore.preflight.LoginChecks.LoginSecrets.RestoreLogin.Certificate;
import dev.rekindle.controller.restore.preflight.LoginChecks.LoginSecrets.RestoreLogin.Password;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.EtcdPassword;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.restore.source.SnapshotSources.SnapshotUser;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.Login;
import dev.rekindle.snapshot.AuthUser;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the restore's login against the snapshot's users, which the restored etcd will have. Messages name a
 * password's user only if the snapshot has it, so they do not disclose the Secret.
 */
final class LoginChecks {
    private final PreflightFindings findings;
    private final SnapshotUser user;

    LoginChecks(SnapshotUser user, PreflightFindings findings) {
        this.user = user;
        this.findings = findings;
    }

    /**
     * Runs the checks for whichever login the restore has.
     *
     * @param chosen empty if no snapshot was chosen; the Secrets are still checked
     */
    static void run(
            LoginSecrets secrets,
            SnapshotSources sources,
            EtcdRestore restore,
            Optional<ChosenSnapshot> chosen,
            Optional<ObservedTarget> target,
            Instant now,
            PreflightFindings findings)
            throws ProblemException {
        Optional<EtcdContainer> etcd =
                target.flatMap(facts -> EtcdContainer.named(facts.expectedPod(), facts.container()));
        Optional<RestoreLogin> read = secrets.read(restore, etcd, findings);
        Optional<Boolean> authentication = chosen.map(found -> found.snapshot().authEnabled());
        if (read.isEmpty() || chosen.isEmpty() || authentication.isEmpty()) {
            return;
        }
        RestoreLogin given = read.get();
        boolean reset = Optional.ofNullable(restore.getSpec().target().auth())
                .map(EtcdAuth::reset)
                .orElse(false);
        if (!authentication.get()) {
            if (reset) {
                findings.warn("authentication is off in the snapshot, so target.auth.reset changes nothing");
            }
            return;
        }
        findings.warn("authentication is on in the snapshot: its users and passwords are restored too");
        Optional<PodPassword> ofPods = etcd.isEmpty() ? Optional.empty() : secrets.logins.password(etcd.get());
        boolean isLogin = ofPods.isPresent()
                && given.password().isEmpty()
                && given.certificate()
                        .filter(one -> one.commonName().equals(EtcdLogins.ROOT))
                        .isEmpty();
        if (ofPods.isPresent()) {
            new LoginChecks(sources.user(restore, chosen.get(), EtcdLogins.ROOT), findings)
                    .podPassword(
                            ofPods.get(),
                            given.password().filter(one -> reset && one.user().equals(EtcdLogins.ROOT)),
                            isLogin || hasScriptedProbe(etcd.orElseThrow().container()));
        }
        if (isLogin) {
            return;
        }
        if (given.password().isPresent()) {
            Password password = given.password().get();
            var checks = new LoginChecks(sources.user(restore, chosen.get(), password.user()), findings);
            if (reset) {
                checks.reset(password);
            } else {
                checks.password(password, chosen.get().takenAt());
            }
        } else if (given.certificate().isPresent()) {
            Certificate certificate = given.certificate().get();
            new LoginChecks(sources.user(restore, chosen.get(), certificate.commonName()), findings)
                    .certificate(
                            certificate,
                            target.map(facts -> CertificateLogin.of(facts.expectedPod(), facts.container()))
                                    .orElse(CertificateLogin.UNKNOWN),
                            now);
        } else {
            findings.add(
                    chosen.get().object().key(),
                    Reason.LOGIN_NEEDED,
                    "authentication is on in the snapshot, so verifying the restored etcd requires a login; name a Secret with root's username and password in target.auth, or one with root's client certificate in target.tls");
        }
    }

    private static boolean hasScriptedProbe(Container etcd) {
        return Stream.of(etcd.getReadinessProbe(), etcd.getLivenessProbe(), etcd.getStartupProbe())
                .anyMatch(probe -> probe != null && probe.getExec() != null);
    }

    /**
     * Checks that root will have the password that the pods have. Each install of a chart draws a new one.
     *
     * @param resetTo the password that the restore gives root, if any
     * @param isNeeded whether a probe or the verification logs in with it
     */
    private void podPassword(PodPassword ofPods, Optional<Password> resetTo, boolean isNeeded) {
        String password = ofPods.login().password();
        boolean differs = resetTo.map(given -> !given.password().equals(password))
                .orElseGet(() -> user instanceof SnapshotUser.Known(AuthUser root)
                        && (root.passwordHash().isEmpty()
                                || EtcdPassword.compare(password, root) == EtcdPassword.Comparison.DIFFERENT));
        if (!differs) {
            return;
        }
        String place = ofPods.secret().map(name -> "Secret/" + name).orElse("the pod spec");
        String secret = ofPods.secret().orElse("SECRET");
        String message = "root's password in the restored data is not the one in " + place
                + ", so the pods' own probes and scripts cannot log in; set target.auth: {secret: {name: " + secret
                + "}, reset: true} (--auth-secret " + secret
                + " --reset-password), or give the pods the password from the time of the backup";
        if (isNeeded) {
            reject(place, message);
        } else {
            findings.warn(message);
        }
    }

    /** * Checks a password. *
     * @param takenAt when the backup was taken; empty if it was not recorded
     */
    void password(Password given, Optional<Instant> takenAt) {
        String secret = given.secret();
        Optional<AuthUser> root = root(secret, "the user in " + secret);
        if (root.isEmpty()) {
            return;
        }
        String name = root.get().name();
        String then = "when the backup was taken"
                + takenAt.map(time -> " (" + time + ")").orElse("");
        if (root.get().passwordHash().isEmpty()) {
            reject(
                    secret,
                    "user " + name + " had no password " + then
                            + " and logged in by certificate; name that certificate in"
                            + " target.tls and remove target.auth, or set target.auth.reset: true to give " + name
                            + " the password in the Secret");
            return;
        }
        switch (EtcdPassword.compare(given.password(), root.get())) {
            case EQUAL -> {}
            case DIFFERENT ->
                reject(
                        secret,
                        "the password in " + secret + " is not the one that user " + name + " had " + then
                                + "; put that password into the Secret, or, if it is lost, set"
                                + " target.auth.reset: true to give " + name
                                + " the password in the Secret");
            case UNKNOWN ->
                warnUnchecked(
                        secret,
                        "the password hash in the snapshot has an unknown format or is too expensive to compare");
        }
    }

    /** Checks a password that will be set in the restored data. */
    void reset(Password given) {
        if (given.password().getBytes(StandardCharsets.UTF_8).length > EtcdPassword.MAX_BYTES) {
            reject(
                    given.secret(),
                    "the password in " + given.secret() + " is longer than " + EtcdPassword.MAX_BYTES
                            + " bytes, which etcd rejects; use a shorter one");
        }
        root(given.secret(), "the user in " + given.secret())
                .ifPresent(root -> findings.warn("user " + root.name() + " gets the password in " + given.secret()
                        + "; do not change that Secret until the restore has finished"));
    }

    void certificate(Certificate given, CertificateLogin target, Instant now) {
        String name = given.commonName();
        root(given.secret(), "user " + name + ", the common name of the certificate in " + given.secret() + ",");
        if (given.notAfter().isBefore(now)) {
            reject(
                    given.secret(),
                    "the certificate in " + given.secret() + " expired on " + given.notAfter() + "; issue a new one");
        }
        switch (target) {
            case ON -> {}
            case OFF ->
                reject(
                        given.secret(),
                        "the target etcd runs without --client-cert-auth, so it does not accept the certificate in "
                                + given.secret()
                                + " as a login; set that flag, or name a Secret with username and password in"
                                + " target.auth");
            case UNKNOWN ->
                findings.warn(
                        "the certificate in " + given.secret()
                                + " is used as the login, which requires --client-cert-auth; the pod spec does not show whether that flag is set");
        }
    }

    /**
     * Returns the user if it has the role root; otherwise records a finding.
     *
     * @param who describes the user without disclosing the Secret
     */
    private Optional<AuthUser> root(String secret, String who) {
        return switch (user) {
            case SnapshotUser.Known(AuthUser known) when known.root() -> Optional.of(known);
            case SnapshotUser.Known(AuthUser known) -> {
                reject(
                        secret,
                        who
                                + " does not have the role root in the snapshot, which is required to verify the restored"
                                + " etcd; use a user with that role, such as root");
                yield Optional.empty();
            }
            case SnapshotUser.Missing() -> {
                reject(secret, who + " is not in the snapshot; use a user that has the role root there, such as root");
                yield Optional.empty();
            }
            case SnapshotUser.Unread(String why) -> {
                warnUnchecked(secret, why);
                yield Optional.empty();
            }
        };
    }

    private void reject(String secret, String message) {
        findings.add(secret, Reason.LOGIN_NEEDED, message);
    }

    private void warnUnchecked(String secret, String why) {
        findings.warn("the login in " + secret + " was not checked: " + why
                + "; it must be the login of a user with the role root at the time of the backup");
    }

    /** Reads the Secrets of {@code target.auth} and {@code target.tls}. Errors include the command that creates them. */
    static final class LoginSecrets {
        private static final String LOGIN = "--from-literal=username=root --from-literal=password=PASSWORD";
        private static final String TLS = "--from-file=ca.crt --from-file=tls.crt --from-file=tls.key";

        private final Secrets secrets;
        private final EtcdLogins logins;

        LoginSecrets(KubernetesClient client) {
            this.secrets = new Secrets(client);
            this.logins = new EtcdLogins(secrets);
        }

        private interface SecretParser<T> {
            T read(String place, SecretValues values) throws ProblemException;
        }

        /** Reads both Secrets. If anything is missing, records an obstacle and returns empty. */
        Optional<RestoreLogin> read(EtcdRestore restore, Optional<EtcdContainer> etcd, PreflightFindings findings) {
            String namespace = restore.getMetadata().getNamespace();
            Optional<String> auth = Optional.ofNullable(
                            restore.getSpec().target().auth())
                    .map(named -> named.secret().name());
            Optional<String> tls = Optional.ofNullable(
                            restore.getSpec().target().tls())
                    .map(named -> named.secret().name())
                    .or(() -> etcd.flatMap(logins::certificateSecret));
            Optional<Password> password =
                    auth.flatMap(name -> read(namespace, name, LOGIN, findings, LoginSecrets::password));
            Optional<Optional<Certificate>> certificate = tls.flatMap(
                    name -> read(namespace, name, TLS, findings, (place, values) -> certificate(place, values, etcd)));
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
            Login login = EtcdLogins.of(values);
            return new Password(place, login.user(), login.password());
        }

        /** Returns empty if the certificate is absent or unparsable, which matters only if it is the login. */
        private Optional<Certificate> certificate(String place, SecretValues values, Optional<EtcdContainer> etcd)
                throws ProblemException {
            if (etcd.filter(logins::mountsCa).isEmpty()) {
                values.bytes("ca.crt");
            }
            if (values.optional("tls.crt").isEmpty()
                    && values.optional("tls.key").isEmpty()) {
                return Optional.empty();
            }
            values.bytes("tls.key");
            return EtcdLogins.certificate(values.bytes("tls.crt"))
                    .map(found -> new Certificate(place, found.commonName(), found.notAfter()));
        }

        /**
         * The credentials for the restored etcd, from the Secrets that a restore names. If both are given, etcd uses the
         * password.
         */
        record RestoreLogin(Optional<Password> password, Optional<Certificate> certificate) {

            /**
             * A user name and password. {@code toString} shows neither.
             *
             * @param secret the Secret, such as {@code Secret/etcd-root}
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
}
