package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.ReadTicket;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.net.NameResolution;
import dev.rekindle.objectstore.net.TrustedCas;
import dev.rekindle.objectstore.text.UrlPath;
import java.nio.channels.ReadableByteChannel;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/**
 * A bucket in Amazon S3 or an S3-compatible store.
 *
 * <p>A version is the ETag, preceded by the version ID in a versioned bucket. Listings return only ETags. These still
 * pin reads and deletes, but do not equal the versions from {@link #head}.
 *
 * <p>An upload buffers only the parts in flight: 64 MiB for objects of up to 100 GB. Transfers run on virtual threads
 * that end with the upload.
 */
public final class S3Store implements ObjectStore {
    private final S3Options options;
    private final Clock clock;
    private final RotatingCredentials keys;
    private final S3Client client;
    private final S3Presigner presigner;
    private final S3Calls calls;
    private final S3Requests requests;
    private final HeadRequests heads;

    private S3Store(S3Options options, RotatingCredentials keys, S3Client client, Clock clock) {
        this.options = options;
        this.clock = clock;
        this.keys = keys;
        this.client = client;
        this.presigner = S3Clients.presigner(options, keys);
        var errors = new S3Errors(options, new SecretFilter(keys, options), clock);
        this.calls = new S3Calls(
                client,
                keys,
                errors,
                "s3://" + options.bucket() + "/"
                        + UrlPath.escaped(options.prefix().value()));
        this.requests = new S3Requests(options);
        this.heads = new HeadRequests(calls, requests);
    }

    /**
     * Opens a store without connecting.
     *
     * @throws ObjectStoreException if the file of the certificate authority cannot be used
     * @throws IllegalArgumentException if the options contradict each other
     */
    public static S3Store open(S3Options options) throws ObjectStoreException {
        return open(options, NameResolution.SYSTEM, Clock.systemUTC());
    }

    /** Opens a store with a custom resolver and clock. */
    static S3Store open(S3Options options, NameResolution resolution, Clock clock) throws ObjectStoreException {
        S3Options usable = options.withConnection(options.connection().reachable(resolution));
        RotatingCredentials keys = CredentialSources.keys(usable);
        return new S3Store(usable, keys, S3Clients.client(usable, keys, resolution, clock), clock);
    }

    /**
     * Asks the store whether it refuses requests that are signed for the configured region.
     *
     * @throws ObjectStoreException if the store does not respond
     */
    public boolean refusesRegion() throws ObjectStoreException {
        try {
            calls.send(s3 -> s3.listObjectsV2(request -> request.bucket(options.bucket())
                    .prefix(options.prefix().value())
                    .maxKeys(1)));
            return false;
        } catch (AwsServiceException e) {
            return S3ServiceErrors.isWrongRegion(e);
        } catch (SdkException e) {
            throw calls.errors().explain("open", location(), e);
        }
    }

    @Override
    public String location() {
        return calls.location();
    }

    @Override
    public Upload create(ObjectKey key, Metadata metadata, long expectedBytes) throws ObjectStoreException {
        checkMetadataSize(metadata);
        var upload = new S3Upload(
                calls, requests, heads, UploadAttempt.at(key, metadata, clock.instant()), PartSize.of(expectedBytes));
        if (heads.find(key).isPresent()) {
            throw S3Publisher.alreadyExists(calls.locationOf(key));
        }
        return upload;
    }

    @Override
    public Optional<StoredObject> head(ObjectKey key) throws ObjectStoreException {
        return heads.find(key).map(HeadResult::object);
    }

    /** {@inheritDoc} An S3 listing returns only the ETag, even in a versioned bucket. */
    @Override
    public boolean stands(StoredObject seen) throws ObjectStoreException {
        S3Version meant = S3Version.parse(seen.version());
        return head(seen.key())
                .filter(found -> S3Version.parse(found.version()).matches(meant) && found.size() == seen.size())
                .isPresent();
    }

    @Override
    public ReadableByteChannel read(ObjectKey key, ObjectVersion version, ByteRange range) throws ObjectStoreException {
        return S3Range.open(calls, requests, heads, key, S3Version.parse(version), range);
    }

    @Override
    public ObjectPage list(ObjectPrefix prefix) throws ObjectStoreException {
        return new S3Listing(calls, options).page(prefix, Optional.empty());
    }

    @Override
    public ObjectPage list(ObjectPrefix prefix, PageToken token) throws ObjectStoreException {
        return new S3Listing(calls, options).page(prefix, Optional.of(token));
    }

    @Override
    public void delete(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        new VersionDeleter(calls, requests).deleteUnlessLocked(key, heads.require(key, version), clock.instant());
    }

    /** {@inheritDoc} It expires with temporary credentials, and after seven days at the latest. */
    @Override
    public ReadTicket ticket(ObjectKey key, ObjectVersion version, Duration life) throws ObjectStoreException {
        HeadResult seen = heads.require(key, version);
        try {
            S3Connection connection = options.connection();
            return new S3Tickets(presigner, keys, requests, clock)
                    .ticket(key, seen.version(), life)
                    .via(connection.proxyUrl(), TrustedCas.forTicket(connection.trustedCas()));
        } catch (SdkException e) {
            throw calls.errors().explain("sign a ticket for", calls.locationOf(key), e);
        }
    }

    @Override
    public StoreProbe probe(ObjectPrefix prefix) throws ObjectStoreException {
        return new S3Probe(this, calls, requests, heads, clock).run(prefix);
    }

    /** {@inheritDoc} A lifecycle rule of the bucket ({@code AbortIncompleteMultipartUpload}) does the same without a sweep. */
    @Override
    public int sweep(ObjectPrefix prefix, Duration age) throws ObjectStoreException {
        return new StaleMultipartUploads(calls, options, clock).run(prefix, age);
    }

    @Override
    public void close() {
        presigner.close();
        client.close();
        keys.close();
    }

    @Override
    public String toString() {
        return "S3Store[" + location() + "]";
    }

    /** Checks the metadata size, including the attempt ID. */
    private static void checkMetadataSize(Metadata metadata) throws ObjectStoreException {
        int bytes = UploadAttempt.BYTES;
        for (var each : metadata.values().entrySet()) {
            bytes += each.getKey().length() + each.getValue().length();
        }
        if (bytes > Metadata.MAX_BYTES) {
            throw new ObjectStoreException(
                    Kind.UNSUPPORTED,
                    "the metadata has " + (bytes - UploadAttempt.BYTES) + " bytes, but S3 allows "
                            + (Metadata.MAX_BYTES - UploadAttempt.BYTES) + " in addition to the upload ID");
        }
    }
}
