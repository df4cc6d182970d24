package dev.rekindle.architecture.stores;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.objectstore.url.StoreUrl;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One set-up of a store, which works only if its options are followed, or which shows them in its requests.
 *
 * @param url for the command line
 * @param destination the store in an EtcdBackupDestination's spec, as YAML
 * @param properties of the JVM while the row runs
 * @param sent must be in the requests of a backup
 * @param notSent must not be in them
 */
record StoreRow(
        String name,
        Optional<String> url,
        Optional<String> destination,
        Map<String, String> properties,
        List<String> sent,
        List<String> notSent) {
    static StoreRow named(String name) {
        return new StoreRow(name, Optional.empty(), Optional.empty(), Map.of(), List.of(), List.of());
    }

    StoreRow url(String other) {
        return new StoreRow(name, Optional.of(other), destination, properties, sent, notSent);
    }

    StoreRow destination(String other) {
        return new StoreRow(name, url, Optional.of(other), properties, sent, notSent);
    }

    StoreRow properties(Map<String, String> other) {
        return new StoreRow(name, url, destination, other, sent, notSent);
    }

    StoreRow sends(String... texts) {
        return new StoreRow(name, url, destination, properties, List.of(texts), notSent);
    }

    StoreRow omits(String... texts) {
        return new StoreRow(name, url, destination, properties, sent, List.of(texts));
    }

    /** Returns the URL's scheme, such as {@code s3://}, and its parameters, such as {@code s3://region}. */
    Stream<String> parameters() {
        return url.stream().flatMap(text -> {
            String scheme = scheme(StoreUrl.parse(text).scheme());
            return Stream.concat(
                    Stream.of(scheme),
                    Stream.of(text.split("[?&]")).skip(1).map(pair -> scheme + pair.substring(0, pair.indexOf('='))));
        });
    }

    /** Returns the destination's fields, such as {@code s3.encryption.mode}. */
    Stream<String> fields() {
        return destination.stream().flatMap(yaml -> leaves("", Serialization.unmarshal(yaml, JsonNode.class)));
    }

    static String scheme(StoreUrl.Scheme scheme) {
        return scheme.name().toLowerCase(Locale.ROOT) + "://";
    }

    private static Stream<String> leaves(String path, JsonNode node) {
        return node.isObject()
                ? node.properties().stream()
                        .flatMap(field -> leaves((path.isEmpty() ? "" : path + ".") + field.getKey(), field.getValue()))
                : Stream.of(path);
    }
}
