package dev.rekindle.testing.fault;

/** How an incomplete exchange ends. */
public enum ConnectionEnd {
    /** The connection is closed with FIN. */
    CLOSE,
    /** The connection is reset with RST. */
    RESET,
    /** The connection stays open and silent. */
    STALL
}
