package dev.rekindle.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two of three members are permanently lost, and the third has every acknowledged write. */
@Core
class SurvivorIT {
    private static final int KEYS = 300;

    @TempDir
    private Path directory;

    @Test
    void restoresThreeMembersFromSurvivor() throws Exception {
        Path file = directory.resolve("survivor.db");
        String store = Files.createDirectory(directory.resolve("store")).toUri().toString();
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 3, directory.resolve("old"))) {
            EtcdProcess survivor = cluster.member(2);
            CommandLineRun.inJson("backup", "--endpoints", survivor.clientUrl(), "--to", store)
                    .orFail();
            for (int i = 0; i < KEYS; i++) {
                cluster.member(i % 3).api().put("key/" + i, "value " + i);
            }
            cluster.member(0).kill();
            cluster.member(1).kill();

            CommandLineRun refused =
                    CommandLineRun.inJson("snapshot", "save", "--endpoints", cluster.endpoints(), file);
            assertThat(refused.exit()).isEqualTo(10);
            assertThat(refused.err())
                    .contains("no quorum", "is at revision " + (KEYS + 1))
                    .contains("rekindle snapshot save --endpoints " + survivor.clientUrl()
                            + " --without-quorum survivor.db");
            assertThat(CommandLineRun.inJson(
                                    "snapshot", "save", "--endpoints", cluster.endpoints(), "--without-quorum", file)
                            .exit())
                    .isEqualTo(40);
            assertThat(file).doesNotExist();

            JsonNode saved = CommandLineRun.inJson(
                            "snapshot", "save", "--endpoints", survivor.clientUrl(), "--without-quorum", file)
                    .orFail()
                    .json();
            assertThat(saved.path("withoutQuorum").asBoolean()).isTrue();
            assertThat(saved.path("revision").asLong()).isEqualTo(KEYS + 1);
            assertNotSelectedAsLatest(survivor, store);
        }
        restoreIntoThree(file);
    }

    /** Asserts that a backup without quorum is never selected automatically. */
    private void assertNotSelectedAsLatest(EtcdProcess survivor, String store) {
        JsonNode backup = CommandLineRun.inJson(
                        "backup",
                        "--endpoints",
                        survivor.clientUrl(),
                        "--without-quorum",
                        "--to",
                        store,
                        "--name",
                        "survivor")
                .orFail()
                .json();
        JsonNode newest = CommandLineRun.inJson("list", store)
                .orFail()
                .json()
                .path("entries")
                .get(0);
        assertThat(newest.path("key")).isEqualTo(backup.path("key"));
        assertThat(newest.path("verified").asBoolean()).isFalse();
        assertThat(newest.path("explanation").asText()).contains("without a quorum");

        CommandLineRun latest =
                CommandLineRun.inJson("restore", "--latest", store, "--data-dir", directory.resolve("latest"));
        assertThat(latest.err()).contains("skipped " + backup.path("key").asText());
        assertThat(latest.json().path("revision").asLong()).isLessThan(KEYS);
        CommandLineRun.inJson(
                        "restore", "--from", backup.path("object").asText(), "--data-dir", directory.resolve("named"))
                .orFail();
    }

    private void restoreIntoThree(Path file) {
        ClusterPlan plan = ClusterPlan.loopback(3).withToken("after-the-fire");
        for (MemberPlan member : plan.members()) {
            CommandLineRun.inJson(
                            "snapshot",
                            "restore",
                            file,
                            "--data-dir",
                            directory.resolve("new").resolve(member.name()),
                            "--name",
                            member.name(),
                            "--initial-cluster",
                            plan.initialCluster(),
                            "--initial-advertise-peer-urls",
                            member.peerUrl(),
                            "--initial-cluster-token",
                            plan.token())
                    .orFail();
        }
        try (EtcdCluster restored =
                EtcdCluster.start(EtcdVersion.V3_6, plan, directory.resolve("new"), UnaryOperator.identity())) {
            for (EtcdProcess member : restored.members()) {
                assertThat(member.api().count("key/", 0)).isEqualTo(KEYS);
            }
            restored.member(0).api().put("after", "the fire");
        }
    }
}
