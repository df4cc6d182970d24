package dev.rekindle.objectstore.remote;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** The decoded query parameters of a request, in order. */
record Query(SequencedMap<String, String> values) {
    static final Query NONE = new Query(new LinkedHashMap<>());

    Query {
        values = new LinkedHashMap<>(values);
    }

    static Query of(String name, String value) {
        return NONE.with(name, value);
    }

    /** Parses a query. Throws {@link IllegalArgumentException} for a duplicate name. */
    static Query parse(String raw) {
        var values = new LinkedHashMap<String, String>();
        for (String pair : raw.split("&", -1)) {
            int equals = pair.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException("a query parameter has no name");
            }
            String name = decoded(pair.substring(0, equals));
            if (values.put(name, decoded(pair.substring(equals + 1))) != null) {
                throw new IllegalArgumentException("duplicate query parameter");
            }
        }
        return new Query(values);
    }

    Query with(String name, String value) {
        var more = new LinkedHashMap<>(values);
        more.put(name, value);
        return new Query(more);
    }

    Optional<String> optional(String name) {
        return Optional.ofNullable(values.get(name));
    }

    String required(String name) {
        return optional(name).orElseThrow(() -> new IllegalArgumentException("the query has no " + name));
    }

    long number(String name) {
        return Long.parseLong(required(name));
    }

    /** Returns the URL-encoded query. */
    String text() {
        return values.entrySet().stream()
                .map(one -> encoded(one.getKey()) + "=" + encoded(one.getValue()))
                .collect(Collectors.joining("&"));
    }

    /** Returns the parameters whose names have a prefix, with the prefix removed. */
    Map<String, String> withPrefixRemoved(String beginning) {
        return values.entrySet().stream()
                .filter(one -> one.getKey().startsWith(beginning))
                .collect(Collectors.toMap(one -> one.getKey().substring(beginning.length()), Map.Entry::getValue));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
