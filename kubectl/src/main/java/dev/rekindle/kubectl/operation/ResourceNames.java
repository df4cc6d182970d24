package dev.rekindle.kubectl.operation;

import dev.rekindle.kubectl.failure.PluginException;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/** Checks and generates the names of resources. */
public final class ResourceNames {
    private static final int MAX_STEM_LENGTH = 42;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private ResourceNames() {}

    /** Returns the name if Kubernetes accepts it. Such a name is also safe in a URL and in a shell. */
    public static String requireValid(String name) {
        if (!name.matches("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?")) {
            throw PluginException.usage(
                    "'" + name + "' is not a valid name",
                    "repeat the command with a name of lower-case letters, digits, '-' and '.'");
        }
        return name;
    }

    /** Returns a name that sorts by time. A random suffix separates two commands of the same second. */
    public static String generate(String etcd, Instant now) {
        return "%s-%s-%04x"
                .formatted(
                        stem(etcd),
                        TIME.format(now),
                        ThreadLocalRandom.current().nextInt(0x10000));
    }

    /** Shortens the name of an etcd so that it fits into the name of any resource. */
    static String stem(String etcd) {
        return etcd.substring(0, Math.min(etcd.length(), MAX_STEM_LENGTH)).replaceAll("[-.]+$", "");
    }

    static ObjectMeta metadata(String namespace, String name) {
        var metadata = new ObjectMeta();
        metadata.setNamespace(namespace);
        metadata.setName(requireValid(name));
        return metadata;
    }
}
