package dev.rekindle.snapshot;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A minor release of etcd, such as 3.6. It determines whether a server can read a store. */
public record EtcdMinor(int major, int minor) implements Comparable<EtcdMinor> {
    private static final Pattern VERSION = Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})(?:[.+-].*)?");

    private static final int ETCD = 3;

    /** Rejects negative numbers. */
    public EtcdMinor {
        if (major < 0 || minor < 0) {
            throw new IllegalArgumentException(major + "." + minor);
        }
    }

    /** Reads {@code 3.6}, {@code 3.6.4}, {@code v3.6.0-rc.1}; empty when the text is something else. */
    public static Optional<EtcdMinor> parse(String text) {
        Matcher matcher = VERSION.matcher(text);
        return matcher.matches()
                ? Optional.of(new EtcdMinor(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2))))
                : Optional.empty();
    }

    /**
     * Parses the tag of an image such as {@code registry:5000/etcd:v3.6.16@sha256:…}. Returns empty if there is no tag
     * or it is not an etcd 3 release, because a custom image may use its own version numbers.
     */
    public static Optional<EtcdMinor> ofImage(String image) {
        String named = image.split("@", 2)[0];
        int colon = named.lastIndexOf(':');
        return colon <= named.lastIndexOf('/')
                ? Optional.empty()
                : parse(named.substring(colon + 1)).filter(version -> version.major == ETCD);
    }

    @Override
    public int compareTo(EtcdMinor other) {
        int byMajor = Integer.compare(major, other.major);
        return byMajor != 0 ? byMajor : Integer.compare(minor, other.minor);
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
