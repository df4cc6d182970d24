package dev.rekindle.snapshot;

/** A page with overflow that is assembled in memory. */
final class WholePage implements SpanningPage {
    private final long page;
    private final long overflow;
    private final long offset;
    private final byte[] bytes;
    private int filled;

    /** Allocates the buffer. The page and its overflow must fit in one array. */
    WholePage(long page, long overflow, int pageSize) {
        this.page = page;
        this.overflow = overflow;
        this.offset = page * pageSize;
        this.bytes = new byte[Math.toIntExact((overflow + 1) * pageSize)];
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
        return bytes.length;
    }

    @Override
    public void accept(byte[] source, int from, int length) {
        System.arraycopy(source, from, bytes, filled, length);
        filled += length;
    }

    /** Returns the page, once it is complete. */
    PageImage image() {
        return new PageImage(bytes, 0, bytes.length, page, offset);
    }
}
