package dev.rekindle.controller.restore.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.PreflightReport.Obstacle;
import dev.rekindle.controller.etcd.EtcdContainer.CertificateLogin;
import dev.rekindle.controller.restore.preflight.LoginChecks.LoginSecrets.RestoreLogin.Certificate;
import dev.rekindle.controller.restore.preflight.LoginChecks.LoginSecrets.RestoreLogin.Password;
import dev.rekindle.controller.restore.source.SnapshotSources.SnapshotUser;
import dev.rekindle.snapshot.AuthUser;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.security.crypto.bcrypt.BCrypt;

class LoginChecksTest {
    private static final Instant TAKEN = Instant.parse("2026-11-27T03:16:00Z");
    private static final String HASH = BCrypt.hashpw("then", BCrypt.gensalt(4));
    private static final SnapshotUser ROOT = known("root", Optional.of(HASH), true);

    @Test
    void acceptsPasswordFromTimeOfBackup() {
        PreflightReport report = password("then", ROOT);

        assertThat(report.clear()).isTrue();
        assertThat(report.warnings()).isEmpty();
    }

    @Test
    void rejectsOtherPasswordWithAdvice() {
        assertThat(only(password("now", ROOT)))
                .isEqualTo(
                        "the password in Secret/etcd-root is not the one that user root had when the backup was taken"
                                + " (2026-11-27T03:16:00Z); put that password into the Secret, or, if it is lost, set"
                                + " target.auth.reset: true to give root the password in the Secret");
    }

    /** The author of a restore may lack permission to read the Secret. */
    @Test
    void doesNotDiscloseUnknownUserName() {
        String message = only(password("now", new SnapshotUser.Missing()));

        assertThat(message)
                .contains("the user in Secret/etcd-root is not in the snapshot")
                .doesNotContain("operator");
    }

    @Test
    void rejectsUserWithoutRootRoleOrPassword() {
        assertThat(only(password("then", known("operator", Optional.of(HASH), false))))
                .contains("does not have the role root", "such as root");
        assertThat(only(password("then", known("root", Optional.empty(), true))))
                .contains("user root had no password", "target.tls");
    }

    @Test
    void onlyWarnsIfLookupTimesOut() {
        PreflightReport report = password("then", new SnapshotUser.Unread("reading from the store timed out"));

        assertThat(report.clear()).isTrue();
        assertThat(report.warnings())
                .singleElement()
                .asString()
                .contains("was not checked: reading from the store timed out");
    }

    @Test
    void resetRequiresRootRoleAndValidPassword() {
        assertThat(reset("now", ROOT).clear()).isTrue();
        assertThat(reset("now", known("root", Optional.empty(), true)).clear()).isTrue();
        assertThat(only(reset("now", known("operator", Optional.of(HASH), false))))
                .contains("does not have the role root");
        assertThat(only(reset("now", new SnapshotUser.Missing()))).contains("is not in the snapshot");
        assertThat(only(reset("ü".repeat(37), ROOT))).contains("longer than 72 bytes");
        assertThat(reset("ü".repeat(36), ROOT).clear()).isTrue();
    }

    @Test
    void acceptsRootCertificate() {
        Instant later = TAKEN.plusSeconds(1);

        assertThat(certificate(ROOT, CertificateLogin.ON, later).clear()).isTrue();
        assertThat(certificate(ROOT, CertificateLogin.UNKNOWN, later).warnings())
                .singleElement()
                .asString()
                .contains("--client-cert-auth");
        assertThat(only(certificate(ROOT, CertificateLogin.OFF, later))).contains("runs without --client-cert-auth");
        assertThat(only(certificate(ROOT, CertificateLogin.ON, TAKEN.minusSeconds(1))))
                .contains("expired on");
        assertThat(only(certificate(new SnapshotUser.Missing(), CertificateLogin.ON, later)))
                .contains("user root, the common name of the certificate in Secret/etcd-tls, is not in the snapshot");
    }

    private static PreflightReport password(String password, SnapshotUser user) {
        return report(user, checks -> checks.password(given(password), Optional.of(TAKEN)));
    }

    private static PreflightReport reset(String password, SnapshotUser user) {
        return report(user, checks -> checks.reset(given(password)));
    }

    private static PreflightReport certificate(SnapshotUser user, CertificateLogin target, Instant notAfter) {
        return report(
                user,
                checks -> checks.certificate(new Certificate("Secret/etcd-tls", "root", notAfter), target, TAKEN));
    }

    private static PreflightReport report(SnapshotUser user, Consumer<LoginChecks> check) {
        var findings = new PreflightFindings();
        check.accept(new LoginChecks(user, findings));
        return findings.report(TAKEN, List.of(), InjectionWay.ADMISSION, Optional.empty());
    }

    private static Password given(String password) {
        return new Password("Secret/etcd-root", "operator", password);
    }

    private static SnapshotUser known(String name, Optional<String> hash, boolean root) {
        return new SnapshotUser.Known(new AuthUser(name, hash, root));
    }

    private static String only(PreflightReport report) {
        assertThat(report.obstacles()).extracting(Obstacle::reason).containsExactly("LoginNeeded");
        return report.obstacles().getFirst().message();
    }
}
