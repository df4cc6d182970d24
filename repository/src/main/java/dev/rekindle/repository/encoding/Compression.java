package dev.rekindle.repository.encoding;

/** The compression of a stored object. See docs/decisions for the measurements. */
public enum Compression {
    /** No compression. */
    NONE(""),
    /** Multi-member gzip. */
    GZIP(".gz");

    private final String suffix;

    Compression(String suffix) {
        this.suffix = suffix;
    }

    String suffix() {
        return suffix;
    }
}
