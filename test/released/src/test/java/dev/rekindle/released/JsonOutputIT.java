package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The output of {@code -o json} stays compatible, because users' programs read it. */
@Core
class JsonOutputIT {
    /**
     * The command for each recorded output, as {@code make} ran it. Words in capitals are placeholders for locations.
     */
    private static final Map<String, String> COMMANDS = Map.ofEntries(
            Map.entry("backup", "backup --endpoints ETCD --to file://WORK/ --name plain"),
            Map.entry("list", "list STORE"),
            Map.entry("verify", "verify --deep --decrypt-key KEYS/operator.key STORE"),
            Map.entry("status", "snapshot status SNAPSHOT"),
            Map.entry("hashkv", "snapshot hashkv SNAPSHOT"),
            Map.entry("snapshot-verify", "snapshot verify SNAPSHOT"),
            Map.entry("ls", "snapshot ls SNAPSHOT"),
            Map.entry("get", "snapshot get SNAPSHOT key1"),
            Map.entry("history", "snapshot history SNAPSHOT key7"),
            // The maximum allowed age, because the backups are older than the default by now.
            Map.entry(
                    "prune", "prune STORE --keep-last 1 --min-age 87600h --dry-run --candidates WORK/candidates.json"),
            Map.entry(
                    "restore",
                    "restore --from file://SNAPSHOT --data-dir WORK/data --name m --initial-cluster m=http://127.0.0.1:2380"
                            + " --initial-advertise-peer-urls http://127.0.0.1:2380 --restore-id first"));

    /** Locations, users, times and messages. */
    private static final Set<String> VARIABLE = Set.of(
            "store", "dataDir", "owner", "plannedAt", "timingsMillis", "explanation", "detail", "what", "why", "notes");

    /** A new backup comes from another etcd, so its IDs, hashes and sizes differ too. */
    private static final Set<String> VARIABLE_OF_A_NEW_BACKUP = Set.of(
            "object",
            "key",
            "version",
            "size",
            "sha256",
            "revision",
            "clusterId",
            "memberId",
            "memberName",
            "endpoint",
            "etcdVersion",
            "id",
            "name",
            "durationMillis");

    @TempDir
    private Path work;

    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void keepsEveryReleasedField(Release release) throws Exception {
        ReleasedStore store = ReleasedStore.copy(release, work.resolve("store"));
        var losses = new ArrayList<String>();
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            etcd.api().put("key", "value");
            for (Path answer : release.filesOf("answers")) {
                String name = answer.getFileName().toString().replace(".json", "");
                String command = COMMANDS.get(name);
                assertThat(command).as("the command that answers %s", answer).isNotNull();
                CommandResult today = RekindleCommand.run(List.of((command + " -o json")
                        .replace("ETCD", etcd.clientUrl())
                        .replace("STORE", store.url())
                        .replace("SNAPSHOT", store.plainSnapshot().toString())
                        .replace("KEYS", release.file("keys").toString())
                        .replace("WORK", work.toString())
                        .split(" ")));
                JsonNode released = release.json("answers/" + answer.getFileName());
                Set<String> variable = name.equals("backup") ? VARIABLE_OF_A_NEW_BACKUP : VARIABLE;
                JsonComparison.losses(
                                released,
                                release.assertAccepted("a script", today).json(),
                                variable)
                        .forEach(loss -> losses.add("rekindle " + command + " -o json: " + loss));
            }
        }

        assertThat(losses)
                .as("answers that programs written for release %s do not understand any more", release)
                .isEmpty();
    }
}
