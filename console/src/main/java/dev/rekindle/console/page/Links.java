package dev.rekindle.console.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the paths of pages. */
public final class Links {

    private Links() {}

    public static String backup(String namespace, String name) {
        return path("backups", namespace, name);
    }

    public static String schedule(String namespace, String name) {
        return path("schedules", namespace, name);
    }

    public static String restore(String namespace, String name) {
        return path("restores", namespace, name);
    }

    static String path(String... segments) {
        return Stream.of(segments).map(Links::encode).collect(Collectors.joining("/", "/", ""));
    }

    /** Appends the fields that are not empty. */
    public static String withQuery(String path, Map<String, String> fields) {
        String query = new TreeMap<>(fields)
                .entrySet().stream()
                        .filter(field -> !field.getValue().isEmpty())
                        .map(field -> encode(field.getKey()) + "=" + encode(field.getValue()))
                        .collect(Collectors.joining("&"));
        return query.isEmpty() ? path : path + "?" + query;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
