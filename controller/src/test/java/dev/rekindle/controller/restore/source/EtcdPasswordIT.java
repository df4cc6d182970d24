package dev.rekindle.controller.restore.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.controller.restore.source.EtcdPassword.Comparison;
import dev.rekindle.snapshot.AuthUser;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdApiException;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.SnapshotShape;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EtcdPasswordIT {
    @TempDir
    private Path directory;

    private static final String TOKEN = "7f3k2m9qxw4h-etcd";

    @Test
    void hashIsStableWithinRestoreAndDiffersBetweenRestores() {
        String hash = EtcdPassword.hash("secret", TOKEN);

        assertThat(hash).startsWith("$2a$10$").hasSize(60).isEqualTo(EtcdPassword.hash("secret", TOKEN));
        assertThat(hash).isNotEqualTo(EtcdPassword.hash("secret", "another-etcd"));
        assertThat(hash).isNotEqualTo(EtcdPassword.hash("other", TOKEN));
    }

    @Test
    void comparesPasswords() {
        AuthUser user = user(EtcdPassword.hash("påss wörd", TOKEN));

        assertThat(EtcdPassword.compare("påss wörd", user)).isEqualTo(Comparison.EQUAL);
        assertThat(EtcdPassword.compare("pass word", user)).isEqualTo(Comparison.DIFFERENT);
        assertThat(EtcdPassword.compare("", user)).isEqualTo(Comparison.DIFFERENT);
    }

    /** A hash of cost 31 takes days. */
    @Test
    void skipsExpensiveOrMalformedHash() {
        String hash = EtcdPassword.hash("secret", TOKEN);

        assertThat(EtcdPassword.compare("secret", user(hash.replace("$10$", "$31$"))))
                .isEqualTo(Comparison.UNKNOWN);
        assertThat(EtcdPassword.compare("secret", user(hash.substring(1)))).isEqualTo(Comparison.UNKNOWN);
        assertThat(EtcdPassword.compare("secret", user("secret"))).isEqualTo(Comparison.UNKNOWN);
    }

    /** Replaces the old hash in the snapshot's bytes; both have the same length. */
    @ParameterizedTest
    @EnumSource(EtcdVersion.class)
    void etcdAcceptsHash(EtcdVersion version) throws IOException {
        Path snapshot = SnapshotShape.AUTH.of(version).file();
        String before;
        try (BboltFile file = BboltFile.open(snapshot)) {
            before = AuthUser.find(file, "root").flatMap(AuthUser::passwordHash).orElseThrow();
        }
        Path changed = directory.resolve("changed.db");
        Files.writeString(
                changed,
                Files.readString(snapshot, StandardCharsets.ISO_8859_1)
                        .replace(before, EtcdPassword.hash("påss wörd", TOKEN)),
                StandardCharsets.ISO_8859_1);
        try (var plan = ClusterPlan.loopback(1)) {
            MemberPlan member = plan.members().getFirst();
            Path data = directory.resolve("data");
            Etcdutl.of(version)
                    .snapshotRestore(changed, data, plan, member, "--skip-hash-check")
                    .orFail();
            try (EtcdProcess etcd = EtcdProcess.of(version)
                    .plan(member)
                    .cluster(plan)
                    .dataDir(data)
                    .start()) {
                assertThatThrownBy(() -> etcd.api().auth().login("root", SnapshotShape.ROOT_PASSWORD))
                        .isInstanceOf(EtcdApiException.class);
                etcd.api().auth().login("root", "påss wörd");
                assertThat(etcd.api().put("a", "b")).isPositive();
            }
        }
    }

    private static AuthUser user(String hash) {
        return new AuthUser("root", Optional.of(hash), true);
    }
}
