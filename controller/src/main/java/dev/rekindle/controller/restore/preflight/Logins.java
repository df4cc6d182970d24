package dev.rekindle.controller.restore.preflight;

import static dev.rekindle.controller.restore.preflight.Findings.at;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.etcd.CertificateLogin;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.restore.target.TargetFacts;
import dev.rekindle.controller.status.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Tries the login of a restore against the snapshot's own users, before anything is touched. Writes nothing. */
final class Logins {
    private final LoginSecrets secrets;
    private final SnapshotSources sources;

    Logins(LoginSecrets secrets, SnapshotSources sources) {
        this.secrets = secrets;
        this.sources = sources;
    }

    /**
     * Runs the checks for whichever login the restore has.
     *
     * @param chosen empty if no snapshot was chosen; the Secrets are still checked
     */
    void look(
            EtcdRestore restore,
            Optional<ChosenSnapshot> chosen,
            Optional<TargetFacts> target,
            Instant now,
            Findings findings)
            throws ProblemException {
        Optional<GivenLogin> read = secrets.read(restore, findings);
        Optional<Boolean> authentication = chosen.map(found -> found.snapshot().authEnabled());
        if (read.isEmpty() || chosen.isEmpty() || authentication.isEmpty()) {
            return;
        }
        GivenLogin given = read.get();
        boolean reset = Optional.ofNullable(restore.getSpec().target().auth())
                .map(EtcdAuth::reset)
                .orElse(false);
        if (!authentication.get()) {
            if (reset) {
                findings.warn(List.of("authentication is off in the snapshot, so target.auth.reset changes nothing"));
            }
            return;
        }
        findings.warn(List.of("authentication is on in the snapshot: its users and passwords are restored too"));
        if (given.password().isPresent()) {
            GivenLogin.Password password = given.password().get();
            var checks = new LoginChecks(sources.user(restore, chosen.get(), password.user()), findings);
            if (reset) {
                checks.reset(password);
            } else {
                checks.password(password, chosen.get().takenAt());
            }
        } else if (given.certificate().isPresent()) {
            GivenLogin.Certificate certificate = given.certificate().get();
            new LoginChecks(sources.user(restore, chosen.get(), certificate.commonName()), findings)
                    .certificate(
                            certificate,
                            target.map(facts -> CertificateLogin.of(facts.shape(), facts.container()))
                                    .orElse(CertificateLogin.UNKNOWN),
                            now);
        } else {
            findings.add(
                    at(
                            chosen.get().object().key(),
                            Reason.LOGIN_NEEDED,
                            "authentication is on in the snapshot, so verifying the restored etcd requires a login; name a Secret with root's username and password in target.auth, or one with root's client certificate in target.tls"));
        }
    }
}
