package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients that do not read their metrics hold only a few responses, and only for a short time. */
class HealthServerTest {
    private static final Duration SOON = Duration.ofMinutes(1);

    /** More than what the sockets of both sides hold. */
    private static final String LARGE = "up 1\n".repeat(4 << 20);

    private final List<Socket> idle = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (Socket one : idle) {
            one.close();
        }
    }

    @Test
    void rejectsScrapeWhileFourAreStalled() throws IOException {
        try (HealthServer probes = HealthServer.listen(0, () -> true, () -> LARGE, Duration.ofMinutes(10))) {
            fill(probes);

            assertThat(status(probes)).contains(" 503 ");

            idle.getFirst().close();
            Await.until(
                    "an answer after one has gone", SOON, () -> status(probes).contains(" 200 "));
        }
    }

    @Test
    void aRequestThatNeverEndsIsCutOff() throws IOException {
        try (HealthServer probes = HealthServer.listen(0, () -> true, () -> "", Duration.ofSeconds(1));
                var socket = new Socket(InetAddress.getLoopbackAddress(), probes.port())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write("GET /livez HTTP/1.1\r\nHo".getBytes(StandardCharsets.US_ASCII));

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void cutsOffStalledScrape() throws IOException {
        try (HealthServer probes = HealthServer.listen(0, () -> true, () -> LARGE, Duration.ofSeconds(1))) {
            fill(probes);

            Await.until(
                    "an answer, as none of the four reads",
                    SOON,
                    () -> status(probes).contains(" 200 "));
        }
    }

    /** Repeats a request that gets no response: on a busy machine, the timeout can come before the first line. */
    private void fill(HealthServer probes) {
        for (int i = 0; i < HealthServer.MAX_CONCURRENT_SCRAPES; i++) {
            Await.until("a stalled scrape", SOON, () -> stall(probes));
        }
    }

    private boolean stall(HealthServer probes) {
        try {
            idle.add(asked(probes));
            return firstLine(idle.getLast()).contains(" 200 ");
        } catch (IOException _) {
            return false;
        }
    }

    private static String status(HealthServer probes) {
        try (Socket socket = asked(probes)) {
            return firstLine(socket);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static Socket asked(HealthServer probes) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), probes.port());
        socket.setSoTimeout((int) SOON.toMillis());
        socket.getOutputStream().write("GET /metrics HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String firstLine(Socket socket) throws IOException {
        return String.valueOf(
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                        .readLine());
    }
}
