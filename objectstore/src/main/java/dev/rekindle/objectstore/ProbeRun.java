package dev.rekindle.objectstore;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The steps that the probes of all stores share, and their findings so far. */
public final class ProbeRun {
    /** The size of the temporary object. */
    public static final int CANARY_BYTES = 4096;

    private final ObjectStore store;
    private final List<StoreProbe.Finding> findings = new ArrayList<>();

    /** A store operation under test. */
    public interface Operation<T> {
        T run() throws IOException;
    }

    public ProbeRun(ObjectStore store) {
        this.store = store;
    }

    /** Returns the content of the temporary object. */
    public static ByteBuffer canary() {
        return ByteBuffer.allocate(CANARY_BYTES);
    }

    /** Runs an operation that must succeed, and returns its result if it does. */
    public <T> Optional<T> attempt(StoreProbe.Check check, String good, Operation<T> operation) {
        try {
            T result = operation.run();
            add(check, StoreProbe.Verdict.GOOD, good);
            return Optional.of(result);
        } catch (IOException e) {
            add(check, StoreProbe.Verdict.BAD, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** Writes the temporary object with the upload that {@code start} returns. */
    public Optional<StoredObject> put(String good, Operation<Upload> start) {
        return attempt(StoreProbe.Check.PUT, good, () -> {
            try (Upload upload = start.run()) {
                upload.write(canary());
                return upload.complete();
            }
        });
    }

    /** Checks that the temporary object can be found and read. */
    public void checkReads(StoredObject stored, String goodHead) {
        attempt(StoreProbe.Check.HEAD, goodHead, () -> store.head(stored.key()).orElseThrow());
        attempt(StoreProbe.Check.READ, "a range can be read", () -> readLastByte(stored.key(), stored.version()));
    }

    /** Reads the last byte of the temporary object, and returns the number of bytes read. */
    public int readLastByte(ObjectKey key, ObjectVersion version) throws IOException {
        try (ReadableByteChannel channel = store.read(key, version, new ByteRange(CANARY_BYTES - 1, 1))) {
            return channel.read(ByteBuffer.allocate(1));
        }
    }

    public void add(StoreProbe.Check check, StoreProbe.Verdict verdict, String detail) {
        add(new StoreProbe.Finding(check, verdict, detail));
    }

    public void add(StoreProbe.Finding finding) {
        findings.add(finding);
    }

    /** Returns the findings in the order of their checks. */
    public StoreProbe result(Optional<Duration> clockSkew) {
        return new StoreProbe(
                store.location(),
                findings.stream()
                        .sorted(Comparator.comparing(StoreProbe.Finding::check))
                        .toList(),
                clockSkew);
    }
}
