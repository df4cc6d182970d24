package dev.rekindle.localize;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.rekindle.common.json.JsonObject;
import dev.rekindle.common.json.JsonReader;
import dev.rekindle.localize.decode.ReferenceEncoder;
import dev.rekindle.localize.source.HttpLimits;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.RunningCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code --role=Trial} reports the same source errors as a restore, and writes nothing. */
@ExtendWith(SmallSnapshot.Resolver.class)
class SnapshotTrialIT {
    private static final String AES = "aes256-gcm-hkdf-1mb";

    @TempDir
    private Path directory;

    private Path ticket = Path.of("");
    private byte[] plain = {};

    @BeforeEach
    void writeTicket(SmallSnapshot snapshot) throws IOException {
        ticket = Files.createDirectory(directory.resolve("ticket"));
        plain = Files.readAllBytes(snapshot.file());
        object(plain);
        expect("size", plain.length);
        expect("revision", snapshot.revision());
    }

    @Test
    void acceptsASnapshotHoweverItIsEncoded() throws Exception {
        assertThat(reason()).isEqualTo("Completed");
        object(ReferenceEncoder.gzip(plain, 10_000));
        expect("encoding", "gzip");
        assertThat(reason()).isEqualTo("Completed");
        encrypted(ReferenceEncoder.encrypt(plain), AES, ReferenceEncoder.KEY);
        assertThat(reason()).isEqualTo("Completed");
        encrypted(ReferenceEncoder.encrypt(ReferenceEncoder.gzip(plain, 10_000)), "gzip, " + AES, ReferenceEncoder.KEY);
        assertThat(reason()).isEqualTo("Completed");
    }

    @Test
    void rejectsUndecodableObject() throws Exception {
        encrypted(ReferenceEncoder.encrypt(plain), AES, "ab".repeat(32));
        assertThat(reason()).isEqualTo("DecryptionFailed");
        encrypted(plain, AES, ReferenceEncoder.KEY);
        assertThat(reason()).isEqualTo("DecryptionFailed");
        encrypted(ReferenceEncoder.encrypt(plain), "gzip, " + AES, ReferenceEncoder.KEY);
        assertThat(reason()).isEqualTo("DecompressionFailed");
    }

    @Test
    void rejectsWrongObjectLength() throws Exception {
        expect("size", plain.length + 1);
        assertThat(reason()).isEqualTo("SizeMismatch");
        expect("size", plain.length);
        object(Arrays.copyOf(plain, plain.length - 1));
        assertThat(reason()).isEqualTo("SizeMismatch");
        encrypted(ReferenceEncoder.encrypt(plain), AES, ReferenceEncoder.KEY);
        expect("stored-size", plain.length);
        assertThat(reason()).isEqualTo("SizeMismatch");
    }

    @Test
    void reportsMissingObject() throws Exception {
        Files.delete(directory.resolve("object"));

        JsonObject end = trial();

        assertThat(end.text("reason")).isEqualTo("SourceNotFound");
        assertThat(end.text("message")).contains("there is no such file");
    }

    @Test
    void rejectsOtherDigestOrHashKv(SmallSnapshot snapshot) throws Exception {
        expect("compact-revision", snapshot.facts().hash().compactRevision());
        expect("hash-kv", snapshot.facts().hash().hash());
        assertThat(reason()).isEqualTo("Completed");

        expect("hash-kv", snapshot.facts().hash().hash() ^ 1);
        assertThat(reason()).isEqualTo("HashKvMismatch");

        expect("sha256", "ab".repeat(32));
        assertThat(reason()).isEqualTo("DigestMismatch");
    }

    @Test
    void readsPastAnExpiredTicketAndFindsOneFlippedBit() throws Exception {
        Path file = directory.resolve("larger.db");
        try (EtcdProcess etcd = EtcdProcess.of(SmallSnapshot.VERSION).start()) {
            etcd.growBeyond(HttpLimits.DEFAULT.rangeBytes());
            etcd.etcdctl().snapshotSave(file);
            expect("revision", etcd.api().revision());
        }
        byte[] larger = Files.readAllBytes(file);
        expect("size", larger.length);
        HttpServer store = serve(larger);
        try {
            expect("url", url(store, "old"));
            assertThat(trial().integer("bytes")).isEqualTo(larger.length);
            assertThat(ticket.resolve("url")).hasContent(url(store, "new"));
        } finally {
            store.stop(0);
        }

        larger[larger.length / 2] ^= 1;
        object(larger);
        assertThat(reason()).isEqualTo("SnapshotCorrupt");
    }

