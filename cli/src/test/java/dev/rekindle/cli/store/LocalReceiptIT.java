package dev.rekindle.cli.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up an etcd that was restored on this machine, under its old cluster ID and without a bump. */
class LocalReceiptIT {
    @TempDir
    Path directory;

    @Test
    void publishesOnlyTheReceiptOfTheEtcdThatServes() throws IOException {
        Path data = directory.resolve("restored");
        try (MemberPlan member = MemberPlan.loopback("m");
                FileStore store = FileStore.open(Files.createDirectory(directory.resolve("backups")))) {
            try (EtcdProcess old = EtcdProcess.of(EtcdVersion.V3_6).plan(member).start()) {
                old.api().put("k", "1");
                backUp(old, "--name=first");
                CommandLineRun.of(
                                "restore",
                                "--latest",
                                directory.resolve("backups").toUri(),
                                "--data-dir",
                                data,
                                "--name=m",
                                "--initial-cluster",
                                member.initialCluster(),
                                "--initial-advertise-peer-urls",
                                member.peerUrl())
                        .orFail();
                old.api().put("k", "2");

                assertThat(backUp(old, "--data-dir=" + data).err()).contains("--data-dir is ignored");
                assertThat(repository(store).catalogue().history().records()).isEmpty();
                assertThatThrownBy(() -> LocalReceipt.read(data)).hasMessageContaining("no etcd runs");
            }
            CommandLineRun.of(
                            "restore",
                            "--from",
                            directory
                                    .resolve("backups/"
                                            + repository(store)
                                                    .catalogue()
                                                    .entries()
                                                    .getLast()
                                                    .key())
                                    .toUri(),
                            "--data-dir",
                            data,
                            "--existing-data=archive",
                            "--restore-id=second",
                            "--name=m",
                            "--initial-cluster",
                            member.initialCluster(),
                            "--initial-advertise-peer-urls",
                            member.peerUrl())
                    .orFail();
            try (EtcdProcess restored =
                    EtcdProcess.of(EtcdVersion.V3_6).plan(member).dataDir(data).start()) {
                backUp(restored, "--name=restored");
                backUp(restored, "--name=again");

                assertThat(repository(store).catalogue().history().byKey().values())
                        .containsExactly(LocalReceipt.read(data).orElseThrow());
                assertThat(repository(store)
                                .resolve(Selector.LATEST, Set.of())
                                .backup()
                                .key()
                                .name())
                        .startsWith("again-");
            }
        }
    }

    private CommandLineRun backUp(EtcdProcess etcd, String flag) {
        return CommandLineRun.of(
                        "backup",
                        "--endpoints",
                        etcd.clientUrl(),
                        "--to",
                        directory.resolve("backups").toUri(),
                        flag)
                .orFail();
    }

    private static Repository repository(FileStore store) {
        return new Repository(store, ObjectPrefix.ROOT, Optional.empty(), List.of());
    }
}
