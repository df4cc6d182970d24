package dev.rekindle.repository.log;

import static dev.rekindle.repository.log.GeneratedLog.DAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.MemoryStore;
import dev.rekindle.repository.copy.CopySignature;
import dev.rekindle.repository.mirror.Mirror;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A month of segments costs what a day does, and what was not listed is never called restorable. */
class LongLogTest {
    private static final GeneratedLog MONTH = new GeneratedLog(WrittenLog.at(0), 30 * DAY);
    private static final GeneratedLog SHORT = new GeneratedLog(WrittenLog.at(0), 9000);

    @Test
    void listsADayWholeAndAMonthWithAsManyPages() throws IOException {
        GeneratedStore day = store(new GeneratedLog(MONTH.start(), DAY), DAY / 2);
        GeneratedStore month = store(MONTH, DAY / 2);

        RestoreWindow whole = LogIndex.read(day.changeLog()).window();
        RestoreWindow window = LogIndex.read(month.changeLog()).window();

        assertThat(whole.firstChecked()).contains(MONTH.time(1));
        assertThat(window.firstChecked()).contains(MONTH.time(29 * DAY + 1));
        assertThat(window.segments()).isEqualTo(MONTH.length());
        assertThat(window.bytes()).isEqualTo(MONTH.length() * GeneratedLog.SEGMENT_BYTES);
        assertThat(month.listings.get()).isLessThan(day.listings.get() + 8);
    }

    @Test
    void listsTheChainOfAPointAndFindsItsHole() throws IOException {
        GeneratedStore store = store(MONTH, DAY / 4);
        long base = 10 * DAY + 1;
        store.isLost = sequence -> sequence == base + 2001;

        assertThat(resolve(store, base + 2000).revision()).isEqualTo(base + 2000);
        assertThat(store.listings.get()).isLessThan(12);
        assertThatThrownBy(() -> resolve(store, base + 4000)).hasMessageContaining("in a gap");
        assertThat(resolve(store, base + DAY / 4 + 9).revision()).isEqualTo(base + DAY / 4 + 9);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void findsEveryHoleOnceAllIsListed(boolean storeSkips) throws IOException {
        GeneratedStore store = store(SHORT, DAY);
        store.skips = storeSkips;
        store.isLost = sequence -> sequence < 70 || (sequence > 2500 && sequence < 4000) || sequence == 8000;

        assertThat(LogLayout.outline(store.changeLog()).listAll().spans())
                .containsExactly(span(70, 2500), span(4000, 7999), span(8001, 9000));
    }

    @Test
    void noticesLossesAtTheStartAtOnceAndOthersInTurn() throws IOException {
        GeneratedStore store = store(SHORT, DAY);
        LogLayout layout = LogLayout.outline(store.changeLog()).listAll();
        store.isLost = sequence -> sequence < 2100 || sequence == 5500;

        layout.update(Map.of());
        assertThat(layout.spans()).containsExactly(span(2100, 9000));
        for (int round = 0; round < 6; round++) {
            layout.update(Map.of());
            layout.listStalest(Optional.empty(), 1);
        }
        assertThat(layout.spans()).containsExactly(span(2100, 5499), span(5501, 9000));
    }

    @Test
    void searchesForTheEndOfALongUnreadableStart() throws IOException {
        GeneratedStore store = store(MONTH, 30 * DAY);
        store.isUnreadable = sequence -> sequence <= 400_000 || sequence == MONTH.length();

        assertThat(new LogIndex(LogLayout.outline(store.changeLog()), List.of()).runs())
                .extracting(SegmentRun::segments)
                .containsExactly(span(400_001, MONTH.length() - 1));
        assertThat(store.reads.get()).isLessThan(200);
    }

    @Test
    void stopsDeletingAtTheFirstLock() throws IOException {
        GeneratedStore store = store(MONTH, DAY);
        var index = new LogIndex(
                LogLayout.outline(store.changeLog()),
                repository(store).catalogue().entries());

        assertThat(Mirror.applyWindow(index, MONTH.time(MONTH.length()), Duration.ofDays(1)))
                .isPresent();
        assertThat(store.denials).hasValue(1);
        assertThat(store.listings.get()).isLessThan(12);
    }

    @Test
    void copiesOnlyWhatALongCopyLacks() throws IOException {
        GeneratedStore source = store(MONTH, 30 * DAY);
        GeneratedStore target = store(MONTH, 30 * DAY);
        target.isLost = sequence -> sequence == MONTH.length();

        LogCopy.Result result = Mirror.of(
                        source.changeLog(), target.changeLog(), new CopySignature.Refuse(), _ -> false, false)
                .copyChanges(LogCopy.Result.NONE);

        assertThat(result.segments()).isOne();
        assertThat(result.problems()).isEmpty();
        assertThat(source.listings.get()).isLessThan(30);
    }

    private static SegmentSpan span(long first, long last) {
        return SegmentSpan.between(MONTH.id(first), MONTH.id(last));
    }

    private static GeneratedStore store(GeneratedLog log, long backupEvery) {
        return new GeneratedStore(new MemoryStore(InstantSource.fixed(log.start())), log, backupEvery);
    }

    private static Repository repository(GeneratedStore store) {
        return new Repository(store, ObjectPrefix.ROOT, Optional.empty(), List.of());
    }

    private static Chosen resolve(GeneratedStore store, long sequence) throws IOException {
        return repository(store).resolve(new Selector.At(new RestorePoint.AtTime(MONTH.time(sequence))), Set.of());
    }
}
