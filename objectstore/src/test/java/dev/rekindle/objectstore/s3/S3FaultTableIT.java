package dev.rekindle.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.objectstore.ConcurrentTests;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.s3.FaultyUpload.Intent;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.fault.ConnectionEnd;
import dev.rekindle.testing.fault.Fault;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.HttpReply;
import dev.rekindle.testing.fault.S3Call;
import dev.rekindle.testing.store.Minio;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Injects every fault into every request of an upload, once and repeatedly. There must be no false success, no partial
 * object, and no upload left after abort and sweep.
 */
class S3FaultTableIT {
    private static final byte[] SMALL = S3StoreIT.random(10_000);
    private static final byte[] LARGE = S3StoreIT.random((8 << 20) + 10_000);

    /** Transient faults: the upload succeeds if one occurs once. */
    private static final Set<String> TRANSIENT = Set.of(
            "500",
            "500 and done",
            "503 with Retry-After",
            "reset",
            "closed",
            "answer lost by reset",
            "answer lost by close",
            "silence",
            "silence when done");

    /** How often a fault occurs. */
    private enum FaultFrequency {
        ONCE,
        ALWAYS
    }

    private record Row(S3Call call, String name, Fault fault, FaultFrequency often) {
        byte[] bytes() {
            return call == S3Call.PUT_OBJECT || call == S3Call.HEAD_OBJECT ? SMALL : LARGE;
        }

        Intent intent() {
            return call == S3Call.ABORT_UPLOAD ? Intent.ABORT : Intent.COMPLETE;
        }

        boolean passes() {
            return often == FaultFrequency.ONCE && TRANSIENT.contains(name);
        }

        @Override
        public String toString() {
            return call + " " + name + " " + often;
        }
    }

    @Slow
    @TestFactory
    Stream<DynamicTest> keepsInvariantsUnderEveryFault() {
        return Sample.oneIn(7).of(rows()).stream().map(row -> ConcurrentTests.test(row.toString(), () -> check(row)));
    }

    @Test
    void hasMoreThan120Rows() {
        assertThat(rows()).hasSizeGreaterThanOrEqualTo(120);
    }

    private static List<Row> rows() {
        var rows = new ArrayList<Row>();
        for (S3Call call : List.of(
                S3Call.PUT_OBJECT,
                S3Call.CREATE_UPLOAD,
                S3Call.UPLOAD_PART,
                S3Call.COMPLETE_UPLOAD,
                S3Call.HEAD_OBJECT)) {
            faults().forEach((name, fault) -> {
                for (FaultFrequency often : FaultFrequency.values()) {
                    rows.add(new Row(call, name, fault, often));
                }
            });
        }
        for (FaultFrequency often : FaultFrequency.values()) {
            rows.add(new Row(S3Call.ABORT_UPLOAD, "503", Fault.reply(HttpReply.s3Error(503, "SlowDown")), often));
            rows.add(new Row(S3Call.ABORT_UPLOAD, "answer lost", Fault.reset().afterForwarding(), often));
        }
        return rows;
    }

    private static Map<String, Fault> faults() {
        var faults = new LinkedHashMap<String, Fault>();
        faults.put("400 InvalidRequest", Fault.reply(HttpReply.s3Error(400, "InvalidRequest")));
        faults.put("400 BadDigest", Fault.reply(HttpReply.s3Error(400, "BadDigest")));
        faults.put("400 ExpiredToken", Fault.reply(HttpReply.s3Error(400, "ExpiredToken")));
        faults.put("403 AccessDenied", Fault.reply(HttpReply.s3Error(403, "AccessDenied")));
        faults.put("404 NoSuchUpload", Fault.reply(HttpReply.s3Error(404, "NoSuchUpload")));
        faults.put("409 conflict", Fault.reply(HttpReply.s3Error(409, "ConditionalRequestConflict")));
        faults.put("412", Fault.reply(HttpReply.s3Error(412, "PreconditionFailed")));
        faults.put("500", Fault.reply(HttpReply.s3Error(500, "InternalError")));
        faults.put(
                "500 and done",
                Fault.reply(HttpReply.s3Error(500, "InternalError")).afterForwarding());
        faults.put(
                "503 with Retry-After",
                Fault.reply(HttpReply.s3Error(503, "SlowDown").header("Retry-After", "1")));
        faults.put("200 with an error", Fault.reply(HttpReply.s3Error(200, "InternalError")));
        faults.put(
                "200 with an error and done",
                Fault.reply(HttpReply.s3Error(200, "InternalError")).afterForwarding());
        faults.put("200 and nothing done", Fault.reply(HttpReply.of(200)));
        faults.put("reset", Fault.reset());
        faults.put("closed", Fault.close());
        faults.put("answer lost by reset", Fault.reset().afterForwarding());
        faults.put("answer lost by close", Fault.close().afterForwarding());
        faults.put("answer cut", Fault.real().cutAt(10, ConnectionEnd.CLOSE));
        faults.put("silence", Fault.stall());
        faults.put("silence when done", Fault.stall().afterForwarding());
        return faults;
    }

    private static void check(Row row) throws IOException {
        Bucket bucket = Bucket.on(Minio.shared());
        S3Deadlines deadlines = row.passes() ? FaultyUpload.LONG_TIMEOUTS : FaultyUpload.DEADLINES;
        FaultyUpload upload;
        try (FaultServer faults = FaultServer.inFrontOf(Minio.shared().endpoint());
                ObjectStore store = S3Store.open(bucket.options(faults.url()).withDeadlines(deadlines))) {
            // Two HEADs come before the object is published; those that matter come after.
            var match = row.call().match();
            long first = row.call() == S3Call.HEAD_OBJECT ? 3 : 1;
            faults.script(row.often() == FaultFrequency.ONCE ? match.nth(first) : match.from(first), row.fault());

            upload = FaultyUpload.run(store, bucket, row.bytes(), row.intent());
            assertThat(faults.injectedFaults()).as("the fault struck").isPositive();
        }

        if (row.passes()) {
            assertThat(upload.failure()).as("what passes by itself").isEmpty();
        }
        upload.assertInvariants();
    }
}
