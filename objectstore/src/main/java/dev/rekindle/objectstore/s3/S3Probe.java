package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.ProbeRun;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoreProbe.Check;
import dev.rekindle.objectstore.StoreProbe.Finding;
import dev.rekindle.objectstore.StoreProbe.Verdict;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/** Probes a bucket with temporary objects and checks its settings. */
final class S3Probe {

    private static final Duration NOTABLE_SKEW = Duration.ofMinutes(1);

    private final S3Store store;
    private final S3Calls calls;
    private final S3Requests requests;
    private final HeadRequests heads;
    private final Clock clock;
    private final ProbeRun probe;
    private boolean isMinio;

    S3Probe(S3Store store, S3Calls calls, S3Requests requests, HeadRequests heads, Clock clock) {
        this.store = store;
        this.probe = new ProbeRun(store);
        this.calls = calls;
        this.requests = requests;
        this.heads = heads;
        this.clock = clock;
    }

    StoreProbe run(ObjectPrefix prefix) throws ObjectStoreException {
        Optional<Duration> skew = checkList(prefix);
        ObjectKey key = StoreProbe.key(prefix);
        Optional<StoredObject> stored = probe.put("an object was written and checked", () -> unlockedUpload(key));
        if (stored.isPresent()) {
            checkOperations(stored.get(), prefix);
        }
        skew.ifPresent(this::clock);
        new BucketSettings(calls, requests.options(), prefix, isMinio)
                .findings()
                .forEach(probe::add);
        return probe.result(skew);
    }

    /** Lists the prefix. AccessDenied becomes a finding; an unreachable store or invalid credentials end the probe. */
    private Optional<Duration> checkList(ObjectPrefix prefix) throws ObjectStoreException {
        try {
            ListObjectsV2Response page = calls.send(client -> client.listObjectsV2(
                    request -> request.bucket(requests.options().bucket())
                            .prefix(requests.options().prefix().value() + prefix.value())
                            .maxKeys(1)));
            isMinio = page.sdkHttpResponse()
                    .firstMatchingHeader("Server")
                    .orElse("")
                    .startsWith("MinIO");
            probe.add(Check.LIST, Verdict.GOOD, "objects below the prefix are listed");
            return S3Errors.skew(page.sdkHttpResponse(), clock);
        } catch (SdkException e) {
            ObjectStoreException explained = calls.errors().explain("probe", calls.location() + prefix, e);
            if (!(e instanceof AwsServiceException service)
                    || !S3Errors.code(service).equals("AccessDenied")) {
                throw explained;
            }
            probe.add(Check.LIST, Verdict.BAD, String.valueOf(explained.getMessage()));
            return Optional.empty();
        }
    }

    private Upload unlockedUpload(ObjectKey key) {
        S3Requests unlocked = new S3Requests(
                requests.options().withWriting(requests.options().writing().withoutRetention()));
        var attempt = UploadAttempt.at(key, Metadata.NONE, clock.instant());
        return new S3Upload(calls, unlocked, heads, attempt, PartSize.of(ProbeRun.CANARY_BYTES));
    }

    private void checkOperations(StoredObject stored, ObjectPrefix prefix) throws ObjectStoreException {
        var trials = new ConditionalWriteProbe(
                calls, requests, heads, clock, ProbeRun.canary().array());
        try {
            probe.checkReads(stored, "size, version and metadata are reported");
            probe.add(pinned(stored));
            trials.createOnly(stored).forEach(probe::add);
            probe.add(trials.checksums(StoreProbe.key(prefix)));
        } finally {
            probe.add(checkDelete(stored));
        }
    }

    private Finding pinned(StoredObject stored) {
        var other = new S3Version(Optional.empty(), "0123456789abcdef0123456789abcdef");
        try (ReadableByteChannel channel = store.read(stored.key(), other.toVersion(), ByteRange.ALL)) {
            return new Finding(
                    Check.PINNED_READ, Verdict.BAD, "a read of another version is not rejected (" + channel + ")");
        } catch (IOException e) {
            boolean refused = e instanceof ObjectStoreException explained && explained.kind() == Kind.CHANGED;
            return refused
                    ? new Finding(Check.PINNED_READ, Verdict.GOOD, "a read of another version is rejected")
                    : new Finding(Check.PINNED_READ, Verdict.BAD, String.valueOf(e.getMessage()));
        }
    }

    /** Deletes the probe object, and the extra versions if the store ignored conditional writes. */
    private Finding checkDelete(StoredObject stored) {
        try {
            store.delete(
                    stored.key(),
                    heads.find(stored.key()).orElseThrow().object().version());
            for (int i = 0;
                    i < ConditionalWriteProbe.OVERWRITES
                            && heads.find(stored.key()).isPresent();
                    i++) {
                store.delete(
                        stored.key(),
                        heads.find(stored.key()).orElseThrow().object().version());
            }
            return new Finding(Check.DELETE, Verdict.GOOD, "the probe object was deleted by version");
        } catch (ObjectStoreException e) {
            return new Finding(
                    Check.DELETE,
                    isLocked(stored.key()) ? Verdict.WARNING : Verdict.BAD,
                    String.valueOf(e.getMessage()));
        }
    }

    /** A bucket's default retention also locks the probe object. */
    private boolean isLocked(ObjectKey key) {
        try {
            return heads.find(key).flatMap(HeadResult::lockedUntil).isPresent();
        } catch (ObjectStoreException e) {
            return false;
        }
    }

    private void clock(Duration skew) {
        boolean notable = skew.abs().compareTo(NOTABLE_SKEW) > 0;
        probe.add(
                Check.CLOCK,
                notable ? Verdict.WARNING : Verdict.GOOD,
                notable
                        ? "the store's clock is " + skew.abs().toSeconds() + " s "
                                + (skew.isNegative() ? "behind" : "ahead of")
                                + " the local clock; synchronize them (NTP)"
                        : "the store's clock matches the local clock");
    }
}
