package dev.rekindle.localize.source;

import dev.rekindle.localize.failure.RestoreException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Interprets the response to a GET of bytes {@code first} to {@code last}. */
record RangeResponseCheck(String object, long first, long last, Optional<ObjectHead> pinned) implements ResponseCheck {
    private static final int PARTIAL = 206;
    private static final int OK = 200;
    private static final int NOT_SATISFIABLE = 416;

    @Override
    public Body body(int status, ResponseHeaders headers) {
        if (status == PARTIAL) {
            Optional<ContentRange> range = ContentRange.of(headers);
            boolean exact = range.isPresent() && range.get().satisfies(first, last);
            boolean same = pinned.isEmpty() || (exact && pinned.get().sameObject(head(range.get(), headers)));
            return exact && same ? Body.WANTED : Body.UNWANTED;
        }
        return status == OK ? Body.UNWANTED : Body.ERROR;
    }

    @Override
    public ObjectHead validate(int status, ResponseHeaders headers, Optional<String> errorCode)
            throws TransientDownloadException, RestoreException {
        if (status == PARTIAL) {
            Optional<ContentRange> range = ContentRange.of(headers);
            if (range.isEmpty() || !range.get().satisfies(first, last)) {
                throw new TransientDownloadException("asked for bytes " + first + "-" + last + ", the server sent "
                        + range.map(ContentRange::toString).orElse("no valid Content-Range"));
            }
            ObjectHead head = head(range.get(), headers);
            if (pinned.isPresent() && !pinned.get().sameObject(head)) {
                throw HttpStatusTranslator.changed(object);
            }
            return head;
        }
        if (status == OK && pinned.isEmpty()) {
            return new ObjectHead(
                    ObjectHead.Ranges.IGNORED,
                    headers.contentLength(),
                    HttpStatusTranslator.entityTag(headers),
                    headers.firstValue("Last-Modified"));
        }
        if (status == OK) {
            throw new TransientDownloadException("asked for a range, the server sent everything");
        }
        if (status == NOT_SATISFIABLE && pinned.isEmpty() && first == 0) {
            return new ObjectHead(ObjectHead.Ranges.SUPPORTED, OptionalLong.of(0), Optional.empty(), Optional.empty());
        }
        throw HttpStatusTranslator.failure(object, status, headers, errorCode);
    }

    private static ObjectHead head(ContentRange range, ResponseHeaders headers) {
        return new ObjectHead(
                ObjectHead.Ranges.SUPPORTED,
                OptionalLong.of(range.total()),
                HttpStatusTranslator.entityTag(headers),
                headers.firstValue("Last-Modified"));
    }

    /** The header {@code Content-Range: bytes first-last/total} (RFC 9110, section 14.4), with a {@code Content-Length} that agrees. */
    record ContentRange(long first, long last, long total) {
        private static final Pattern FORM = Pattern.compile("bytes (\\d{1,18})-(\\d{1,18})/(\\d{1,18})");

        /** Parses the header. Returns empty if it is missing, malformed or inconsistent. */
        static Optional<ContentRange> of(ResponseHeaders headers) {
            Matcher matcher = FORM.matcher(headers.firstValue("Content-Range").orElse(""));
            if (!matcher.matches()) {
                return Optional.empty();
            }
            ContentRange range = new ContentRange(
                    Long.parseLong(matcher.group(1)),
                    Long.parseLong(matcher.group(2)),
                    Long.parseLong(matcher.group(3)));
            OptionalLong length = headers.contentLength();
            boolean agrees = length.isEmpty() || length.getAsLong() == range.last - range.first + 1;
            return agrees && range.first <= range.last && range.last < range.total
                    ? Optional.of(range)
                    : Optional.empty();
        }

        /** Returns whether this is the correct range for the requested bytes. */
        boolean satisfies(long wantedFirst, long wantedLast) {
            return first == wantedFirst && last == Math.min(wantedLast, total - 1);
        }

        @Override
        public String toString() {
            return "bytes " + first + "-" + last + " of " + total;
        }
    }
}
