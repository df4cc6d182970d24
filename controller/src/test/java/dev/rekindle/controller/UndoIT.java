package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.api.restore.ArchiveReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.UndoReport;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Undoes restores and deletes their archives, with the real init container, real data and a real etcd. */
@ApiServer
@Slow
class UndoIT {
    private static final String KEY = "written after the backup";

    @TempDir
    private Path volume;

    private Installation installation;
    private RunningController controller;
    private RestoringStatefulSet set;
    private S3Bucket bucket;
    private String store;

    @BeforeEach
    void backUp(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        installation = Installation.of(api, namespace);
        controller = RunningController.start(installation.controller(), Installation.SYSTEM);
        set = RestoringStatefulSet.of(installation, volume);
        set.etcd().api().put("key", "value");
        this.bucket = bucket;
        store = installation.store(bucket);
        takeBackup("only");
        set.etcd().api().put(KEY, "old");
    }

    @AfterEach
    void end() {
        set.close();
        controller.close();
        installation.close();
    }

    @Core
    @Test
    void undoesCompletedRestoreAndDeletesWhatThatSetAside() throws IOException {
        EtcdRestoreStatus restored = restore("back");
        Path archive = kept("archive-", restored);
        assertThat(undo(restored).possible()).isTrue();
        assertThat(restored.members()).extracting(RestoredMember::data).containsExactly("New");
        assertThat(restored.archives())
                .containsExactly(new ArchiveReport(
                        "etcd-0",
                        "/var/lib/etcd/data/.rekindle/archive-" + restored.token(),
                        size(archive),
                        "Kept",
                        null));

        refusesWithoutArchiveAndForgetsWithdrawnRequest(archive);

        patch("back", "undo", true);
        EtcdRestoreStatus undone = await("back", "rolled back", status -> status.phase() == RestorePhase.ROLLED_BACK);
        Path aside = kept("rolled-back-", restored);
        assertThat(set.etcd().api().get(KEY)).isPresent();
        assertThat(undone.terminal()).isTrue();
        assertThat(undo(undone).requestTime()).isNotNull();
        assertThat(undone.members()).extracting(RestoredMember::data).containsExactly("Old");
        assertThat(undone.archives())
                .containsExactly(new ArchiveReport(
                        "etcd-0",
                        "/var/lib/etcd/data/.rekindle/rolled-back-" + restored.token(),
                        size(aside),
                        "Kept",
                        null));
        assertThatThrownBy(() -> patch("back", "undo", false)).hasMessageContaining("only after it was refused");

        deleteArchives("back");
        assertThat(aside).doesNotExist();
        assertThatThrownBy(() -> patch("back", "deleteArchives", false))
                .hasMessageContaining("only after it was refused");
    }

    private void refusesWithoutArchiveAndForgetsWithdrawnRequest(Path archive) throws IOException {
        EtcdProcess serving = set.etcd();
        Path moved = Files.move(archive, volume.resolve("moved"));
        patch("back", "undo", true);

        EtcdRestoreStatus refused =
                await("back", "refused", status -> undo(status).refusalTime() != null);

        assertThat(refused.phase()).isEqualTo(RestorePhase.COMPLETED);
        assertThat(undo(refused).message()).contains("touched nothing", "etcd-0", "is missing");
        assertThat(set.etcd()).isSameAs(serving);
        Files.move(moved, archive);
        patch("back", "undo", false);
        await("back", "possible again", status -> undo(status).possible());
    }

    @Test
    void refusesUndoAfterLaterRestoreOrDeletion() {
        EtcdRestoreStatus first = restore("first");
        EtcdRestoreStatus second = restore("second");

        EtcdRestoreStatus replaced =
                await("first", "replaced", status -> undo(status).message().contains("second has replaced"));
        assertThat(undo(replaced).possible()).isFalse();
        assertThat(replaced.members().getFirst().data()).isNull();

        assertThat(undo(deleteArchives("second")).possible()).isFalse();
        assertThat(kept("archive-", second)).doesNotExist();
        assertThat(kept("archive-", first)).isDirectory();

        for (String name : List.of("first", "second")) {
            patch(name, "undo", true);
            assertThat(await(name, "refused", status -> undo(status).refusalTime() != null)
                            .phase())
                    .isEqualTo(RestorePhase.COMPLETED);
        }
    }

