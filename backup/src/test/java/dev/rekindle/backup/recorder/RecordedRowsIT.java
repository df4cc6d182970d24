package dev.rekindle.backup.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.Segment;
import dev.rekindle.repository.log.SegmentHeader.LeaseTime;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.TxnOperation;
import dev.rekindle.testing.fault.TcpFault;
import dev.rekindle.testing.fault.TcpFaultProxy;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The log has exactly the rows of etcd, or a gap. */
class RecordedRowsIT {
    @TempDir
    Path directory;

    @Core
    @ParameterizedTest
    @EnumSource
    void recordsRowsLiveAndCatchingUp(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(version).start();
                var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.start();
            writeEveryKind(etcd);
            recorded.awaitStored();
            recorded.stop();
            writeEveryKind(etcd);
            recorded.start();

            // Without a compaction, HashKV covers the key and value of every row.
            assertThat(hashRows(recorded.segments())).isEqualTo(etcd.hashKv(0).hash());
            recorded.assertRestores(etcd);
            assertThat(recorded.build().baseRevision()).isEqualTo(1);
            assertThat(recorded.status().window().ranges()).hasSize(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void continuesAfterCompactionAtTheLastRevisionButNotAtTheNext(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(version).start();
                var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.start();
            etcd.api()
                    .txn(Stream.of("a", "b", "c", "d")
                            .map(key -> TxnOperation.put(key, "v"))
                            .toList());
            long last = etcd.api()
                    .txn(List.of(TxnOperation.delete("a"), TxnOperation.put("x", "v"), TxnOperation.delete("b")));
            recorded.stop();
            etcd.api().compact(last);
            etcd.api().put("y", "v");
            recorded.start();
            assertThat(recorded.status().window().gaps()).isEmpty();

            recorded.stop();
            etcd.api()
                    .compact(etcd.api()
                            .txn(List.of(
                                    TxnOperation.delete("c"), TxnOperation.put("x", "w"), TxnOperation.delete("d"))));
            recorded.start();
            recorded.awaitGap("compacted");
            etcd.api().put("z", "v");
            recorded.assertRestores(etcd);
        }
    }

    @ParameterizedTest
    @EnumSource
    void storesCheckpointsAlsoAfterARestart(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(version).start();
                var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.start();
            etcd.api().put("a", "1");
            long first = etcd.api().put("a", "2");
            etcd.api().put("a", "3");
            recorded.stop();
            etcd.api().compact(first);
            etcd.stop();
            etcd.restart();
            recorded.options = recorded.options.withCheckpointInterval(Duration.ofMillis(50));
            recorded.start();
            recorded.await("a checkpoint", status -> status.checkpointRevision().orElse(0) >= first);
            assertThat(recorded.build().verifiedRevision()).isGreaterThanOrEqualTo(first);

            long second = etcd.api().put("a", "4");
            etcd.api().put("a", "5");
            recorded.awaitStored();
            etcd.api().compact(second);
            recorded.await("another", status -> status.checkpointRevision().orElse(0) >= second);
            assertThat(recorded.build().verifiedRevision()).isGreaterThanOrEqualTo(second);
        }
    }

