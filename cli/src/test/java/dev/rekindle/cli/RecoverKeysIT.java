package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.recovery.Difference.State;
import dev.rekindle.recovery.PartialRecovery;
import dev.rekindle.recovery.PartialRecovery.Mode;
import dev.rekindle.recovery.RecoveryReport;
import dev.rekindle.recovery.keys.KeyRange;
import dev.rekindle.recovery.keys.KeyTarget;
import dev.rekindle.recovery.keys.LiveEtcd;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdKeyValue;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.TxnOperation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** What {@code rekindle recover} writes, keeps and refuses, on an etcd with low limits. */
@ParameterizedClass
@EnumSource(EtcdVersion.class)
@SuppressWarnings("NullAway.Init") // JUnit sets the static fields before each version.
@Core
class RecoverKeysIT {
    private static final Duration HOUR = Duration.ofHours(1);

    private static EtcdProcess etcd;
    private static EtcdApi api;
    private final EtcdVersion version;
    private final Path backup;

    RecoverKeysIT(EtcdVersion version, @TempDir Path directory) {
        this.version = version;
        this.backup = directory.resolve("backup.db");
    }

    @BeforeParameterizedClassInvocation
    static void start(EtcdVersion version) {
        etcd = EtcdProcess.of(version)
                .flags("--max-txn-ops=5", "--max-request-bytes=20000", "--bcrypt-cost=4")
                .start();
        api = etcd.api();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        etcd.close();
    }

    @BeforeEach
    void clear() {
        api.deletePrefix("/");
    }

    @Test
    void goesOnlyAsFarAsAsked() {
        save("/t/gone", "/t/changed", "/t/same", "/t2/gone");
        api.delete("/t/gone");
        api.delete("/t2/gone");
        api.put("/t/changed", "secret-now");
        long revision = api.put("/t/new", "secret-now");

        assertThat(recover("--prefix", "/t", "--details").orFail().out())
                .containsPattern("/t/ +1 +1 +1 +1\n/t2/ +1 +- +- +-")
                .doesNotContain("secret");
        assertThat(recover("--prefix", "/t/", "--exact", "--apply").exit()).isEqualTo(30);
        assertThat(recover("--prefix", "/t/", "--exact", "--apply", "--confirm-deletions", 0)
                        .exit())
                .isEqualTo(30);
        for (String bad : List.of("/t/new", "", "\\q")) {
            assertThat(recover("--prefix", "/t2/", "--prefix", bad, "--exact", "--apply", "--confirm-deletions", 9)
                            .exit())
                    .isEqualTo(40);
        }
        assertThat(api.revision()).isEqualTo(revision);

        assertThat(recover("--prefix", "/t/", "--prefix", "/t/g", "/t/gone", "--apply")
                        .orFail()
                        .out())
                .isEqualTo("\n1 created.\n");
        String next = recover("--prefix", "/t/", "--replace")
                .orFail()
                .out()
                .lines()
                .toList()
                .getLast();
        assertThat(CommandLineRun.of(Stream.of(next.strip().split(" ")).skip(1).toArray())
                        .orFail()
                        .out())
                .isEqualTo("\n1 replaced.\n");
        answering("1\n", "--prefix", "/t/", "--exact", "--apply").orFail();
        assertThat(api.list("/"))
                .extracting(kv -> kv.key().text() + "=" + kv.value().text())
                .containsExactly("/t/changed=secret", "/t/gone=secret", "/t/same=secret");
    }

    @Test
    void fitsAnotherClustersKeysIntoLowerLimits() {
        Bytes binary = Bytes.of(new byte[] {'/', 0, (byte) 0xff});
        try (EtcdProcess other = EtcdProcess.of(version).start()) {
            other.api()
                    .txn(IntStream.range(0, 20)
                            .mapToObj(i -> TxnOperation.put("/k" + i, "v".repeat(9000)))
                            .toList());
            other.api().put("/large", "v".repeat(30_000));
            other.api().put("/larger", "v".repeat(900_000));
            other.api().put(binary, binary);
            other.etcdctl().snapshotSave(backup);
        }
        assertThat(recover("/\\x00\\xff", "--apply", "-o", "json")
                        .orFail()
                        .json()
                        .at("/items/0/name")
                        .asText())
                .isEqualTo("/\\x00\\xff");
        CommandLineRun run = recover("--prefix", "/", "--apply");

        assertThat(run.exit()).as("%s", run).isEqualTo(30);
        assertThat(run.out()).contains("20 created, 2 failed.", "/large, /larger", "--max-request-bytes");
        assertThat(run.err()).contains("another cluster");
        assertThat(api.get(binary, 0).orElseThrow().value()).isEqualTo(binary);
    }

