package dev.rekindle.salvage.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.localize.wal.WalMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalTest {
    @TempDir
    Path directory;

    private final List<Wal> opened = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (Wal wal : opened) {
            wal.close();
        }
    }

    private Wal read(byte[]... segments) throws IOException {
        opened.add(WalBytes.read(directory, segments));
        return opened.getLast();
    }

    private static List<Long> indexes(Wal... wals) throws IOException {
        return new RaftLog(List.of(wals)).indexesAfter(0).boxed().toList();
    }

    private static byte[] zeroed(byte[] bytes, int from, int to) {
        Arrays.fill(bytes, from, to, (byte) 0);
        return bytes;
    }

    @Test
    void readsSeveralFilesAndIgnoresPreallocatedZeros() throws IOException {
        var log = new WalBytes(1).entries(1, 3, 2);
        byte[] first = log.cut();

        Wal wal = read(first, Arrays.copyOf(log.entries(4, 5, 2).bytes(), 300_000));

        assertThat(indexes(wal)).containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(wal.damages()).isEmpty();
        assertThat(wal.isTorn()).isFalse();
        assertThat(wal.commit()).isEqualTo(4);
        assertThat(wal.metadata()).contains(new WalMetadata(1, 7));
    }

    @Test
    void noticesAMissingFileAndTheLostEndOfOne() throws IOException {
        var log = new WalBytes(1).entries(1, 3, 2);
        byte[] first = log.cut();
        int third = log.offsetOf(3);
        byte[] second = log.entries(4, 5, 2).cut();
        byte[] last = log.entries(6, 7, 2).bytes();

        assertThat(indexes(read(first, last))).containsExactly(1L, 2L, 3L, 6L, 7L);
        assertThat(opened.getLast().damages()).hasSize(1);
        assertThat(indexes(read(Arrays.copyOf(first, third), second, last))).containsExactly(1L, 2L, 4L, 5L, 6L, 7L);
        assertThat(opened.getLast().damages()).hasSize(1);
    }

    @Test
    void neverReturnsAChangedEntryWhicheverBitFlips() throws IOException {
        var log = new WalBytes(1);
        for (int index = 1; index <= 4; index++) {
            log.entry(index, 2, new byte[] {(byte) index, 5}).state(2, index - 1);
        }
        byte[] whole = log.bytes();

        for (int bit = 0; bit < whole.length * 8; bit += 3) {
            byte[] bytes = whole.clone();
            bytes[bit / 8] = (byte) (bytes[bit / 8] ^ (1 << (bit % 8)));
            try (Wal wal = WalBytes.read(directory, Arrays.copyOf(bytes, 4096))) {
                var found = new RaftLog(List.of(wal));
                for (long index : indexes(wal)) {
                    assertThat(found.entry(index).data().toByteArray()).containsExactly((byte) index, (byte) 5);
                }
                if (found.reach(0) < 4) {
                    assertThat(wal.damages()).as("bit " + bit).isNotEmpty();
                }
            }
        }
    }

    @Test
    void tellsATornRecordFromADamagedOne() throws IOException {
        var log = new WalBytes(1).entries(1, 2, 2).entry(3, 2, "x".repeat(2000).getBytes(StandardCharsets.US_ASCII));
        byte[] flipped = log.bytes();
        flipped[log.offsetOf(3) + 100]++;

        Wal zeros = read(zeroed(log.bytes(), log.offsetOf(3) + 100, flipped.length));
        Wal cut = read(Arrays.copyOf(log.bytes(), log.offsetOf(3) + 100));
        Wal damaged = read(flipped);

        assertThat(List.of(zeros, cut)).allMatch(wal -> wal.isTorn() && !wal.isEndDamaged() && wal.last() == 2);
        assertThat(damaged.isTorn()).isFalse();
        assertThat(damaged.isEndDamaged()).isTrue();
    }

    @Test
    void readsOnAfterZerosButDoesNotCrossThem() throws IOException {
        var log = new WalBytes(1).entries(1, 9, 2);

        Wal wal = read(zeroed(log.bytes(), log.offsetOf(4), log.offsetOf(5) + 40));

        assertThat(indexes(wal)).containsExactly(1L, 2L, 3L, 6L, 7L, 8L, 9L);
        assertThat(new RaftLog(List.of(wal)).reach(0)).isEqualTo(3);
        assertThat(wal.damages()).singleElement().returns(3L, Wal.Damage::afterIndex);
        assertThat(wal.isEndDamaged()).isFalse();
    }

    @Test
    void takesNoRecordWithinAValueForTheNextEntry() throws IOException {
        byte[] inner = new WalBytes(1).entries(4, 4, 2).bytes();
        for (int shift = 0; shift < 8; shift++) {
            byte[] value = ByteBuffer.allocate(shift + inner.length)
                    .position(shift)
                    .put(inner)
                    .array();
            var log = new WalBytes(1)
                    .entries(1, 3, 2)
                    .entry(4, 2, value)
                    .state(2, 3)
                    .entries(5, 6, 2);

            Wal wal = read(zeroed(log.bytes(), log.offsetOf(4), log.offsetOf(4) + 16));

            assertThat(indexes(wal)).containsExactly(1L, 2L, 3L, 5L, 6L);
        }
    }

    @Test
    void fillsHolesFromAnotherMember() throws IOException {
        var one = new WalBytes(1).entries(1, 4, 2).entries(5, 9, 3);
        var two = new WalBytes(2).entries(1, 4, 2).entries(5, 8, 3);

        var log = new RaftLog(List.of(
                read(zeroed(one.bytes(), one.offsetOf(3), one.offsetOf(4))),
                read(zeroed(two.bytes(), two.offsetOf(6), two.offsetOf(7)))));

        assertThat(log.reach(0)).isEqualTo(9);
        assertThat(log.committed()).isEqualTo(8);
    }

    @Test
    void dropsTheTailOfADeposedLeader() throws IOException {
        Wal deposed = read(new WalBytes(1).entries(1, 9, 2, 3).bytes());
        Wal elected = read(new WalBytes(2).entries(1, 5, 2, 3).entries(5, 6, 3).bytes());

        var log = new RaftLog(List.of(deposed, elected));

        assertThat(log.last()).isEqualTo(6);
        assertThat(log.entry(5).term()).isEqualTo(3);
        assertThat(log.wasReplaced(5)).isTrue();
    }

    @Test
    void dropsEntriesThatMayHaveBeenReplacedWithinAHole() throws IOException {
        var log = new WalBytes(1).entries(1, 6, 2, 3).entries(5, 9, 3);

        Wal wal = read(zeroed(log.bytes(), log.offsetOf(5), log.offsetOf(7) + 40));

        assertThat(indexes(wal)).containsExactly(1L, 2L, 3L, 8L, 9L);
    }

    @Test
    void leavesAGapWhereAFollowerReceivedASnapshot() throws IOException {
        Wal wal = read(new WalBytes(1)
                .entries(1, 6, 2, 3)
                .snapshot(6, 3)
                .entries(7, 8, 3)
                .bytes());

        assertThat(indexes(wal)).containsExactly(1L, 2L, 3L, 7L, 8L);
        assertThat(wal.damages()).isEmpty();
        assertThat(wal.continuesFrom(6)).isTrue();
        assertThat(wal.continuesFrom(0)).isFalse();
    }

    @Test
    void refusesLogsThatDifferInOneTerm() throws IOException {
        Wal one = read(new WalBytes(1).entries(1, 3, 2).bytes());
        Wal two = read(
                new WalBytes(2).entries(1, 2, 2).entry(3, 2, new byte[] {1}).bytes());

        assertThatThrownBy(() -> new RaftLog(List.of(one, two))).hasMessage("the WALs differ at entry 3");
    }

    @Test
    void doesNotStartEmptyAfterARestoreEvenIfItsMarkIsLost() throws IOException {
        var restored = new WalBytes(1).entries(1, 1, 1).state(1, 1);
        int mark = restored.bytes().length;
        byte[] bytes = restored.snapshot(1, 1).state(2, 1).entries(2, 4, 2).bytes();

        assertThat(new RaftLog(List.of(read(new WalBytes(1)
                                .entries(1, 1, 1)
                                .entries(2, 4, 2)
                                .bytes())))
                        .startsEmpty())
                .isTrue();
        assertThat(new RaftLog(List.of(read(bytes))).startsEmpty()).isFalse();
        var damaged = new RaftLog(List.of(read(zeroed(bytes, mark + 18, mark + 22))));
        assertThat(damaged.reach(0)).isEqualTo(4);
        assertThat(damaged.startsEmpty()).isFalse();
    }
}