    @Test
    void recordsTheTimesOfExpiredAndReusedLeases(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.start();
            recorded.stop();
            putLeased(etcd, 100);
            etcd.api().leases().revoke(7);
            recorded.start();
            for (int seconds : List.of(2000, 3000)) {
                putLeased(etcd, seconds);
                recorded.awaitStored();
                etcd.api().leases().revoke(7);
            }
            assertThat(recorded.segments().stream().flatMap(each -> each.header().leases().stream()))
                    .containsExactly(new LeaseTime(7, 0), new LeaseTime(7, 2000), new LeaseTime(7, 3000));
        }
    }

    @Test
    void losesNothingWhenCutBeforeTheFirstEvent(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var proxy = TcpFaultProxy.inFrontOf(URI.create(etcd.clientUrl()).getPort());
                var recorded = new RecordedEtcd(directory, proxy.url())) {
            recorded.start();
            recorded.stop();
            // The first response with events is one message of over 4 MiB.
            IntStream.range(0, 6).forEach(i -> etcd.api().put("k" + i, "v".repeat(1 << 20)));
            recorded.connection =
                    recorded.connection.withGuard(new ConnectionOptions.Guard(Optional.empty(), Map.of(), 1 << 20));
            proxy.arm(TcpFault.reset(TcpFault.Direction.TO_CLIENT, 20_000));
            recorded.start();
            assertThat(proxy.injectedFaults()).isPositive();
            assertThat(recorded.status().window().gaps()).isEmpty();
            recorded.assertRestores(etcd);
        }
    }

    @Test
    void endsTheTimelineWhenACompactionOvertakesACatchUp(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var proxy = TcpFaultProxy.inFrontOf(URI.create(etcd.clientUrl()).getPort());
                var recorded = new RecordedEtcd(directory, proxy.url())) {
            recorded.start();
            recorded.stop();
            IntStream.range(0, 1100).forEach(i -> etcd.api().put("k", "v".repeat(100) + i));
            long before = proxy.passed(TcpFault.Direction.TO_CLIENT);
            proxy.throttle(TcpFault.Direction.TO_CLIENT, 4000);
            recorded.launch();
            recorded.await("the catch-up", _ -> proxy.passed(TcpFault.Direction.TO_CLIENT) > before + 3000);
            etcd.api().compact(1002);
            proxy.throttle(TcpFault.Direction.TO_CLIENT, 1 << 30);
            recorded.awaitGap("compacted");
            recorded.assertRestores(etcd);
        }
    }

    @Test
    void startsOneTimelineAfterAnOversizedRevision(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.options = recorded.options.withMaxMessageBytes(100_000);
            recorded.start();
            etcd.api().put("large", "v".repeat(200_000));
            recorded.awaitGap("more changes at once");
            etcd.api().put("small", "v");
            recorded.assertRestores(etcd);
            assertThat(recorded.status().window().ranges()).hasSize(2);
        }
    }

    @Test
    void doesNotCatchUpTooFar(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.options = recorded.options.withMaxCatchUp(2);
            recorded.start();
            recorded.stop();
            IntStream.range(0, 3).forEach(i -> etcd.api().put("k" + i, "v"));
            recorded.start();
            recorded.awaitGap("3 revisions ahead");
        }
    }

    @Test
    void recordsAndRecognizesADeletionOf50000Keys() throws IOException {
        // etcd derives its request timeout from the election timeout.
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6)
                        .flags("--election-timeout=3000")
                        .environment("ETCD_VERIFY", "")
                        .start();
                var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            for (int from = 0; from < 50_000; from += 125) {
                etcd.api()
                        .txn(IntStream.range(from, from + 125)
                                .mapToObj(i -> TxnOperation.put("k" + i, ""))
                                .toList());
            }
            etcd.api().put("stays", "v");
            recorded.start();
            etcd.api().deletePrefix("k");
            recorded.stop();
            recorded.start();
            recorded.await(
                    "the recounted deletions",
                    status -> status.activity().stream().anyMatch(minute -> minute.deletions() == 50_000));
            assertThat(recorded.status().window().gaps()).isEmpty();
            recorded.assertRestores(etcd);
        }
    }

    private static long hashRows(List<Segment> segments) {
        var crc = new CRC32C();
        crc.update(Bytes.of("key").toArray());
        segments.stream().flatMap(segment -> segment.revisions().stream()).forEach(revision -> {
            long position = 0;
            for (Change change : revision.changes()) {
                crc.update(ByteBuffer.allocate(17)
                        .putLong(revision.number())
                        .put((byte) '_')
                        .putLong(position++)
                        .flip());
                if (change.deletion()) {
                    crc.update('t');
                }
                crc.update(change.row().toByteArray());
            }
        });
        return crc.getValue();
    }

    private static void putLeased(EtcdProcess etcd, int seconds) {
        etcd.api()
                .put(new TxnOperation.Put(
                        Bytes.of("leased"), Bytes.of("v"), etcd.api().leases().grant(Duration.ofSeconds(seconds), 7)));
    }

    private static void writeEveryKind(EtcdProcess etcd) {
        ManagedChannel channel = NettyChannelBuilder.forTarget(
                        URI.create(etcd.clientUrl()).getAuthority())
                .usePlaintext()
                .build();
        try {
            var kv = KVGrpc.newBlockingStub(channel);
            etcd.api().put("\0", "");
            etcd.api().put("large", "v".repeat(1_400_000));
            putLeased(etcd, 1000);
            kv.put(put("leased").setIgnoreLease(true).build());
            kv.put(put("leased").clearValue().setIgnoreValue(true).setLease(7).build());
            etcd.api().leases().revoke(7);
            var nested = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestPut(put("x1")))
                    .addSuccess(RequestOp.newBuilder().setRequestPut(put("x2")));
            kv.txn(TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestTxn(nested))
                    .addSuccess(RequestOp.newBuilder().setRequestPut(put("z")))
                    .addSuccess(RequestOp.newBuilder()
                            .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8("y"))
                                    .setRangeEnd(ByteString.copyFromUtf8("\0"))))
                    .build());
            etcd.api().deletePrefix("x");
            etcd.api().delete("absent");
            putLeased(etcd, 3);
            Await.until(
                    "the lease to expire",
                    Duration.ofMinutes(2),
                    () -> etcd.api().get("leased").isEmpty());
        } finally {
            channel.shutdownNow();
        }
    }

    private static PutRequest.Builder put(String key) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFromUtf8("new"));
    }
}
