package dev.rekindle.salvage.wal;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.wal.WalRecordType;
import dev.rekindle.salvage.apply.Applier;
import dev.rekindle.salvage.apply.Proposal;
import dev.rekindle.salvage.base.Base;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Fuzzes the reader of the WAL and the applier, which must take any input. A normal test run replays the seeds in {@code
 * src/test/resources}; with {@code JAZZER_FUZZ=1} in the environment Jazzer generates new ones.
 */
@Slow
class WalFuzzIT {
    private static final List<WalRecordType> TYPES = List.of(WalRecordType.values());

    /** The input is tried as a segment, and as records with right checksums, which a fuzzer would never guess. */
    @FuzzTest(maxDuration = "60s")
    void readsAnySegment(byte[] bytes) throws IOException {
        var framed = new WalBytes(1);
        long index = 0;
        for (int at = 0; at + 2 <= bytes.length; at += 2 + Byte.toUnsignedInt(bytes[at + 1])) {
            byte[] data = Arrays.copyOfRange(
                    bytes, at + 2, Math.min(bytes.length, at + 2 + Byte.toUnsignedInt(bytes[at + 1])));
            if (bytes[at] < 0) {
                framed.record(TYPES.get(Math.floorMod(bytes[at], TYPES.size())), data);
            } else {
                framed.entry(++index, 2, data);
            }
        }
        apply(bytes);
        apply(framed.bytes());
    }

    private static void apply(byte[] segment) throws IOException {
        Path directory = Files.createTempDirectory("wal-fuzz");
        try (Wal wal = WalBytes.read(directory, segment);
                Base empty = Base.empty()) {
            var log = new RaftLog(List.of(wal));
            var applier = new Applier(empty.file(), 0, log, log.reach(0));
            for (long index = 1; index <= log.reach(0); index++) {
                long before = applier.revision();
                Applier.Result result = applier.apply(index, Proposal.of(log.entry(index)));
                assertThat(applier.revision())
                        .isEqualTo(before + (result.changes().isPresent() ? 1 : 0));
            }
            assertThat(applier.buckets(log.reach(0), 2)).containsKey("lease");
        } catch (RaftLog.ForkException | InvalidProtocolBufferException _) {
            // Both are reported to the user.
        } finally {
            new PosixDisk().deleteTree(directory);
        }
    }
}
