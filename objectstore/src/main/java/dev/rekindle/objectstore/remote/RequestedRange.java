package dev.rekindle.objectstore.remote;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One range of bytes, both ends included (RFC 9110, 14). */
record RequestedRange(long first, long last) {
    private static final Pattern SYNTAX = Pattern.compile("bytes=([0-9]{1,18})-([0-9]{0,18})");

    /**
     * Parses a Range header. Returns empty if it is missing or not understood, as the RFC requires. Fails with {@code
     * INVALID_RANGE} if it starts past the end.
     */
    static Optional<RequestedRange> of(Optional<String> header, long size) throws ObjectStoreException {
        Matcher matcher = SYNTAX.matcher(header.orElse(""));
        if (!matcher.matches()) {
            return Optional.empty();
        }
        long first = Long.parseLong(matcher.group(1));
        long last = matcher.group(2).isEmpty() ? Long.MAX_VALUE : Long.parseLong(matcher.group(2));
        if (last < first) {
            return Optional.empty();
        }
        if (first >= size) {
            throw new ObjectStoreException(
                    Kind.INVALID_RANGE, "the object has " + size + " bytes, offset " + first + " is past the end");
        }
        return Optional.of(new RequestedRange(first, Math.min(last, size - 1)));
    }

    long length() {
        return last - first + 1;
    }

    String contentRange(long size) {
        return "bytes " + first + "-" + last + "/" + size;
    }
}
