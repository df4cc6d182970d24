package dev.rekindle.snapshot;

/** A page with overflow that is assembled in memory. */
final class WholePage implements SpanningPage {
    private final long page;
    private final long overflow;
    private final long offset;
    private final long size;
    private final byte[] bytes;
    private int filled;

    /** Assembles the page at the start of {@code bytes}, which must have room for all its overflow. */
    WholePage(long page, long overflow, int pageSize, byte[] bytes) {
        this.page = page;
        this.overflow = overflow;
        this.offset = page * pageSize;
        this.size = (overflow + 1) * pageSize;
        this.bytes = bytes;
    }

    @Override
    public long page() {
        return page;
    }

    @Override
    public long overflow() {
        return overflow;
    }

    @Override
    public long memory() {
        return size;
    }

    @Override
    public void accept(byte[] source, int from, int length) {
        System.arraycopy(source, from, bytes, filled, length);
        filled += length;
    }

    /** Returns the page, once it is complete. */
    PageImage image() {
        return new PageImage(bytes, 0, size, page, offset);
    }
}
