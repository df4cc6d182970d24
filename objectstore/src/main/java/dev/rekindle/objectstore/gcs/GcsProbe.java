package dev.rekindle.objectstore.gcs;

import com.google.api.client.http.HttpResponse;
import dev.rekindle.objectstore.Checksum;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.ProbeRun;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoreProbe.Check;
import dev.rekindle.objectstore.StoreProbe.Finding;
import dev.rekindle.objectstore.StoreProbe.Verdict;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.UUID;

/** Probes a bucket with temporary objects and checks its settings. */
final class GcsProbe {

    private static final Duration TOLERATED_SKEW = Duration.ofMinutes(5);

    private final GcsStore store;
    private final GcsClient client;
    private final ObjectPrefix prefix;
    private final InstantSource clock;
    private final ProbeRun probe;

    GcsProbe(GcsStore store, GcsClient client, ObjectPrefix prefix, InstantSource clock) {
        this.store = store;
        this.probe = new ProbeRun(store);
        this.client = client;
        this.prefix = prefix;
        this.clock = clock;
    }

    StoreProbe run() throws ObjectStoreException {
        ObjectKey key = StoreProbe.key(prefix);
        Optional<StoredObject> stored = put(key);
        if (stored.isPresent()) {
            checkOperations(stored.get());
        }
        checkWrongChecksum(StoreProbe.key(prefix));
        Optional<Duration> skew = skew(key);
        probe.add(clockFinding(skew));
        new BucketFindings(client).all().forEach(probe::add);
        return probe.result(skew);
    }

    /** Starts two uploads to the same new key. The store must reject the second completion. */
    private Optional<StoredObject> put(ObjectKey key) {
        return probe.attempt(Check.PUT, "an object was written", () -> {
            try (Upload first = store.create(key, Metadata.NONE, ProbeRun.CANARY_BYTES);
                    Upload second = store.create(key, Metadata.NONE, ProbeRun.CANARY_BYTES)) {
                first.write(ProbeRun.canary());
                second.write(ProbeRun.canary());
                StoredObject stored = first.complete();
                expectRejection(
                        Check.CREATE_ONLY_PARTS, "the second of two concurrent uploads was rejected", second::complete);
                return stored;
            }
        });
    }

    private void checkOperations(StoredObject stored) {
        probe.checkReads(stored, "size, generation and checksum are reported");
        long other = Long.parseLong(stored.version().value()) + 1;
        expectRejection(
                Check.PINNED_READ,
                "a read of another generation is rejected",
                () -> probe.readLastByte(stored.key(), new ObjectVersion(String.valueOf(other))));
        probe.attempt(Check.LIST, "the object is listed", () -> store.list(prefix));
        expectRejection(Check.CREATE_ONLY, "a write to an existing key is rejected", () -> {
            try (Upload taken = store.create(stored.key(), Metadata.NONE, ProbeRun.CANARY_BYTES)) {
                taken.write(ProbeRun.canary());
                return taken.complete();
            }
        });
        probe.add(checkDelete(stored));
    }

    private Finding checkDelete(StoredObject stored) {
        try {
            store.delete(stored.key(), stored.version());
            return new Finding(Check.DELETE, Verdict.GOOD, "the probe object was deleted by generation");
        } catch (ObjectStoreException e) {
            String reason = String.valueOf(e.getMessage());
            return new Finding(
                    Check.DELETE, reason.endsWith(GcsErrors.PROTECTED) ? Verdict.WARNING : Verdict.BAD, reason);
        }
    }

    /** Uploads with a wrong checksum. If the store accepts that, corruption is detected only after publishing. */
    private void checkWrongChecksum(ObjectKey key) {
        var request =
                new UploadRequest(client, key, Metadata.NONE, UUID.randomUUID().toString());
        String wrong = GcsObjects.base64(Checksum.crc32c(1));
        try {
            ResumableSession session = ResumableSession.begin(client, request);
            try {
                session.finish(ProbeRun.canary(), wrong);
            } catch (ObjectStoreException e) {
                session.cancel();
                throw e;
            }
            probe.add(
                    Check.CHECKSUM,
                    Verdict.WARNING,
                    "a wrong checksum is accepted; uploads are verified after they are published");
            store.delete(key, store.head(key).orElseThrow().version());
        } catch (ObjectStoreException e) {
            boolean refused = String.valueOf(e.getMessage()).endsWith(GcsErrors.DAMAGED);
            probe.add(
                    Check.CHECKSUM,
                    refused ? Verdict.GOOD : Verdict.UNKNOWN,
                    refused ? "a wrong checksum is rejected" : String.valueOf(e.getMessage()));
        }
    }

    /** Compares the Date header of a response with the midpoint of the round trip. */
    private Optional<Duration> skew(ObjectKey key) {
        try {
            Instant before = clock.instant();
            HttpResponse response =
                    client.request("GET", client.objectUrl(key), null).execute();
            Instant after = clock.instant();
            String date = response.getHeaders().getDate();
            response.disconnect();
            if (date == null) {
                return Optional.empty();
            }
            Instant theirs = ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant();
            Instant ours = before.plus(Duration.between(before, after).dividedBy(2));
            return Optional.of(Duration.between(ours, theirs));
        } catch (IOException | DateTimeParseException _) {
            return Optional.empty();
        }
    }

    private static Finding clockFinding(Optional<Duration> skew) {
        if (skew.isEmpty()) {
            return new Finding(Check.CLOCK, Verdict.UNKNOWN, "the store does not report its time");
        }
        long seconds = skew.get().toSeconds();
        return skew.get().abs().compareTo(TOLERATED_SKEW) > 0
                ? new Finding(
                        Check.CLOCK,
                        Verdict.WARNING,
                        "the store's clock is " + seconds
                                + " s ahead of the local clock; set this machine's clock (NTP), tokens and"
                                + " retention depend on it")
                : new Finding(Check.CLOCK, Verdict.GOOD, "the clocks differ by " + Math.abs(seconds) + " s");
    }

    /** Runs a call that must fail its generation precondition. */
    private void expectRejection(Check check, String good, ProbeRun.Operation<?> attempt) {
        try {
            Object _ = attempt.run();
            probe.add(check, Verdict.BAD, "the request was not rejected; this store ignores generations");
        } catch (ObjectStoreException e) {
            boolean refused = switch (e.kind()) {
                case ALREADY_EXISTS, CHANGED, NOT_FOUND -> true;
                case INVALID_RANGE, DENIED, NO_SPACE, UNAVAILABLE, UNSUPPORTED, INTERRUPTED, OUTCOME_UNKNOWN -> false;
            };
            probe.add(check, refused ? Verdict.GOOD : Verdict.UNKNOWN, refused ? good : String.valueOf(e.getMessage()));
        } catch (IOException e) {
            probe.add(check, Verdict.UNKNOWN, String.valueOf(e.getMessage()));
        }
    }
}
