package dev.rekindle.localize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Command;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a process of its own, because the JDK decides once which headers it sends. */
class TicketHeadersIT {
    @Test
    void sendsHeadersThatTheJdkDropsByDefault(@TempDir Path ticket, @TempDir Path volume) throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            server.setSoTimeout(60_000);
            Files.writeString(ticket.resolve("url"), "http://127.0.0.1:" + server.getLocalPort() + "/a.db");
            Files.writeString(ticket.resolve("header.Origin"), "https://example.org");
            Command restore = Command.java()
                    .with(List.of("-cp", System.getProperty("java.class.path"), RestoreLocalize.class.getName()))
                    .with(List.of(
                            "--token=a",
                            "--role=Seed",
                            "--ticket-dir=" + ticket,
                            "--termination-log=" + volume.resolve("log")))
                    .with(List.of(
                            "--",
                            "etcd",
                            "--name=a",
                            "--data-dir=" + volume.resolve("data"),
                            "--initial-cluster=a=http://127.0.0.1:2380",
                            "--initial-advertise-peer-urls=http://127.0.0.1:2380"));

            try (var _ = restore.start();
                    var request = new BufferedReader(
                            new InputStreamReader(server.accept().getInputStream(), StandardCharsets.UTF_8))) {
                assertThat(request.lines().takeWhile(line -> !line.isEmpty())).contains("Origin: https://example.org");
            }
        }
    }
}