    @Test
    void keepsWhatChangesMeanwhileAndOutlastsACompaction() throws Exception {
        save("/a", "/b", "/c", "/d");
        api.delete("/a");
        Stream.of("/b", "/c", "/d", "/e").forEach(key -> api.put(key, "changed"));
        try (var file = SnapshotFile.open(backup);
                var live = new LiveEtcd(
                        List.of(Endpoint.parse(etcd.clientUrl(), Endpoint.Scheme.HTTP)),
                        ConnectionOptions.DEFAULTS,
                        List.of(new KeyRange(ByteString.copyFromUtf8("/"), true)))) {
            // Keys are named between the pages.
            Function<byte[], String> compacting = key -> {
                api.compact(api.put("elsewhere", ""));
                return Bytes.of(key).text();
            };
            var run = PartialRecovery.compare(new KeyTarget(file, live, Mode.EXACT, compacting, ""), Mode.EXACT);
            assertThat(run.count(State.CHANGED)).isEqualTo(3);
            Stream.of("/a", "/c", "/e").forEach(key -> api.put(key, "late"));
            run.apply();

            assertThat(new RecoveryReport(run, true).results()).contains("  /a, /c, /e", "2 replaced, 3 failed.");
            assertThat(api.list("/"))
                    .extracting(kv -> kv.value().text())
                    .containsExactly("late", "secret", "late", "secret", "late");
        }
    }

    @Test
    void grantsLeasesAgainAndLeavesLivingOnesAlone() {
        long ended = leased("old", "/a", "/b", "/lock");
        long living = leased("old", "/c");
        long reused = leased("old", "/d");
        save();
        api.leases().revoke(ended);
        api.delete("/c");
        api.leases().revoke(reused);
        api.leases().grant(HOUR.multipliedBy(2), reused);
        long holder = leased("new", "/lock");

        assertThat(recover("/a", "--apply").orFail().err()).contains("3600 s; nobody renews it");
        assertThat(recover("--prefix", "/", "--replace", "--apply").err()).contains("2 of 4 did not come back");
        assertThat(api.list("/")).extracting(EtcdKeyValue::lease).containsExactly(ended, ended, living, holder);
        assertThat(api.leases().grantedTtl(ended)).isEqualTo(HOUR);
    }

    @Test
    void refusesKubernetesObjectsOnEitherSide() {
        api.put(Bytes.of("/protobuf"), KnownSnapshots.SECRET);
        api.put("/json", KnownSnapshots.WIDGET);
        api.put(
                "/sorted",
                "{\"a\":1,\"apiVersion\":\"x/v1\",\"kind\":\"X\",\"metadata\":{\"creationTimestamp\":\"t\",\"uid\":\"u\"}}");
        api.put("/encrypted", "k8s:enc:aescbc:v1:key1:x");
        save("/changed");
        api.deletePrefix("/");
        api.put("/changed", "k8s:enc:kms:v2:vault:x");
        long revision = api.put(Bytes.of("/newer"), KnownSnapshots.SECRET);

        assertThat(recover("--prefix", "/", "--exact", "--apply").err())
                .contains("kubectl rekindle recover -n NAMESPACE --from", "6 of 6 did not come back");
        assertThat(api.revision()).isEqualTo(revision);
    }

    @Test
    void stopsWithoutSpaceAndContinues() {
        save("/a");
        api.delete("/a");
        api.maintenance().raiseNoSpace(api.maintenance().status().memberId());
        CommandLineRun run = recover("/a", "--apply");
        api.maintenance().alarms().forEach(api.maintenance()::disarm);

        assertThat(run.exit()).isEqualTo(10);
        assertThat(run.out() + run.err()).contains("1 failed.", "NOSPACE");
        assertThat(recover("/a", "--apply").orFail().out()).contains("1 created.");
    }

    @Test
    void needsOnlyOneEndpointAndRightsOnThePrefix() {
        long lease = leased("v", "/mine/a");
        leased("v", "/mine/shared", "/theirs/shared");
        save("/mine/b");
        api.leases().revoke(lease);
        api.deletePrefix("/mine/");
        api.auth().addUser("tenant", "hunter2");
        api.auth().addRole("tenant");
        api.auth().grantPrefix("tenant", "/mine/");
        api.auth().grantRole("tenant", "tenant");
        api.auth().enable("root");
        try (var down = LoopbackPort.reserve()) {
            String user = "--user=tenant:hunter2";
            assertThat(recover(user, "--prefix", "/").err()).contains("may read and write");
            assertThat(recover(user, "--prefix", "/mine/").orFail().out())
                    .contains("--user tenant ")
                    .doesNotContain("hunter2");
            CommandLineRun run =
                    recover(user, "--endpoints", "127.0.0.1:" + down.number(), "--prefix", "/mine/", "--apply");
            // Only some releases of etcd check the other keys of a lease in a transaction.
            assertThat(run.out()).as("%s", run).containsAnyOf("3 created.", "grant that right\n\n2 created, 1 failed.");
        } finally {
            api.auth().disable();
        }
    }

    private static long leased(String value, String... keys) {
        long lease = api.leases().grant(HOUR);
        Stream.of(keys).forEach(key -> api.put(new TxnOperation.Put(Bytes.of(key), Bytes.of(value), lease)));
        return lease;
    }

    private void save(String... keys) {
        Stream.of(keys).forEach(key -> api.put(key, "secret"));
        etcd.etcdctl().snapshotSave(backup);
    }

    private CommandLineRun recover(Object... arguments) {
        return answering("", arguments);
    }

    private CommandLineRun answering(String in, Object... arguments) {
        var words = new ArrayList<Object>(List.of("recover", "--file", backup, "--endpoints", etcd.clientUrl()));
        words.addAll(1, List.of(arguments));
        return CommandLineRun.with(Map.of(), in, Optional.empty(), words.toArray());
    }
}
