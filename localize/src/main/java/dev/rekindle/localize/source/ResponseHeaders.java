package dev.rekindle.localize.source;

import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The headers of a response.
 *
 * @param values the first value of each header, by its name in lower case
 */
record ResponseHeaders(Map<String, String> values) {
    private static final String CONTENT_LENGTH = "content-length";
    private static final Pattern LENGTH = Pattern.compile("\\d{1,18}");

    /** Copies the headers of a response that has arrived. Throws if its length is malformed or ambiguous. */
    static ResponseHeaders of(HttpURLConnection connection) throws ProtocolException {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; connection.getHeaderField(i) != null; i++) {
            String name = connection.getHeaderFieldKey(i);
            if (name != null) {
                values.putIfAbsent(name.toLowerCase(Locale.ROOT), connection.getHeaderField(i));
            }
        }
        // The connection uses the last value.
        String length = connection.getHeaderField(CONTENT_LENGTH);
        if (length != null && !(LENGTH.matcher(length).matches() && length.equals(values.get(CONTENT_LENGTH)))) {
            throw new ProtocolException("the response has an invalid Content-Length");
        }
        return new ResponseHeaders(values);
    }

    Optional<String> firstValue(String name) {
        return Optional.ofNullable(values.get(name.toLowerCase(Locale.ROOT)));
    }

    OptionalLong contentLength() {
        String length = values.get(CONTENT_LENGTH);
        return length == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(length));
    }
}