    @Test
    void historyOutlivesItsResources() {
        restore("back");
        takeBackup("undone");
        takeBackup("undone-too");
        assertThat(records()).singleElement().asString().contains("RESTORED", "/etcd/only-");
        patch("back", "undo", true);
        await("back", "rolled back", status -> status.phase() == RestorePhase.ROLLED_BACK);
        takeBackup("after");
        installation.delete(EtcdRestore.class, "back");

        for (String where : List.of("", ", destination: {name: " + store + "}")) {
            String name = "dry-" + where.length();
            installation.restore(name, """
                    source: {latest: {cluster: etcd%s}}
                    target: {statefulSet: {name: etcd}}
                    existingData: Archive
                    dryRun: true
                    """.formatted(where));
            EtcdRestoreStatus dry = await(name, "ended", status -> status != null && status.completionTime() != null);
            assertThat(dry.object()).as(dry.message()).asString().contains("/after-");
        }

        installation
                .admin()
                .resource("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: accepted, labels: {rekindle.dev/accept: 'true'}}
                spec: {source: {statefulSet: {name: etcd}}, destination: {name: %s}}
                """.formatted(store))
                .inNamespace(installation.namespace())
                .create();
        new Workflows(installation).awaitBackup("accepted");
        List<String> published = records();
        assertThat(published).hasSize(3).anyMatch(record -> record.contains("ACCEPTED"));
        takeBackup("later");
        assertThat(records()).isEqualTo(published);
    }

    private void takeBackup(String name) {
        new Workflows(installation).backUp(name, "{statefulSet: {name: etcd}}", store);
    }

    private List<String> records() {
        ObjectPrefix history =
                BackupKeys.historyOf(new ObjectPrefix("production/" + installation.namespace() + "/etcd/"));
        var requests = bucket.server().requests();
        return requests.keys(bucket.name()).stream()
                .filter(key -> key.startsWith(history.value()))
                .map(key -> new String(requests.get(bucket.name(), key), StandardCharsets.UTF_8))
                .toList();
    }

    private EtcdRestoreStatus deleteArchives(String name) {
        EtcdProcess serving = set.etcd();
        patch(name, "deleteArchives", true);
        EtcdRestoreStatus status = await(
                name,
                "answered",
                one -> one.archiveDeletionTime() != null
                        && !one.archives().getFirst().state().equals("Deleting"));
        assertThat(status.archives())
                .as("%s", status)
                .extracting(ArchiveReport::state)
                .containsExactly("Deleted");
        assertThat(set.etcd()).isSameAs(serving);
        return status;
    }

    private EtcdRestoreStatus restore(String name) {
        installation.restore(name, """
                source: {backup: {name: only}}
                target: {statefulSet: {name: etcd}}
                existingData: Archive
                """);
        EtcdRestoreStatus status =
                new Workflows(installation).awaitRestore(name).getStatus();
        assertThat(set.etcd().api().get(KEY)).isEmpty();
        return status;
    }

    private void patch(String name, String field, boolean value) {
        installation
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(installation.namespace())
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"%s\": %s}}".formatted(field, value));
    }

    private EtcdRestoreStatus await(String name, String what, Predicate<EtcdRestoreStatus> wanted) {
        return installation
                .await(EtcdRestore.class, name, what, restore -> wanted.test(restore.getStatus()))
                .getStatus();
    }

    private static UndoReport undo(EtcdRestoreStatus status) {
        return Objects.requireNonNull(status.undo());
    }

    private Path kept(String prefix, EtcdRestoreStatus status) {
        return set.dataDir().resolve(".rekindle").resolve(prefix + status.token());
    }

    private static long size(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }
}
