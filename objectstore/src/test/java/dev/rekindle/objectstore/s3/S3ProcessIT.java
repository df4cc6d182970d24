package dev.rekindle.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.objectstore.ConcurrentTests;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.fault.Fault;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.RequestMatch;
import dev.rekindle.testing.fault.S3Call;
import dev.rekindle.testing.store.Minio;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests uploads in processes that are killed or have little memory. */
@Slow
class S3ProcessIT {
    private static final ObjectKey KEY = new ObjectKey("ns/one.db");
    private static final int PARTS = 6;
    private static final int BYTES = (PARTS - 1) * (8 << 20) + 1_000;

    /** The point at which the process is killed: before or after the store executes a request. */
    private record KillPoint(String name, RequestMatch request, Fault fault, boolean visible) {}

    @TestFactory
    Stream<DynamicTest> leavesNothingVisibleWhenItIsKilled() {
        var moments = new ArrayList<KillPoint>();
        moments.add(new KillPoint("begin", S3Call.CREATE_UPLOAD.match(), Fault.stall(), false));
        moments.add(new KillPoint(
                "begun", S3Call.CREATE_UPLOAD.match(), Fault.stall().afterForwarding(), false));
        for (int part = 1; part <= PARTS; part++) {
            // Also match later requests: a retry after 30 s could succeed before the process is killed.
            RequestMatch from = S3Call.UPLOAD_PART.match().from(part);
            moments.add(new KillPoint("part " + part, from, Fault.stall(), false));
            moments.add(new KillPoint(
                    "part " + part + " stored", from, Fault.stall().afterForwarding(), false));
        }
        moments.add(new KillPoint("complete", S3Call.COMPLETE_UPLOAD.match(), Fault.stall(), false));
        moments.add(new KillPoint(
                "completed", S3Call.COMPLETE_UPLOAD.match(), Fault.stall().afterForwarding(), true));
        return Sample.oneIn(8).of(moments).stream()
                .map(moment -> ConcurrentTests.test(moment.name(), () -> kill(moment)));
    }

    private static void kill(KillPoint moment) throws IOException {
        Bucket bucket = Bucket.on(Minio.shared());
        try (FaultServer faults = FaultServer.inFrontOf(Minio.shared().endpoint())) {
            faults.script(moment.request(), moment.fault());
            try (RunningCommand uploader = Uploader.command(bucket, faults.url(), KEY, BYTES, "-XX:TieredStopAtLevel=1")
                    .start()) {
                Await.until("the process to be at: " + moment.name(), Duration.ofMinutes(5), () -> {
                    boolean there = faults.injectedFaults() > 0;
                    return there && (!moment.visible() || !bucket.keys().isEmpty());
                });
                uploader.process().destroyForcibly().onExit().join();
            }
        }
        try (ObjectStore store = S3Store.open(bucket.options())) {
            store.sweep(ObjectPrefix.ROOT, Duration.ZERO);
        }
        assertThat(bucket.openUploads(KEY)).as("uploads after a sweep").isZero();
        assertThat(bucket.keys()).isEqualTo(moment.visible() ? List.of("below/" + KEY) : List.of());
        if (moment.visible()) {
            assertThat(bucket.content(KEY)).isEqualTo(Uploader.content(0, BYTES));
        }
    }

    /** Five parts of 8 MiB, and what the JVM, the SDK and TLS-less HTTP need; without a bound this fails within the first seconds. */
    @Test
    void uploadsAGibibyteWithin96MibOfHeap() {
        Bucket bucket = Bucket.on(Minio.shared());

        CommandResult result = Uploader.command(bucket, Minio.shared().endpoint(), KEY, 1L << 30, "-Xmx96m")
                .within(Duration.ofMinutes(9))
                .run();

        assertThat(result.exit()).as(result.toString()).isZero();
        assertThat(result.out()).contains(String.valueOf(1L << 30));
        bucket.server()
                .requests()
                .sendOrFail(dev.rekindle.testing.store.S3Request.of("DELETE", "/" + bucket.name() + "/below/" + KEY));
    }
}
