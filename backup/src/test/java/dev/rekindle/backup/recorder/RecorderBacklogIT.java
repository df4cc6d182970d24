package dev.rekindle.backup.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.TxnOperation;
import dev.rekindle.testing.fault.TcpFault;
import dev.rekindle.testing.fault.TcpFaultProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes that the store does not have yet are stored later, or reported. */
@Slow
class RecorderBacklogIT {
    @TempDir
    Path directory;

    /** Three values fit into one of etcd's fragments, so those end in the middle of a revision. */
    @ParameterizedTest
    @EnumSource
    void catchesUpOnMoreThanItsMemory(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(version).start();
                var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.options = recorded.options.withMaxMessageBytes(1_300_000);
            recorded.start();
            recorded.stop();
            String value = "v".repeat(600_000);
            for (int i = 0; i < 6; i++) {
                etcd.api().txn(List.of(TxnOperation.put("a" + i, value), TxnOperation.put("b" + i, value)));
            }

            recorded.start();

            assertThat(recorded.status().window().gaps()).isEmpty();
            recorded.assertRestores(etcd);
        }
    }

    /** The window of HTTP/2 and etcd's queue hold fewer revisions than are written, so etcd reads the rest again. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void holdsABurstBackUnlessACompactionOvertakesIt(boolean compacts, @EtcdBinary EtcdProcess etcd)
            throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.options = recorded.options.withMaxMessageBytes(100_000).withRetryInterval(Duration.ofSeconds(2));
            recorded.start();
            recorded.storeAnswers = new CompletableFuture<>();
            IntStream.range(0, 300).forEach(_ -> etcd.api().put("k", "v".repeat(10_000)));
            if (compacts) {
                etcd.api().compact(etcd.api().revision());
            }

            recorded.storeAnswers.complete(true);

            if (compacts) {
                recorded.awaitGap("compacted");
            } else {
                recorded.awaitStored();
                assertThat(recorded.status().window().gaps()).isEmpty();
            }
            recorded.assertRestores(etcd);
        }
    }

    @ParameterizedTest
    @CsvSource({"down,the store is down", "hangs,the store has not answered", "cut,etcd"})
    void reportsWhatAStopLoses(String fault, String cause, @EtcdBinary EtcdProcess etcd) throws IOException {
        try (var proxy = TcpFaultProxy.inFrontOf(URI.create(etcd.clientUrl()).getPort());
                var recorded = new RecordedEtcd(directory, proxy.url())) {
            recorded.options = recorded.options.withCallTimeout(Duration.ofSeconds(3));
            recorded.start();
            long stored = etcd.api().put("k", "v");
            recorded.awaitStored();
            switch (fault) {
                case "down" -> recorded.storeDown = true;
                case "hangs" -> recorded.storeAnswers = new CompletableFuture<>();
                default -> {
                    proxy.arm(TcpFault.reset(TcpFault.Direction.TO_SERVER, 0).withScope(TcpFault.Scope.EACH_CONNECTION))
                            .resetAll();
                    recorded.awaitProblem("etcd");
                }
            }
            etcd.api().put("k", "lost");

            recorded.stop();

            assertThat(recorded.events)
                    .anySatisfy(event -> assertThat(event)
                            .contains("the recorder stopped", "the last stored revision is " + stored + ": " + cause));
            recorded.storeAnswers.cancel(false);
        }
    }

    @Test
    void reportsNoLossIfTheStoreFailsAfterTheLastChange(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.options = recorded.options.withCallTimeout(Duration.ofSeconds(3));
            recorded.start();
            recorded.storeDown = true;

            recorded.stop();

            assertThat(recorded.events).noneMatch(event -> event.contains("the recorder stopped"));
        }
    }

    @Test
    void reportsADroppedQueueAtOnceAndAtTheStop(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.options = recorded.options.withMaxMessageBytes(100_000).withCallTimeout(Duration.ofSeconds(3));
            recorded.start();
            recorded.storeDown = true;
            IntStream.range(0, 30).forEach(_ -> etcd.api().put("k", "v".repeat(10_000)));
            recorded.await("the drop", _ -> recorded.events.toString().contains("did not accept"));

            recorded.stop();

            assertThat(recorded.events)
                    .filteredOn(event -> event.contains("the last stored revision is 1: the store is down"))
                    .anyMatch(event -> event.contains("dropped"))
                    .anyMatch(event -> event.contains("the recorder stopped"));
        }
    }
}
