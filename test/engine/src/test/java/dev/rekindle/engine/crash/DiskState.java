package dev.rekindle.engine.crash;

/**
 * The state of a sandbox after a run.
 *
 * @param visible the state at the final path
 * @param stagings the number of staging directories
 * @param archives the number of exact copies of the old data, including the final path
 * @param digest a digest of the data directory, for counting distinct states
 * @param boot the result of starting etcd on it
 */
record DiskState(VisibleData visible, long stagings, long archives, String digest, BootResult boot) {
    @Override
    public String toString() {
        return "%s, %d stagings, %d copies of the old data, %s".formatted(visible, stagings, archives, boot);
    }
}
