package dev.rekindle.objectstore.s3;

/**
 * The part size of an upload. All parts but the last have the same size, as R2 requires.
 *
 * @param inFlight the number of concurrent parts; an upload needs memory for these and one more
 */
record PartSize(int bytes, int inFlight) {
    private static final long MIB = 1 << 20;
    private static final long MIN_BYTES = 8 * MIB;

    /** S3 allows parts of 5 GiB, but a part must fit in an array. */
    private static final long MAX_BYTES = 1024 * MIB;

    /** S3 allows 10,000 parts; a tenth is reserved for objects that are larger than expected. */
    private static final long TARGET_PARTS = 9_000;

    private static final long MEMORY = 64 * MIB;
    private static final int MAX_IN_FLIGHT = 4;
    private static final int MIN_IN_FLIGHT = 2;

    /** Chooses four concurrent parts of 8 MiB for up to 70 GB, and two of 117 MiB for 1 TiB. */
    static PartSize of(long expectedBytes) {
        long even = Math.ceilDiv(Math.max(expectedBytes, 0), TARGET_PARTS);
        long rounded = Math.multiplyExact(Math.ceilDiv(even, MIB), MIB);
        long bytes = Math.min(MAX_BYTES, Math.max(MIN_BYTES, rounded));
        long affordable = MEMORY / bytes - 1;
        return new PartSize(Math.toIntExact(bytes), (int) Math.max(MIN_IN_FLIGHT, Math.min(MAX_IN_FLIGHT, affordable)));
    }
}