    /** Without a manifest, only the object's length is known. */
    @Core
    @Test
    void readsAllOfUnknownSnapshot() throws Exception {
        Files.delete(ticket.resolve("revision"));
        assertThat(trial().text("message")).contains("the whole snapshot was read");

        byte[] damaged = plain.clone();
        damaged[damaged.length - 1] ^= 1;
        object(damaged);
        assertThat(reason()).isEqualTo("SnapshotCorrupt");

        object(new byte[plain.length]);
        assertThat(reason()).isEqualTo("SnapshotCorrupt");

        object(plain);
        expect("target-version", "3.4");
        assertThat(reason()).isEqualTo("VersionTooNew");
    }

    @Test
    void writesNoFiles() throws Exception {
        Map<String, String> before = DirectoryTrees.of(directory);
        Path output = Files.createTempFile("trial", ".log");
        try {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:-UsePerfData",
                    "-Djava.io.tmpdir=" + directory,
                    "-cp",
                    System.getProperty("java.class.path"),
                    "--enable-native-access=ALL-UNNAMED",
                    "dev.rekindle.localize.RestoreLocalize",
                    "--role=Trial",
                    "--ticket-dir=" + ticket));
            Process process = new ProcessBuilder(RunningCommand.withCoverage(command))
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();

            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
            assertThat(DirectoryTrees.of(directory)).isEqualTo(before);
        } finally {
            Files.delete(output);
        }
    }

    private String reason() throws Exception {
        return trial().text("reason");
    }

    /** Runs a trial and returns its last line. */
    private JsonObject trial() throws Exception {
        var out = new ByteArrayOutputStream();
        var program = new RestoreLocalize(
                List.of("--restore=back", "--role=Trial", "--ticket-dir=" + ticket),
                Map.of(),
                new PrintStream(out, true, StandardCharsets.UTF_8));

        int exit = program.run();

        String output = out.toString(StandardCharsets.UTF_8);
        JsonObject end = (JsonObject) JsonReader.read(output.lines().toList().getLast());
        assertThat(end.integer("exitCode")).isEqualTo(exit);
        assertThat(exit == 0).isEqualTo("Completed".equals(end.text("reason")));
        assertThat(output).doesNotContain(ReferenceEncoder.KEY);
        return end;
    }

    private static String url(HttpServer store, String signature) {
        return "http://127.0.0.1:" + store.getAddress().getPort() + "/larger.db?" + signature;
    }

    /** Serves ranges like an object store. The old URL expires after the first range, and the ticket is renewed. */
    private HttpServer serve(byte[] object) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String[] range = exchange.getRequestHeaders()
                    .getFirst("Range")
                    .substring("bytes=".length())
                    .split("-", 2);
            int first = Integer.parseInt(range[0]);
            int end = Math.min(Integer.parseInt(range[1]) + 1, object.length);
            if (first > 0 && exchange.getRequestURI().getQuery().equals("old")) {
                expect("url", url(server, "new"));
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_FORBIDDEN, -1);
                exchange.close();
                return;
            }
            exchange.getResponseHeaders().set("ETag", "\"v1\"");
            exchange.getResponseHeaders()
                    .set("Content-Range", "bytes " + first + "-" + (end - 1) + "/" + object.length);
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_PARTIAL, end - first);
            try (OutputStream body = exchange.getResponseBody()) {
                body.write(object, first, end - first);
            }
        });
        server.start();
        return server;
    }

    private void object(byte[] bytes) throws IOException {
        Path file = Files.write(directory.resolve("object"), bytes);
        expect("url", file.toUri());
    }

    private void encrypted(byte[] bytes, String encoding, String key) throws IOException {
        object(bytes);
        expect("encoding", encoding);
        expect("data-key", key);
        expect("associated-data", ReferenceEncoder.ASSOCIATED_DATA);
    }

    private void expect(String name, Object value) throws IOException {
        Files.writeString(ticket.resolve(name), String.valueOf(value));
    }
}
