package dev.rekindle.localize.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rekindle.localize.Ticket;
import dev.rekindle.localize.failure.EnvironmentException;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.source.ObjectServer.InjectedFault;
import dev.rekindle.localize.source.ObjectServer.Ranges;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpSourceIT {
    private static final int RANGE = 10_000;
    private static final int NO_MISMATCH = -1;
    private static final HttpLimits LIMITS = limits(Duration.ofSeconds(20), Duration.ofMinutes(2));

    /** Only for tests in which the server really stalls. In others, a busy machine could trigger this timeout. */
    private static final HttpLimits SHORT_STALL_LIMITS = limits(Duration.ofMillis(400), Duration.ofMinutes(2));

    private final byte[] content = new byte[123_456];
    private ObjectServer server;

    @BeforeEach
    void start() throws IOException {
        new Random(7).nextBytes(content);
        server = new ObjectServer(content);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void readsTheObjectInOrderByRanges() throws Exception {
        assertThat(mismatch(read(server), content)).isEqualTo(NO_MISMATCH);

        assertThat(server.requests()).hasSize(13).contains("bytes=0-9999", "bytes=120000-123455");
    }

    @Test
    void knowsTheSizeBeforeTheFirstByte() throws Exception {
        try (SnapshotStream stream = source(server, LIMITS).open()) {
            assertThat(stream.size()).isEqualTo(OptionalLong.of(content.length));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, RANGE - 1, RANGE, RANGE + 1, 2 * RANGE})
    void readsObjectsOfAnySize(int size) throws Exception {
        byte[] small = new byte[size];
        new Random(size).nextBytes(small);

        try (ObjectServer other = new ObjectServer(small)) {
            assertThat(mismatch(read(other), small)).isEqualTo(NO_MISMATCH);
        }
    }

    @Test
    void readsAnEmptyObjectAsEmpty() throws Exception {
        try (ObjectServer empty = new ObjectServer(new byte[0])) {
            assertThat(read(empty)).isEmpty();
        }
    }

    @Test
    void asksOnlyForTheRestAfterABrokenConnection() throws Exception {
        server.next(new InjectedFault.None(), new InjectedFault.CutAfter(4_000));

        assertThat(mismatch(read(server), content)).isEqualTo(NO_MISMATCH);

        assertThat(server.requests()).anyMatch(range -> range.matches("bytes=[1-9]\\d*4000-\\d+"));
    }

    @Test
    void retriesStalledRequest() throws Exception {
        server.next(
                new InjectedFault.StallAfter(10),
                new InjectedFault.None(),
                new InjectedFault.StallAfter(5_000),
                new InjectedFault.Silence());

        assertThat(mismatch(read(server, SHORT_STALL_LIMITS), content)).isEqualTo(NO_MISMATCH);
    }

    @Core
    @Test
    void rejectsRangeThatWasNotAskedFor() throws Exception {
        server.next(new InjectedFault.ShiftedRange(1), new InjectedFault.None(), new InjectedFault.ShiftedRange(512));

        assertThat(mismatch(read(server), content)).isEqualTo(NO_MISMATCH);
    }

    @ParameterizedTest
    @ValueSource(ints = {408, 429, 500, 502, 503, 504})
    void retriesWhenServerIsBusy(int status) throws Exception {
        server.next(new InjectedFault.Status(status), new InjectedFault.None(), new InjectedFault.Status(status));

        assertThat(mismatch(read(server), content)).isEqualTo(NO_MISMATCH);
    }

    @Test
    void honorsRetryAfter() throws Exception {
        server.next(new InjectedFault.Status(503, "Retry-After", "1", ""));
        long start = System.nanoTime();

        read(server);

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void failsIfRetryAfterExceedsTimeout() {
        server.next(new InjectedFault.Status(503, "Retry-After", "3600", ""));

        assertThatExceptionOfType(EnvironmentException.class)
                .isThrownBy(() -> read(server))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.DOWNLOAD_FAILED))
                .withMessageContaining("HTTP status 503");
    }

    @ParameterizedTest
    @CsvSource({
        "401, SOURCE_FORBIDDEN",
        "403, SOURCE_FORBIDDEN",
        "404, SOURCE_NOT_FOUND",
        "410, SOURCE_NOT_FOUND",
        "400, DOWNLOAD_FAILED"
    })
    void doesNotRetryPermanentFailure(int status, Reason reason) {
        server.next(new InjectedFault.Status(
                status,
                "Content-Type",
                "application/xml",
                "<Error><Code>ExpiredToken</Code>" + "<StringToSign>secret</StringToSign></Error>"));

        assertThatExceptionOfType(EnvironmentException.class)
                .isThrownBy(() -> read(server))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(reason))
                .withMessageContaining("/bucket/snapshot.db: HTTP status " + status + " (ExpiredToken)")
                .withMessageNotContaining("secret")
                .withMessageNotContaining(ObjectServer.SIGNATURE);
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void failsIfAccessIsRevokedMidway() {
        server.next(new InjectedFault.None(), new InjectedFault.None(), new InjectedFault.Status(403));

        assertThatExceptionOfType(EnvironmentException.class)
                .isThrownBy(() -> read(server))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.SOURCE_FORBIDDEN));
    }

    @Core
    @Test
    void resumesWithRenewedTicket(@TempDir Path ticket) throws Exception {
        Files.writeString(ticket.resolve("url"), server.url().toString());
        var source = (HttpSource) Ticket.read(ticket).source().orElseThrow();

        try (SnapshotStream stream = source.withLimits(LIMITS).open()) {
            server.expire();
            Files.writeString(ticket.resolve("url"), server.url() + "-next");

            assertThat(mismatch(rest(stream), content)).isEqualTo(NO_MISMATCH);
        }
        assertThat(server.requests()).as("served ranges").hasSize(13).doesNotHaveDuplicates();
    }

    @Core
    @Test
    void ignoresRenewedTicketForAnotherObject() throws Exception {
        HttpSource other = HttpSource.of(server.url().resolve("other.db?signed"), Map.of());
        var renewal = new TicketRenewalSource(() -> Optional.of(other), Duration.ofSeconds(1));

        try (SnapshotStream stream = source(server, LIMITS).renewedBy(renewal).open()) {
            server.expire();

            assertThatExceptionOfType(EnvironmentException.class)
                    .isThrownBy(() -> rest(stream))
                    .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.SOURCE_FORBIDDEN));
        }
    }

    @Test
    void reportsExpiredPresignedUrl() {
        URI expired = URI.create(server.url() + "&X-Amz-Date=20200101T000000Z&X-Amz-Expires=60");
        server.next(new InjectedFault.Status(
                403, "Content-Type", "application/xml", "<Error><Code>AccessDenied</Code></Error>"));

        assertThatExceptionOfType(EnvironmentException.class)
                .isThrownBy(() -> new HttpSource(expired, Map.of(), LIMITS).open())
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.SOURCE_EXPIRED))
                .withMessageContaining("expired at 2020-01-01T00:01:00Z")
                .withMessageNotContaining(ObjectServer.SIGNATURE);
    }

    @Test
    void readsOnlyTheObjectThatATicketNames() throws Exception {
        var pinned = new HttpSource(server.url(), Map.of("If-Match", ObjectServer.ENTITY_TAG), LIMITS);
        var another = new HttpSource(server.url(), Map.of("If-Match", "\"another\""), LIMITS);

        try (SnapshotStream stream = pinned.open()) {
            assertThat(stream.size()).isEqualTo(OptionalLong.of(content.length));
        }
        assertThatExceptionOfType(EnvironmentException.class)
                .isThrownBy(another::open)
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.SOURCE_CHANGED));
    }

    @Test
    void doesNotFollowRedirects() {
        server.next(new InjectedFault.Status(302, "Location", server.url().toString(), ""));

        assertThatExceptionOfType(EnvironmentException.class)
                .isThrownBy(() -> read(server))
                .withMessageContaining("redirects are not followed");
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void noticesThatTheObjectWasReplaced() {
        server.next(
                new InjectedFault.None(),
                new InjectedFault.None(),
                new InjectedFault.Replace(ByteBuffer.allocate(200_000), "\"v2\""));

        assertThatExceptionOfType(EnvironmentException.class)
                .isThrownBy(() -> read(server))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.SOURCE_CHANGED));
    }

    @Test
    void noticesAReplacedObjectThatHasNoStrongEntityTag() {
        server.next(
                new InjectedFault.Replace(ByteBuffer.wrap(content), "W/\"v1\""),
                new InjectedFault.None(),
                new InjectedFault.Replace(ByteBuffer.allocate(99_999), "W/\"v2\""));

        assertThatExceptionOfType(EnvironmentException.class)
                .isThrownBy(() -> read(server))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.SOURCE_CHANGED));
    }

    @Core
    @Test
    void readsFromAServerThatIgnoresRangesAndBreaksConnections() throws Exception {
        server.ranges(Ranges.IGNORED)
                .next(new InjectedFault.None(), new InjectedFault.CutAfter(50_001), new InjectedFault.CutAfter(70_000));

        assertThat(mismatch(read(server), content)).isEqualTo(NO_MISMATCH);
    }

    @Test
    void readsWithoutContentLength() throws Exception {
        server.ranges(Ranges.IGNORED_WITHOUT_LENGTH)
                .next(new InjectedFault.None(), new InjectedFault.StallAfter(50_001));

        assertThat(mismatch(read(server, SHORT_STALL_LIMITS), content)).isEqualTo(NO_MISMATCH);
    }

    @Test
    void detectsReplacedObjectBetweenFullReads() {
        server.ranges(Ranges.IGNORED)
                .next(
                        new InjectedFault.None(),
                        new InjectedFault.CutAfter(50_001),
                        new InjectedFault.Replace(ByteBuffer.allocate(content.length), "\"v2\""));

        assertThatExceptionOfType(EnvironmentException.class)
                .isThrownBy(() -> read(server))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.SOURCE_CHANGED));
    }

    @Test
    void givesUpOnAServerThatNeverAnswers() throws Exception {
        try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            URI url = URI.create("http://127.0.0.1:" + deaf.getLocalPort() + "/x?" + ObjectServer.SIGNATURE);

            assertThatExceptionOfType(EnvironmentException.class)
                    .isThrownBy(() ->
                            new HttpSource(url, Map.of(), limits(Duration.ofMillis(400), Duration.ofSeconds(3))).open())
                    .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.DOWNLOAD_FAILED))
                    .withMessageContaining("no data received for")
                    .withMessageNotContaining(ObjectServer.SIGNATURE);
        }
    }

    @Test
    void leavesNoThreadsBehind() throws Exception {
        server.next(new InjectedFault.None(), new InjectedFault.Silence(), new InjectedFault.Silence());

        try (SnapshotStream stream = source(server, LIMITS).open()) {
            assertThat(stream.read(ByteBuffer.allocate(100))).isPositive();
        }

        Await.until(
                "the download's threads to end",
                Duration.ofMinutes(1),
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("restore-")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ftp://host/x", "file:///etc/passwd", "http:///x", "https://user:secret@host/x", "host/x"})
    void rejectsUrlsOfOtherKinds(String url) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HttpSource.of(URI.create(url), Map.of()))
                .withMessageNotContaining("secret");
    }

    @Test
    void rejectsHeadersThatCannotBeSent() {
        URI url = URI.create("https://host/x");

        assertThatIllegalArgumentException().isThrownBy(() -> HttpSource.of(url, Map.of("Range", "bytes=0-1")));
        assertThatIllegalArgumentException().isThrownBy(() -> HttpSource.of(url, Map.of("X Y", "1")));
        assertThatIllegalArgumentException().isThrownBy(() -> HttpSource.of(url, Map.of("Via", "1")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HttpSource.of(url, Map.of("Authorization", "secret\r\nX: y")))
                .withMessageNotContaining("secret");
    }

    @Test
    void showsNeitherQueryNorHeaders() {
        HttpSource source = HttpSource.of(server.url(), Map.of("Authorization", "Bearer do-not-print"));

        assertThat(source.toString() + source.describe())
                .doesNotContain("do-not-print")
                .contains("/bucket/snapshot.db");
    }

    /** Returns the first differing offset, because printing the arrays would flood the report. */
    private static int mismatch(byte[] one, byte[] other) {
        return Arrays.mismatch(one, other);
    }

    private static HttpLimits limits(Duration stall, Duration patience) {
        return new HttpLimits(RANGE, 4, stall, patience);
    }

    private static HttpSource source(ObjectServer server, HttpLimits limits) {
        return new HttpSource(server.url(), Map.of("X-Test", "1"), limits);
    }

    private static byte[] read(ObjectServer server) throws Exception {
        return read(server, LIMITS);
    }

    private static byte[] read(ObjectServer server, HttpLimits limits) throws Exception {
        try (SnapshotStream stream = source(server, limits).open()) {
            return rest(stream);
        }
    }

    private static byte[] rest(SnapshotStream stream) throws Exception {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        ByteBuffer buffer = ByteBuffer.allocate(7_777);
        while (stream.read(buffer.clear()) >= 0) {
            all.write(buffer.array(), 0, buffer.position());
        }
        return all.toByteArray();
    }
}
