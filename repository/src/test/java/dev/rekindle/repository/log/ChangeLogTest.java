package dev.rekindle.repository.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.copy.CopySignature;
import dev.rekindle.repository.encoding.Compression;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.encoding.Recipients;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.manifest.TestKey;
import dev.rekindle.repository.mirror.Mirror;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangeLogTest {

    @TempDir
    Path directory;

    private WrittenLog written;

    @BeforeEach
    void open() throws IOException {
        written = new WrittenLog(directory.resolve("log"));
    }

    @Test
    void acceptsARepeatedSegmentAndRefusesAnother() throws IOException {
        written.timeline(0, 100, 1);
        written.timeline(0, 100, 1);

        assertThatThrownBy(() -> written.timeline(0, 101, 1))
                .isInstanceOfSatisfying(
                        ObjectStoreException.class,
                        e -> assertThat(e.kind()).isEqualTo(ObjectStoreException.Kind.ALREADY_EXISTS));
    }

    @Test
    void noticesASegmentFromAnotherPlaceOrHistory() throws IOException {
        List<Path> files = written.timeline(0, 100, 3);
        var other = new WrittenLog(directory.resolve("other"));

        for (Path wrong : List.of(
                files.get(2),
                other.timeline(900, 100, 2).get(1),
                other.timeline(0, 101, 2).get(1))) {
            Files.write(files.get(1), Files.readAllBytes(wrong));
            assertThat(LogCheck.of(written.log).problems())
                    .singleElement()
                    .asString()
                    .contains("0000000002.segment cannot be trusted");
        }
    }

    @Test
    void noticesAnyChangedByteOfAChainedSegment() throws IOException {
        Path file = written.timeline(0, 100, 2).getFirst();
        byte[] good = Files.readAllBytes(file);
        var random = new Random(1);

        for (int at = 0; at < good.length; at++) {
            byte[] bad = good.clone();
            bad[at] ^= (byte) (1 << random.nextInt(8));
            Files.write(file, bad);
            assertThatThrownBy(() -> readAll(written.log), "byte %d", at)
                    .isInstanceOfAny(LogException.class, EncodingException.class);
        }
    }

    @Test
    void leavesALaterFormatAlone() throws IOException {
        Files.writeString(written.timeline(0, 100, 2).getLast(), "{\"format\":2}\n\n");
        written.backup(0, 100);

        assertThat(written.resolve(60).revision()).isEqualTo(106);
        assertThatThrownBy(() -> written.resolve(new RestorePoint.AtEnd())).hasMessageContaining("use a newer one");

        assertThatThrownBy(() -> LogRetention.plan(written.index(), Instant.now(), Duration.ZERO))
                .hasMessageContaining("use a newer one");
    }

    @Test
    void checksSizeAndSignatureOfAHeaderBeforeItParsesIt() throws IOException {
        List<Path> files = written.timeline(0, 100, 2);
        TestKey key = TestKey.in(directory, "signing");
        var signed = new ChangeLog(
                written.store,
                ObjectPrefix.ROOT,
                Optional.of(ManifestVerifier.of(List.of(key.publicPem()), ManifestVerifier.Demand.REQUIRED)),
                List.of());
        Files.writeString(files.getFirst(), "{\"format\":2}\n\n");
        // As a tree, this would not fit into the tests' heap.
        Files.writeString(files.getLast(), "{\"format\":1,\"x\":[" + "{},".repeat(20_000_000) + "{}]}\n\n");

        assertThat(LogCheck.of(signed).problems())
                .satisfiesExactly(
                        later -> assertThat(later).contains("has no signature"),
                        large -> assertThat(large).contains("0000000002.segment", "more than 16777216 bytes"));
    }

    @Test
    void readsTheMarksOfADayButNoHeaderOfTinyValues() throws IOException {
        Path file = written.timeline(0, 100, 1).getFirst();
        SegmentHeader first = written.log.header(written.log.list().getFirst()).header();
        SegmentHeader day = first.withId(first.id().next())
                .withAfterRevision(first.lastRevision())
                .withMarks(Collections.nCopies(86_400, first.marks().getLast()));
        written.log.append(SegmentFile.seal(day, List.of(), ObjectEncoding.PLAIN, Optional.empty()));
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        Files.writeString(
                file, "{\"x\":[" + "0,".repeat(2_000_000) + "0]," + text.substring(1), StandardCharsets.ISO_8859_1);

        assertThat(written.log.header(day.id()).header().marks()).hasSize(86_400);
        assertThatThrownBy(() -> written.log.header(first.id())).hasMessageContaining("its header is unreadable");
    }

    @Test
    void ignoresATimelineWithoutADate() throws IOException {
        Path file = written.timeline(0, 100, 1).getFirst();
        Path stray = Path.of(file.toString().replace("20260101T000000Z", "99999999T999999Z"));
        Files.createDirectories(stray.resolveSibling(""));
        Files.copy(file, stray);

        assertThat(written.log.list()).hasSize(1);
    }

    @Test
    void copiesEncryptedAndSigned() throws IOException {
        written.timeline(0, 100, 2);
        var copy = new WrittenLog(directory.resolve("copy"));
        PrivateKeys key = PrivateKeys.generate();
        TestKey signing = TestKey.in(directory, "signing");
        var verifier = Optional.of(ManifestVerifier.of(List.of(signing.publicPem()), ManifestVerifier.Demand.REQUIRED));
        var recipients =
                new Recipients(List.of(key.publicKey(), PrivateKeys.generate().publicKey()));
        var mirror = Mirror.ofNode(
                written.store,
                copy.log,
                new ObjectEncoding(Compression.GZIP, Optional.of(recipients)),
                signing.signer());

        LogCopy.Result first = mirror.copyChanges(LogCopy.Result.NONE);
        written.timeline(0, 100, 3);
        assertThat(mirror.copyChanges(first).segments()).isOne();

        assertThat(readAll(new ChangeLog(copy.store, ObjectPrefix.ROOT, verifier, List.of(key))))
                .isEqualTo(LongStream.rangeClosed(101, 118)
                        .mapToObj(WrittenLog::revision)
                        .toList());
        assertThat(LogCheck.of(copy.log).notDecoded()).isEqualTo(3);
        assertThat(copy.log.header(copy.log.list().getFirst()).header().lastChanges())
                .isEmpty();
        assertThatThrownBy(() -> readAll(copy.log)).hasMessageContaining("specify the private key");
        assertThatThrownBy(() -> readAll(new ChangeLog(written.store, ObjectPrefix.ROOT, verifier, List.of())))
                .hasMessageContaining("has no signature");
    }

    @Test
    void reportsADamagedSegmentAndCopiesTheOthers() throws IOException {
        Path damaged = written.timeline(0, 100, 3).get(1);
        byte[] bytes = Files.readAllBytes(damaged);
        bytes[bytes.length - 1] ^= 1;
        Files.write(damaged, bytes);
        var copy = new WrittenLog(directory.resolve("copy"));

        LogCopy.Result result = Mirror.of(written.log, copy.log, new CopySignature.Refuse(), _ -> false, false)
                .copyChanges(LogCopy.Result.NONE);

        assertThat(result.problems()).singleElement().asString().contains("0000000002.segment");
        assertThat(result.segments()).isEqualTo(2);
        assertThat(copy.log.list()).hasSize(2);
    }

    @Test
    void copiesOnlyEmptyPlainSegmentsIfEncryptionIsRequired() throws IOException {
        written.timeline(0, 100, 1);
        SegmentHeader last = written.log.header(written.log.list().getFirst()).header();
        SegmentHeader empty =
                last.withId(SegmentId.first(last.end(), Optional.empty())).withAfterRevision(last.lastRevision());
        written.log.append(SegmentFile.seal(empty, List.of(), ObjectEncoding.PLAIN, Optional.empty()));
        var copy = new WrittenLog(directory.resolve("copy"));
        var mirror = Mirror.of(written.log, copy.log, new CopySignature.Refuse(), _ -> false, true);

        assertThat(mirror.copyChanges(LogCopy.Result.NONE).problems())
                .singleElement()
                .asString()
                .contains("not encrypted");
        assertThat(copy.log.list()).extracting(ListedSegment::id).containsExactly(empty.id());
    }

    private static List<LoggedRevision> readAll(ChangeLog log) throws IOException {
        var revisions = new ArrayList<LoggedRevision>();
        try (SegmentReader reader = log.read(log.list())) {
            while (reader.hasNext()) {
                revisions.addAll(reader.next().revisions());
            }
        }
        return revisions;
    }
}
