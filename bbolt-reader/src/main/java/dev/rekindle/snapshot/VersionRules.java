package dev.rekindle.snapshot;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether an etcd starts from a snapshot of a newer version. etcd 3.6 and later reject a newer store ({@code
 * schema.go}, {@code schemaChanges}). 3.5 does not read the store's version. 3.4 rejects every store that has a storage
 * version, as those of 3.6 and later do ({@code mvcc/kvstore.go}, {@code restore}).
 *
 * @param storage the snapshot's storage version; absent in 3.5 and earlier
 * @param cluster the snapshot's cluster version
 */
public record VersionRules(Optional<EtcdMinor> storage, Optional<EtcdMinor> cluster) {
    private static final EtcdMinor FIRST_TO_CHECK_VERSION = new EtcdMinor(3, 6);
    private static final EtcdMinor LAST_TO_REFUSE_ALL = new EtcdMinor(3, 4);

    /** Parses the version strings of a snapshot. */
    public static VersionRules of(Optional<String> storage, Optional<String> cluster) {
        return new VersionRules(storage.flatMap(EtcdMinor::parse), cluster.flatMap(EtcdMinor::parse));
    }

    /** The compatibility of a target etcd with a snapshot. */
    public enum Fit {
        /** As new as the snapshot, or newer. */
        FITS,
        /** Older, but it starts. Upstream does not guarantee that. */
        GOES_BACK,
        /** It refuses to start. */
        REFUSED
    }

    /** Returns the newest version recorded in the snapshot, if any. */
    public Optional<EtcdMinor> newest() {
        return Stream.of(storage, cluster).flatMap(Optional::stream).max(EtcdMinor::compareTo);
    }

    /** Returns the snapshot's compatibility with this etcd version. */
    public Fit in(EtcdMinor target) {
        if (newest().isEmpty() || newest().get().compareTo(target) <= 0) {
            return Fit.FITS;
        }
        boolean refuses = target.compareTo(FIRST_TO_CHECK_VERSION) >= 0
                || (target.compareTo(LAST_TO_REFUSE_ALL) <= 0 && storage.isPresent());
        return refuses ? Fit.REFUSED : Fit.GOES_BACK;
    }
}
