package dev.rekindle.repository.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.StoredBackups;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.copy.CopySignature;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.log.LogCopy.Problem;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.manifest.ManifestVerifier.Demand;
import dev.rekindle.repository.manifest.TestKey;
import dev.rekindle.repository.mirror.DirectoryMirror;
import dev.rekindle.repository.mirror.Mirror;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MirrorTest {
    private static final CopySignature UNSIGNED = new CopySignature.Refuse();

    @TempDir
    Path directory;

    private WrittenLog source;
    private WrittenLog target;

    @BeforeEach
    void open() throws IOException {
        source = new WrittenLog(directory.resolve("source"));
        target = new WrittenLog(directory.resolve("target"));
    }

    @Test
    void copiesADoubtAndLaterItsAnswer() throws IOException {
        backup("", "cafe", 0, 90);
        ObjectKey good = backup("", "cafe", 600, 100);
        ObjectKey emptied = backup("", "cafe", 1200, 2);

        DirectoryMirror.Result result = copy();

        assertThat(result.copied().keySet()).containsExactly(good, emptied);
        assertThat(result.warnings()).singleElement().asString().contains("in doubt");
        assertThatThrownBy(() -> repository(target).resolve(Selector.LATEST, Set.of()))
                .isInstanceOf(RefusalException.class);

        var accepted = HistoryRecord.accepted(result.latest().observation().orElseThrow());
        StoredHistory.publish(source.store, ObjectPrefix.ROOT, accepted, Optional.empty());
        assertThat(copy().copied()).isEmpty();
        assertThat(repository(target)
                        .resolve(Selector.LATEST, Set.of())
                        .backup()
                        .key())
                .isEqualTo(emptied);
    }

    @Test
    void copiesEveryTimelineAfterARestore() throws IOException {
        backup("", "cafe", 0, 100);
        source.timeline(0, 100, 2);
        backup("", "cafe", 600, 90);
        source.timeline(600, 90, 2);

        copy().requireComplete();

        assertThat(target.index().window()).isEqualTo(source.index().window());
        assertThat(target.index().backups()).hasSize(2).allMatch(CatalogueEntry::logBase);
    }

    @Test
    void keepsTheEtcdsOfSubdirectoriesApart() throws IOException {
        backup("a/", "aa", 0, 100);
        copy();
        backup("b/", "bb", 600, 200);
        assertThatThrownBy(this::copy).isInstanceOf(DirectoryMirror.ForeignTargetException.class);
        backup("a/", "aa", 1200, 110);
        assertThatThrownBy(this::copy).isInstanceOf(RefusalException.class);
        assertThat(target.index().backups()).hasSize(1);
    }

    @Test
    void replacesLostSegmentsButNotPrunedOnes() throws IOException {
        backup("", "cafe", 0, 100);
        backup("", "cafe", 200, 120);
        source.timeline(0, 100, 6);
        copy();
        Files.delete(target.timeline(0, 100, 6).getFirst());
        assertThat(copy().log().orElseThrow().segments()).isOne();

        target.timeline(0, 100, 6); // backdates the files
        assertThat(Mirror.applyWindow(target.index(), WrittenLog.at(360), Duration.ofMinutes(1)))
                .isEmpty();
        assertThat(target.log.list()).hasSize(3);
        assertThat(copy().log().orElseThrow().segments()).isZero();
    }

    @Test
    void reportsAHoleUnlessTheTargetHasTheSegment() throws IOException {
        backup("", "cafe", 0, 100);
        Files.delete(source.timeline(0, 100, 3).get(1));
        assertThatThrownBy(copy()::requireComplete).hasMessageContaining("0000000003.segment are missing");

        Path last = target.timeline(0, 100, 3).getLast();
        copy().requireComplete();

        Files.writeString(last, "{");
        assertThatThrownBy(copy()::requireComplete).hasMessageContaining("is incomplete");
    }

    @Test
    void takesAnotherBaseAfterDamage() throws IOException {
        ObjectKey damaged = backup("", "cafe", 0, 100);
        Files.writeString(source.store.path(damaged), "y");
        backup("", "cafe", 10, 101);
        backup("", "cafe", 190, 119);
        backup("", "cafe", 290, 129);
        Path segment = source.timeline(0, 100, 5).get(2);
        byte[] bytes = Files.readAllBytes(segment);
        bytes[bytes.length - 1] ^= 1;
        Files.write(segment, bytes);

        assertThat(copy().failed()).containsOnlyKeys(damaged);
        assertThat(target.index().window().ranges())
                .extracting(RestoreWindow.Range::firstRevision)
                .containsExactly(101L, 119L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void signsNoForeignSegment(boolean acceptsUnsigned) throws IOException {
        TestKey key = TestKey.in(directory, "key");
        var verifier = Optional.of(ManifestVerifier.of(List.of(key.publicPem()), Demand.IF_PRESENT))
                .filter(_ -> acceptsUnsigned);
        source.timeline(0, 100, 2);
        StoredSegment own = source.log.header(source.log.list().getFirst());
        var mirror = Mirror.of(
                new ChangeLog(source.store, ObjectPrefix.ROOT, verifier, List.of()),
                target.log,
                CopySignature.of(verifier, Optional.of(key.signer())),
                file -> file.stored().equals(own),
                false);

        LogCopy.Result later = mirror.copyChanges(mirror.copyChanges(LogCopy.Result.NONE));

        assertThat(later.problems()).extracting(Problem::kind).containsExactly(Problem.Kind.UNTRUSTED);
        assertThat(target.log.list()).hasSize(1);
        assertThat(target.log.file(target.log.list().getFirst()).isSignedBy(key.signer()))
                .isTrue();
    }

    @Test
    void signsOnlyRecordsWithAValidSignature() throws IOException {
        TestKey key = TestKey.in(directory, "key");
        var signed = HistoryRecord.undone(WrittenLog.at(0), "aa");
        StoredHistory.publish(source.store, ObjectPrefix.ROOT, signed, Optional.of(key.signer()));
        StoredHistory.publish(
                source.store, ObjectPrefix.ROOT, HistoryRecord.undone(WrittenLog.at(0), "bb"), Optional.empty());
        var lenient = ManifestVerifier.of(List.of(key.publicPem()), Demand.IF_PRESENT);

        assertThat(trusted(new CopySignature.Replace(lenient, key.signer()))).containsExactly(signed);
        assertThat(trusted(new CopySignature.SignUnchecked(key.signer()))).isEmpty();
        assertThat(trusted(UNSIGNED)).hasSize(2);
    }

    private List<HistoryRecord> trusted(CopySignature signature) throws IOException {
        return Mirror.trustedHistory(source.store, ObjectPrefix.ROOT, signature).records();
    }

    private DirectoryMirror.Result copy() throws IOException {
        return new DirectoryMirror(repository(source), target.log, UNSIGNED, _ -> _ -> {}).run(Instant.MAX);
    }

    private static Repository repository(WrittenLog log) {
        return new Repository(log.store, ObjectPrefix.ROOT, Optional.empty(), List.of());
    }

    /** Stores one byte as a compressed backup, of which a copy checks only the digest. */
    private ObjectKey backup(String folder, String cluster, long second, long revision) throws IOException {
        var template = new WrittenLog(directory.resolve("template"));
        BackupKeys keys = BackupKeys.ofObject(template.backup(second, revision));
        String manifest = Files.readString(template.store.path(keys.manifest()))
                .replace(".db", ".db.gz")
                .replace("cafe", cluster)
                .replace("0".repeat(64), Sha256.hexOf(new byte[] {'x'}));
        var backups = new StoredBackups(source.store);
        backups.putObject(folder + keys.manifest(), manifest);
        return backups.putObject(folder + keys.object() + ".gz", "x").key();
    }
}
