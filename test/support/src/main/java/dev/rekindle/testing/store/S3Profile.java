package dev.rekindle.testing.store;

import dev.rekindle.testing.fault.Fault;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.HttpReply;
import dev.rekindle.testing.fault.RecordedRequest;
import dev.rekindle.testing.fault.S3Call;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Simulations of S3 services that tests cannot reach. Each is MinIO behind a proxy that rejects or ignores what the
 * linked source says the service does.
 */
public enum S3Profile {
    /** Supports everything that Rekindle uses. */
    AWS("Amazon S3", "https://docs.aws.amazon.com/AmazonS3/latest/API/API_Checksum.html"),
    /**
     * Releases before the linked change ignore the condition on multipart uploads. Older ones also keep no checksums.
     */
    CEPH("Ceph RGW", "https://github.com/ceph/ceph/pull/64830"),
    /** Has no full-object CRC32C for multipart uploads. The page does not name the status; 501 is assumed. */
    R2("Cloudflare R2", "https://developers.cloudflare.com/r2/api/s3/api/"),
    /** Treats the completion's checksum as a composite one, and ignores the condition. */
    GARAGE("Garage 1.2", "https://git.deuxfleurs.fr/Deuxfleurs/garage/src/tag/v1.2.0/src/api/s3/multipart.rs"),
    /** Refuses every checksum header, also on a HEAD, and the condition. */
    BACKBLAZE("Backblaze B2", "https://www.backblaze.com/docs/cloud-storage-s3-compatible-api"),
    /** Has only SHA-256 checksums, and refuses the condition. */
    STORAGE_GRID("StorageGRID 12.0", "https://docs.netapp.com/us-en/storagegrid/s3/put-object.html");

    private static final String CRC32C_HEADER = "x-amz-checksum-crc32c";
    private static final String CONDITION = "If-None-Match";

    private final String title;
    private final String source;

    S3Profile(String title, String source) {
        this.title = title;
        this.source = source;
    }

    /** Its name as a link to its source, in Markdown. */
    public String link() {
        return "[" + title + "](" + source + ")";
    }

    /** Starts it in front of the shared MinIO. The caller closes it. */
    public FaultServer start() {
        return FaultServer.inFrontOf(Minio.shared().endpoint()).otherwise(this::answer);
    }

    private Optional<Fault> answer(RecordedRequest request) {
        boolean completes = S3Call.COMPLETE_UPLOAD.match().matchesPattern(request);
        if (has(request, CONDITION) && (this == GARAGE || (this == CEPH && completes))) {
            // The header is signed and cannot be removed. It has no effect on an unused key.
            Minio.shared().requests().sendOrFail(S3Request.of("DELETE", request.path()));
        }
        return switch (this) {
            case AWS -> Optional.empty();
            case CEPH -> Optional.of(Fault.real().withoutHeader(CRC32C_HEADER).withoutHeader("x-amz-checksum-type"));
            case R2 -> refusal(has(request, "x-amz-checksum-type"), 501, "NotImplemented");
            case GARAGE -> refusal(completes && has(request, CRC32C_HEADER), 400, "InvalidDigest");
            case BACKBLAZE ->
                refusal(
                                has(request, CRC32C_HEADER, "x-amz-checksum-mode", "x-amz-checksum-algorithm"),
                                400,
                                "InvalidArgument")
                        .or(() -> refusal(has(request, CONDITION), 501, "NotImplemented"));
            case STORAGE_GRID ->
                refusal(has(request, CRC32C_HEADER, "x-amz-checksum-algorithm", CONDITION), 501, "XNotImplemented");
        };
    }

    private static boolean has(RecordedRequest request, String... headers) {
        return Stream.of(headers).anyMatch(name -> request.header(name).isPresent());
    }

    private static Optional<Fault> refusal(boolean refuses, int status, String code) {
        return refuses ? Optional.of(Fault.reply(HttpReply.s3Error(status, code))) : Optional.empty();
    }
}
