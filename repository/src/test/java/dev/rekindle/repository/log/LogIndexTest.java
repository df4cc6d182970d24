package dev.rekindle.repository.log;

import static dev.rekindle.repository.log.WrittenLog.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.ForwardingStore;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.catalogue.SuspectMark;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.repository.retention.Candidates;
import dev.rekindle.repository.retention.Decision;
import dev.rekindle.repository.retention.DeletionConfirmation;
import dev.rekindle.repository.retention.RetentionPlan;
import dev.rekindle.repository.retention.RetentionPolicy;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogIndexTest {

    @TempDir
    Path directory;

    private WrittenLog written;

    @BeforeEach
    void open() throws IOException {
        written = new WrittenLog(directory.resolve("log"));
    }

    @ParameterizedTest
    @EnumSource
    void neverBuildsOnSalvagedSnapshot(Salvaged.Label label) throws IOException {
        written.timeline(0, 100, 10);
        ObjectKey first = written.backup(0, 100);
        Path manifest =
                written.store.path(BackupKeys.ofObject(written.backup(300, 130)).manifest());
        Files.write(
                manifest,
                ManifestJson.write(ManifestJson.read(manifest).withSalvage(new Salvaged(label, 130, true, List.of()))));

        assertThat(written.resolve(400).backup().key()).isEqualTo(first);
    }

    @Test
    void resolvesEachTimeToTheLastMarkAndTheNewestBase() throws IOException {
        written.timeline(0, 100, 10);
        ObjectKey first = written.backup(0, 100);
        ObjectKey second = written.backup(300, 130);
        Repository repository = written.repository();

        for (int time = 0; time <= 600; time++) {
            Chosen plan = repository.resolve(new Selector.At(new RestorePoint.AtTime(at(time))), Set.of());
            assertThat(plan.revision()).isEqualTo(100 + time / 10);
            assertThat(plan.backup().key()).isEqualTo(time < 300 ? first : second);
            assertThat(plan.highestRevision()).isEqualTo(160);
        }
        assertThat(written.index().window().gaps()).isEmpty();
    }

    @Test
    void passesOverSuspectBaseAndSaysSo() throws IOException {
        written.timeline(0, 100, 10);
        ObjectKey first = written.backup(0, 100);
        ObjectKey second = written.backup(300, 130);
        new SuspectMark(second, "a", "b").write(written.store);

        assertThat(written.resolve(400).backup().key()).isEqualTo(first);
        assertThat(written.resolve(400).warnings())
                .containsExactly("passed over " + second + ", which is suspect: " + SuspectMark.REASON);
        assertThat(written.resolve(200).warnings()).isEmpty();
    }

    @Test
    void pinsNoBaseFromBeforeALossThatRepeatsTheFirstRevision() throws IOException {
        written.backup(-30, 100);
        written.backup(-20, 500);
        ObjectKey afterLoss = written.backup(-10, 100);
        written.timeline(0, 100, 1);

        assertThat(LogRetention.plan(written.index(), at(60), Duration.ofDays(1))
                        .bases())
                .containsExactly(afterLoss);
    }

    @Test
    void namesBothBoundsOfAPause() throws IOException {
        written.timeline(0, 100, 1);
        written.backup(0, 100);

        assertThat(written.resolve(11).warnings()).isEmpty();
        assertThat(written.resolve(17).warnings())
                .singleElement()
                .asString()
                .contains(at(10) + " (revision 101)", at(20) + " (revision 102)");
    }

    @Test
    void refusesATimeInAGapOrOutsideWithTheNearestTimes() throws IOException {
        written.timeline(0, 100, 2);
        written.backup(0, 100);
        written.timeline(200, 500, 2);
        written.backup(210, 501);

        assertThatThrownBy(() -> written.resolve(150))
                .hasMessageContainingAll("in a gap: etcd was restored", at(120) + " or " + at(210));
        assertThatThrownBy(() -> written.resolve(-1)).hasMessageContainingAll("before the first", at(0).toString());
        assertThatThrownBy(() -> written.resolve(321)).hasMessageContainingAll("after the last", at(320).toString());
    }

    @Test
    void keepsTimelinesWithTheSameRevisionsApart() throws IOException {
        written.timeline(0, 100, 2);
        ObjectKey old = written.backup(0, 100);
        written.timeline(125, 103, 2);
        ObjectKey restored = written.backup(126, 103);

        assertThat(written.resolve(100).backup().key()).isEqualTo(old);
        assertThat(written.resolve(200).backup().key()).isEqualTo(restored);
        assertThatThrownBy(() -> written.resolve(new RestorePoint.AtRevision(110, Optional.empty())))
                .hasMessageContaining("several timelines");
        assertThat(written.resolve(new RestorePoint.AtRevision(110, Optional.of("20260101T000000Z")))
                        .backup()
                        .key())
                .isEqualTo(old);
        assertThat(written.resolve(new RestorePoint.AtEnd()).warnings())
                .singleElement()
                .asString()
                .contains("is at revision 103", "is at 112");
    }

    @Test
    void showsAPrunedBaseAsAGap() throws IOException {
        written.timeline(0, 100, 10);
        written.backup(300, 130);

        assertThat(written.index().window().gaps())
                .containsExactly(new RestoreWindow.Gap(at(0), at(300), "no full backup precedes these changes"));
    }

    @Test
    void losesOnlyWhatDependsOnAMissingOrTruncatedSegment() throws IOException {
        List<Path> files = written.timeline(0, 100, 10);
        written.backup(0, 100);
        written.backup(300, 130);
        Files.delete(files.get(2));
        Files.writeString(files.getLast(), "{");

        assertThat(written.resolve(120).revision()).isEqualTo(112);
        assertThat(written.resolve(540).revision()).isEqualTo(154);
        assertThatThrownBy(() -> written.resolve(200)).hasMessageContaining("are missing");
        assertThatThrownBy(() -> written.resolve(new RestorePoint.AtEnd()))
                .hasMessageContainingAll("unreadable", at(540).toString());
        assertThat(LogCheck.of(written.log).problems()).hasSize(2);
    }

    @Test
    void takesANewerBackupForTheEndAndSaysSo() throws IOException {
        written.timeline(0, 100, 1);
        written.backup(0, 100);
        ObjectKey newer = written.backup(3600, 900);

        Chosen end = written.resolve(new RestorePoint.AtEnd());

        assertThat(end.backup().key()).isEqualTo(newer);
        assertThat(end.replay()).isEmpty();
        assertThat(end.warnings()).singleElement().asString().contains(newer.name());
    }

    @Test
    void releasesOldBasesAlthoughSegmentsAreLocked() throws IOException {
        written.timeline(0, 100, 10);
        ObjectKey old = written.backup(0, 100);
        ObjectKey base = written.backup(190, 119);
        LogRetention.plan(written.index(), at(600), Duration.ofDays(1)).apply(written.log);
        var locked = new ForwardingStore(written.store) {
            @Override
            public void delete(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
                if (key.name().endsWith("2.segment")) {
                    throw new ObjectStoreException(ObjectStoreException.Kind.DENIED, "locked");
                }
                super.delete(key, version);
            }
        };
        LogRetention plan = LogRetention.plan(written.index(), at(600), Duration.ofMinutes(5));

        assertThatThrownBy(() -> plan.apply(new ChangeLog(locked, ObjectPrefix.ROOT)))
                .hasMessage("locked");

        assertThat(written.log.list()).hasSize(9);
        assertThat(written.store.head(BackupKeys.pinOf(old))).isEmpty();
        assertThat(written.store.head(BackupKeys.pinOf(base))).isPresent();
    }

    @Test
    void keepsTheWindowAndTheBackupBeforeIt() throws IOException {
        written.timeline(0, 100, 10);
        written.backup(0, 100);
        ObjectKey base = written.backup(190, 119);
        ObjectKey newest = written.backup(500, 150);
        LogRetention.plan(written.index(), at(600), Duration.ofDays(1)).apply(written.log);

        // The clock has jumped a year ahead.
        LogRetention.plan(written.index(), at(31_536_000), Duration.ofMinutes(5))
                .apply(written.log);

        assertThat(written.log.list()).hasSize(7);
        assertThat(written.resolve(190).backup().key()).isEqualTo(base);
        assertThat(written.index().window().gaps()).isEmpty();
        var policy = RetentionPolicy.EVERYTHING
                .with(RetentionPolicy.Keep.last(1))
                .with(new RetentionPolicy.Guards(1, Duration.ZERO, Duration.ofMinutes(5), 10));
        var entries = new CatalogueReader(written.store, Optional.empty())
                .read(ObjectPrefix.ROOT)
                .entries();
        assertThat(RetentionPlan.of(
                                policy,
                                entries,
                                at(600),
                                Optional.empty(),
                                new DeletionConfirmation.TwoPasses(Candidates.NONE),
                                List.of())
                        .decisions())
                .filteredOn(each -> each.decision() instanceof Decision.Keep)
                .extracting(each -> each.entry().key())
                .containsExactly(newest, base);
    }

    @Test
    void leavesTheSegmentsAndPinsOfAnEarlierOwner() throws IOException {
        written.timeline(0, 100, 3);
        ObjectKey inherited = written.backup(0, 100);
        LogRetention.plan(written.index(), at(180), Duration.ofDays(1)).apply(written.log);
        Files.setLastModifiedTime(written.store.path(BackupKeys.pinOf(inherited)), FileTime.from(at(180)));
        List<Path> own = written.timeline(1000, 500, 10);
        written.backup(1000, 500);
        written.backup(1190, 519);

        LogRetention.plan(written.index(), at(1600), Duration.ofMinutes(5), at(900))
                .apply(written.log);

        assertThat(own.getFirst()).doesNotExist();
        assertThat(written.log.list()).hasSize(3 + 7);
        assertThat(written.store.head(BackupKeys.pinOf(inherited))).isPresent();
    }

    @Test
    void showsASegmentThatWasChangedLaterAsAGap() throws IOException {
        Path middle = written.timeline(0, 100, 10).get(4);
        written.backup(0, 100);
        Files.write(middle, Arrays.copyOf(Files.readAllBytes(middle), (int) Files.size(middle) - 1));

        assertThat(written.index().window().last().orElseThrow().to()).isEqualTo(at(240));
    }

    @Test
    void deletesAnEndedLogOnlyAfterANewerBackup() throws IOException {
        written.timeline(0, 100, 3);
        written.backup(0, 100);
        assertThat(LogRetention.plan(written.index(), at(9000), Duration.ofMinutes(1))
                        .expired())
                .isEmpty();

        written.backup(8000, 900);
        LogRetention later = LogRetention.plan(written.index(), at(9000), Duration.ofMinutes(1));
        assertThat(later.preview(written.log).segments()).isEqualTo(3);
        assertThat(later.bases()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void listsBackupsWithoutTheLog(boolean storeSkips) throws IOException {
        written.timeline(0, 100, 40);
        ObjectKey backup = written.backup(0, 100);
        var pages = new AtomicInteger();
        var counting = new ForwardingStore(written.store) {
            @Override
            public ObjectPage list(ObjectPrefix prefix, PageToken token) throws ObjectStoreException {
                pages.incrementAndGet();
                return storeSkips || token.skipsTo().isEmpty() ? super.list(prefix, token) : super.list(prefix);
            }
        };

        Catalogue catalogue = new CatalogueReader(counting, Optional.empty()).read(ObjectPrefix.ROOT);

        assertThat(catalogue.entries()).extracting(CatalogueEntry::key).containsExactly(backup);
        assertThat(catalogue.logs()).containsExactly(ObjectPrefix.ROOT);
        assertThat(pages).hasValue(storeSkips ? 1 : 6);
    }
}
