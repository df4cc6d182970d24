package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdKeyValue;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Backups from earlier releases stay restorable. */
@Core
class BackupsIT {
    @ParameterizedTest
    @MethodSource("dev.rekindle.released.ReleasedBackup#all")
    void restoresAllKeys(ReleasedBackup backup, @TempDir Path directory) {
        assertRestores(backup.release(), backup.options(), "keys.json", directory);
    }

    static Stream<Release> withChangeLog() {
        return Release.with("continuous");
    }

    @ParameterizedTest
    @MethodSource("withChangeLog")
    void replaysChangeLog(Release release, @TempDir Path directory) {
        assertRestores(
                release,
                List.of(
                        "--latest=" + release.file("continuous").toUri(),
                        "--at=end",
                        "--decrypt-key=" + release.file("keys/escrow.key"),
                        "--verify-key=" + release.file("keys/signing.pub")),
                "continuous-keys.json",
                directory);
    }

    private static void assertRestores(Release release, List<String> source, String keysFile, Path directory) {
        JsonNode expected = release.json(keysFile);
        try (MemberPlan plan = MemberPlan.loopback("m1")) {
            var restore = new ArrayList<>(List.of("restore"));
            restore.addAll(source);
            restore.addAll(List.of("--data-dir", directory.resolve("data").toString(), "--name", plan.name()));
            restore.addAll(List.of("--initial-cluster", plan.initialCluster()));
            restore.addAll(List.of("--initial-advertise-peer-urls", plan.peerUrl()));

            release.assertAccepted("a backup", RekindleCommand.run(restore));

            try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6)
                    .plan(plan)
                    .dataDir(directory.resolve("data"))
                    .start()) {
                assertThat(etcd.api().list(""))
                        .as("keys of an etcd that was restored from %s", source)
                        .isEqualTo(keys(expected));
                assertThat(etcd.api().revision())
                        .isEqualTo(expected.at("/header/revision").asLong());
            }
        }
    }

    /** A round trip shows which fields the current build understands. */
    @ParameterizedTest
    @MethodSource("dev.rekindle.released.ReleasedBackup#all")
    void readsEveryManifestField(ReleasedBackup backup) throws Exception {
        byte[] understood = ManifestJson.write(ManifestJson.read(backup.manifest()));

        assertThat(JsonComparison.losses(backup.json(), Release.parse(new String(understood, StandardCharsets.UTF_8))))
                .as("manifest fields that today's build does not read from backups of %s", backup)
                .isEmpty();
    }

    private static List<EtcdKeyValue> keys(JsonNode answer) {
        var keys = new ArrayList<EtcdKeyValue>();
        for (JsonNode key : answer.path("kvs")) {
            keys.add(new EtcdKeyValue(
                    Bytes.ofBase64(key.path("key").asText()),
                    key.path("create_revision").asLong(),
                    key.path("mod_revision").asLong(),
                    key.path("version").asLong(),
                    Bytes.ofBase64(key.path("value").asText()),
                    key.path("lease").asLong()));
        }
        return keys;
    }
}
