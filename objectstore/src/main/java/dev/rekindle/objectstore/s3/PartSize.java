package dev.rekindle.objectstore.s3;

/**
 * The part size of an upload. All parts but the last have the same size, as R2 requires.
 *
 * @param inFlight the number of concurrent parts; an upload needs memory for these and one more
 */
record PartSize(int bytes, int inFlight) {
    private static final long MIB = 1 << 20;
    private static final long SMALLEST = 8 * MIB;

    /** S3 allows parts of 5 GiB, but a part must fit in an array. */
    private static final long LARGEST = 1024 * MIB;

    /** S3 allows 10,000 parts; a tenth is reserved for objects that are larger than expected. */
    private static final long AIM = 9_000;

    private static final long MEMORY = 64 * MIB;
    private static final int MOST = 4;
    private static final int FEWEST = 2;

    /** Chooses four concurrent parts of 8 MiB for up to 70 GB, and two of 117 MiB for 1 TiB. */
    static PartSize of(long expectedBytes) {
        long even = Math.ceilDiv(Math.max(expectedBytes, 0), AIM);
        long rounded = Math.multiplyExact(Math.ceilDiv(even, MIB), MIB);
        long bytes = Math.min(LARGEST, Math.max(SMALLEST, rounded));
        long affordable = MEMORY / bytes - 1;
        return new PartSize(Math.toIntExact(bytes), (int) Math.max(FEWEST, Math.min(MOST, affordable)));
    }
}
