package dev.rekindle.objectstore.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreContract;
import dev.rekindle.objectstore.ObjectStoreContract.Limit;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.ReadTicket;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.fault.TcpFault;
import dev.rekindle.testing.fault.TcpFaultProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemoteStoreIT {
    private static final ObjectKey KEY = new ObjectKey("ns/cluster/one.db");

    @TempDir
    private Path directory;

    private final AtomicReference<Instant> time = new AtomicReference<>(Instant.now());
    private final InstantSource clock = time::get;
    private final AtomicInteger directories = new AtomicInteger();
    private ServedDirectory.Tls tls;
    private ServedDirectory served;

    @BeforeEach
    void serve() {
        tls = ServedDirectory.Tls.of("served", directory);
        served = new ServedDirectory(directory.resolve("root"), tls, clock);
    }

    @AfterEach
    void end() {
        served.close();
    }

    @TestFactory
    Stream<DynamicTest> satisfiesContract() {
        return new ObjectStoreContract(
                        () -> {
                            served.close();
                            served = new ServedDirectory(
                                    directory.resolve("root-" + directories.incrementAndGet()), tls, clock);
                            return served.store();
                        },
                        Optional.of(tls.trust()),
                        Limit.DROPS_METADATA)
                .tests();
    }

    @Test
    void uploadsSeveralChunksAndReadsAnyRange() throws IOException {
        byte[] bytes = bytes(2 * StoreServer.PIECE + 12_345);
        try (ObjectStore store = served.store()) {
            StoredObject stored = put(store, bytes);

            assertThat(stored.size()).isEqualTo(bytes.length);
            assertThat(Files.readAllBytes(served.root().resolve(KEY.value()))).isEqualTo(bytes);
            assertThat(read(store, stored, ByteRange.ALL)).isEqualTo(bytes);
            int first = StoreServer.PIECE - 7;
            assertThat(read(store, stored, new ByteRange(first, StoreServer.PIECE + 20L)))
                    .isEqualTo(Arrays.copyOfRange(bytes, first, first + StoreServer.PIECE + 20));
        }
    }

    @Test
    void stalledUnsignedUploadsAreClosedWithoutBlockingOthers() throws IOException {
        var stalled = new ArrayList<Socket>();
        try (RemoteStore store = served.store()) {
            for (int i = 0; i < 150; i++) {
                Socket socket =
                        tls.trust().getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), served.port());
                stalled.add(socket);
                socket.setSoTimeout(40_000);
                socket.getOutputStream()
                        .write("PUT /uploads HTTP/1.1\r\nHost: a\r\nContent-Length: 4194304\r\n\r\nsome"
                                .getBytes(StandardCharsets.US_ASCII));
            }

            assertThat(put(store, bytes(10)).size()).isEqualTo(10);
            assertThat(stalled.getLast().getInputStream().read()).isEqualTo(-1);
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    /** Retries after lost responses take effect only once. */
    @Test
    void retriesOverBrokenConnections() throws IOException {
        byte[] bytes = bytes(3 * StoreServer.PIECE);
        for (long at : List.of(100L, 5_000L, StoreServer.PIECE + 50_000L, 2L * StoreServer.PIECE + 20_000L)) {
            StoredObject stored;
            try (TcpFaultProxy proxy = TcpFaultProxy.inFrontOf(served.port())
                            .arm(TcpFault.reset(TcpFault.Direction.TO_SERVER, at));
                    ObjectStore store = served.store(proxy.port())) {
                stored = put(store, bytes);
                assertThat(proxy.injectedFaults()).isPositive();
            }
            try (TcpFaultProxy proxy = TcpFaultProxy.inFrontOf(served.port())
                            .arm(TcpFault.close(TcpFault.Direction.TO_CLIENT, at));
                    ObjectStore store = served.store(proxy.port())) {
                assertThat(read(store, stored, ByteRange.ALL))
                        .as("broken after %d", at)
                        .isEqualTo(bytes);
                assertThat(proxy.injectedFaults()).isPositive();
                store.delete(KEY, stored.version());
            }
        }
        assertNothingIsLeft();
    }

    @Core
    @Test
    void storesNothingIfServerRestartsDuringUpload() throws IOException {
        try (ObjectStore store = served.store();
                Upload upload = store.create(KEY, Metadata.NONE, 10)) {
            upload.write(ByteBuffer.wrap(bytes(StoreServer.PIECE)));
            served.restart();
            assertKind(Kind.UNAVAILABLE, () -> {
                upload.write(ByteBuffer.wrap(bytes(StoreServer.PIECE)));
                return upload;
            });
        }
        assertNothingIsLeft();
        try (ObjectStore store = served.store()) {
            assertThat(put(store, bytes(10)).size()).isEqualTo(10);
        }
    }

    @Test
    void reportsUnknownOutcomeOfUnansweredCompletion() throws IOException {
        try (ObjectStore store = served.store();
                Upload upload = store.create(KEY, Metadata.NONE, 10)) {
            upload.write(ByteBuffer.wrap(bytes(StoreServer.PIECE)));
            served.stop();

            assertKind(Kind.OUTCOME_UNKNOWN, upload::complete);
        }
    }

    @Test
    void completionIsIdempotent() throws IOException {
        var uploads = new PendingUploads(4, Duration.ofMinutes(10), clock);
        try (ObjectStore store = FileStore.open(served.root())) {
            String id = uploads.start(() -> store.create(KEY, Metadata.NONE, 4));
            uploads.write(id, 0, ByteBuffer.wrap(new byte[] {1, 2}));
            uploads.write(id, 0, ByteBuffer.wrap(new byte[] {1, 2}));
            uploads.write(id, 2, ByteBuffer.wrap(new byte[] {3}));
            String crc = String.format("%08x", crc32c(new byte[] {1, 2, 3}));

            assertThat(uploads.complete(id, 3, crc)).isEqualTo(uploads.complete(id, 3, crc));
            assertThat(store.head(KEY).orElseThrow().size()).isEqualTo(3);
        }
    }

    /** An open file still uses space after deletion, and on NFS keeps a name. */
    @Core
    @Test
    void closesFileOfCompletedUpload() throws IOException {
        try (ObjectStore store = served.store()) {
            StoredObject stored = put(store, bytes(100));
            store.delete(KEY, stored.version());
            try (Upload upload = store.create(KEY, Metadata.NONE, 10)) {
                upload.write(ByteBuffer.wrap(bytes(10)));
            }
        }
        List<String> open = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path file : files) {
                if (Files.isSymbolicLink(file)) {
                    open.add(target(file));
                }
            }
        }
        assertThat(open).noneMatch(file -> file.startsWith(served.root().toString()));
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    /** A completion that times out is retried and returns the same result. */
    @Test
    void slowCompletionDoesNotBlockOthers() throws Exception {
        var hold = new CountDownLatch(1);
        var slow = new PendingUploads(4, Duration.ofMinutes(10), clock);
        try (ObjectStore store = FileStore.open(served.root());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            String id = slow.start(() -> new SlowUpload(store.create(KEY, Metadata.NONE, 1), hold));
            String crc = String.format("%08x", crc32c(new byte[0]));
            Future<StoredObject> first = threads.submit(() -> slow.complete(id, 0, crc));
            Future<StoredObject> second = threads.submit(() -> slow.complete(id, 0, crc));

            slow.start(() -> store.create(new ObjectKey("ns/cluster/two.db"), Metadata.NONE, 1));
            assertThat(first.isDone()).isFalse();
            hold.countDown();
            assertThat(first.get()).isEqualTo(second.get());
            slow.close();
        }
    }

    private record SlowUpload(Upload upload, CountDownLatch hold) implements Upload {
        @Override
        public ObjectKey key() {
            return upload.key();
        }

        @Override
        public void write(ByteBuffer bytes) throws ObjectStoreException {
            upload.write(bytes);
        }

        @Override
        public Optional<Path> staged() {
            return upload.staged();
        }

        @Override
        public StoredObject complete() throws ObjectStoreException {
            try {
                hold.await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            return upload.complete();
        }

        @Override
        public void abort() throws ObjectStoreException {
            upload.abort();
        }

        @Override
        public void close() throws ObjectStoreException {
            upload.close();
        }
    }

    @Test
    void rejectsMismatchedUpload() throws IOException {
        var uploads = new PendingUploads(4, Duration.ofMinutes(10), clock);
        try (ObjectStore store = FileStore.open(served.root())) {
            for (List<Object> wrong : List.<List<Object>>of(List.of(2L, "00000000"), List.of(3L, "00000000"))) {
                String id = uploads.start(() -> store.create(KEY, Metadata.NONE, 4));
                uploads.write(id, 0, ByteBuffer.wrap(new byte[] {1, 2, 3}));
                assertKind(
                        Kind.UNAVAILABLE,
                        () -> uploads.complete(id, (long) wrong.getFirst(), (String) wrong.getLast()));
                assertKind(
                        Kind.UNAVAILABLE,
                        () -> uploads.complete(id, (long) wrong.getFirst(), (String) wrong.getLast()));
            }
            String id = uploads.start(() -> store.create(KEY, Metadata.NONE, 4));
            assertKind(Kind.UNAVAILABLE, () -> {
                uploads.write(id, 5, ByteBuffer.wrap(new byte[] {1}));
                return id;
            });
            uploads.close();
        }
        assertNothingIsLeft();
    }

    @Test
    void discardsIdleUploads() throws IOException {
        var uploads = new PendingUploads(2, Duration.ofMinutes(10), clock);
        try (ObjectStore store = FileStore.open(served.root())) {
            uploads.start(() -> store.create(KEY, Metadata.NONE, 4));
            uploads.start(() -> store.create(KEY, Metadata.NONE, 4));
            assertKind(Kind.UNAVAILABLE, () -> uploads.start(() -> store.create(KEY, Metadata.NONE, 4)));

            time.set(time.get().plus(Duration.ofMinutes(11)));
            uploads.start(() -> store.create(KEY, Metadata.NONE, 4));
            uploads.close();
        }
        assertNothingIsLeft();
    }

    @Core
    @Test
    void timesOutWithoutResponse() {
        try (TcpFaultProxy proxy = TcpFaultProxy.inFrontOf(served.port())
                .arm(new TcpFault(
                        TcpFault.Direction.TO_CLIENT, 0, TcpFault.Action.FREEZE, TcpFault.Scope.EACH_CONNECTION))) {
            RemoteOptions impatient = new RemoteOptions(
                    URI.create("https://127.0.0.1:" + proxy.port()),
                    "pvc://backups/",
                    tls.ca(),
                    ServedDirectory.SECRET,
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(2));
            try (ObjectStore store = RemoteStore.open(impatient, clock)) {
                long begin = System.nanoTime();
                assertKind(Kind.UNAVAILABLE, () -> store.head(KEY));
                assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofMinutes(1));
            }
        }
    }

    @Test
    void revealsNothingWithoutSecret() {
        SharedSecret other = SharedSecret.random();
        try (ObjectStore store = RemoteStore.open(served.options(served.port(), other, Duration.ofSeconds(5)), clock)) {
            assertKind(Kind.DENIED, () -> store.head(KEY));
            assertKind(Kind.DENIED, () -> store.list(ObjectPrefix.ROOT));
            assertKind(Kind.DENIED, () -> store.create(KEY, Metadata.NONE, 1));
        }
    }

    @Test
    void rejectsUntrustedCertificate() {
        ServedDirectory.Tls others = ServedDirectory.Tls.of("others", directory.resolve("root"));
        var options = new RemoteOptions(
                URI.create("https://127.0.0.1:" + served.port()),
                "pvc://backups/",
                others.ca(),
                ServedDirectory.SECRET,
                Duration.ofMinutes(1),
                Duration.ofMillis(1));
        try (ObjectStore store = RemoteStore.open(options, clock)) {
            assertThatExceptionOfType(ObjectStoreException.class)
                    .isThrownBy(() -> store.head(KEY))
                    .withMessageContaining("PKIX")
                    .withMessageNotContaining("Signature");
        }
    }

    /** A ticket is valid for one request, and any change invalidates it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "one.db=>two.db",
                "one.db=>../../tls/x",
                "version==>version=1",
                "X-Rekindle-Expires=600=>X-Rekindle-Expires=601",
                "/object?=>/head?",
                "&X-Rekindle-Signature==>&X-Rekindle-Signature=0",
                "&X-Rekindle-Signature=.*=>",
                "key==>prefix=&key=",
                "/object=>/./object",
                "/object=>//object"
            })
    void rejectsModifiedTicket(String change) throws Exception {
        try (ObjectStore store = served.store()) {
            StoredObject stored = put(store, bytes(100));
            put(store, new ObjectKey("ns/cluster/two.db"), bytes(100));
            ReadTicket ticket = store.ticket(KEY, stored.version(), Duration.ofMinutes(10));
            String[] parts = change.split("=>", -1);
            String changed = ticket.url().toString().replaceFirst(parts[0].replace("?", "\\?"), parts[1]);

            assertThat(changed).isNotEqualTo(ticket.url().toString());
            assertThat(status("GET", URI.create(changed))).isIn(403, 404);
            assertThat(status("DELETE", ticket.url())).isEqualTo(403);
            assertThat(status("GET", ticket.url())).isEqualTo(200);
        }
    }

    @Test
    void ticketExpiresByServerClock() throws Exception {
        try (ObjectStore store = served.store()) {
            StoredObject stored = put(store, bytes(100));
            ReadTicket ticket = store.ticket(KEY, stored.version(), Duration.ofMinutes(10));
            time.set(ticket.expires().orElseThrow());
            assertThat(status("GET", ticket.url())).isEqualTo(200);
            time.set(ticket.expires().orElseThrow().plusSeconds(1));
            assertThat(status("GET", ticket.url())).isEqualTo(403);
            time.set(ticket.expires().orElseThrow().minus(Duration.ofHours(1)));
            assertThat(status("GET", ticket.url())).as("signed in the future").isEqualTo(403);
        }
    }

    @Core
    @Test
    void reportsClockSkew() throws IOException {
        try (ObjectStore store = RemoteStore.open(
                served.options(served.port(), ServedDirectory.SECRET, Duration.ofMillis(1)),
                () -> clock.instant().plus(Duration.ofHours(2)))) {
            assertThatExceptionOfType(ObjectStoreException.class)
                    .isThrownBy(() -> store.head(KEY))
                    .withMessageContaining("clocks differ");
        }
    }

    @Test
    void leaksNoSecret() throws IOException {
        String secret = ServedDirectory.SECRET.base64();
        try (RemoteStore store = served.store()) {
            StoredObject stored = put(store, bytes(10));
            served.stop();
            var shown = new StringBuilder(store + " " + store.location());
            for (Callable<?> call : List.<Callable<?>>of(
                    () -> store.head(KEY),
                    () -> store.ticket(KEY, stored.version(), Duration.ofMinutes(1)),
                    () -> store.list(ObjectPrefix.ROOT))) {
                try {
                    call.call();
                } catch (Exception e) {
                    for (Throwable one = e; one != null; one = one.getCause()) {
                        shown.append(one);
                    }
                }
            }
            shown.append(served.options(1, ServedDirectory.SECRET, Duration.ofSeconds(1)));
            assertThat(shown).contains("does not respond").doesNotContain(secret, "Signature");
        }
    }

    private int status(String method, URI url) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newBuilder().sslContext(tls.trust()).build()) {
            return client.send(
                            HttpRequest.newBuilder(url)
                                    .method(method, HttpRequest.BodyPublishers.noBody())
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    private void assertNothingIsLeft() throws IOException {
        try (Stream<Path> files = Files.walk(served.root())) {
            assertThat(files.filter(Files::isRegularFile)).isEmpty();
        }
    }

    private static void assertKind(Kind kind, Callable<?> call) {
        assertThatExceptionOfType(ObjectStoreException.class)
                .isThrownBy(call::call)
                .satisfies(e -> assertThat(e.kind()).as("%s", e).isEqualTo(kind));
    }

    private static StoredObject put(ObjectStore store, byte[] bytes) throws IOException {
        return put(store, KEY, bytes);
    }

    private static StoredObject put(ObjectStore store, ObjectKey key, byte[] bytes) throws IOException {
        try (Upload upload = store.create(key, Metadata.NONE, bytes.length)) {
            upload.write(ByteBuffer.wrap(bytes));
            return upload.complete();
        }
    }

    private static byte[] read(ObjectStore store, StoredObject object, ByteRange range) throws IOException {
        try (var channel = store.read(object.key(), object.version(), range)) {
            return Channels.newInputStream(channel).readAllBytes();
        }
    }

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private static long crc32c(byte[] bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return crc.getValue();
    }
}
