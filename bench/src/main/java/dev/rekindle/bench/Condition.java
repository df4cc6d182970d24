package dev.rekindle.bench;

/** The condition under which a process is measured. */
enum Condition {
    /** The input is in the page cache, and memory is unlimited. */
    WARM("warm"),
    /** The page cache was dropped before the process started. */
    COLD("cold"),
    /** Page cache dropped, and the process with its page cache confined to a memory cgroup of 512 MiB. */
    CONFINED("512 MiB cgroup"),
    /** The input is in the page cache, and loopback traffic is limited to {@link LoopbackThrottle#SPEED}. */
    LINKED("1 Gbit/s link");

    /** The limit of {@link #CONFINED} in bytes. */
    static final long CONFINED_BYTES = 512L << 20;

    private final String title;

    Condition(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }
}
