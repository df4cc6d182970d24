package dev.rekindle.controller.destination;

import dev.rekindle.api.destination.NamespaceAccess;
import java.util.Map;

/** Matches namespaces against the {@code namespaces} field of a destination or policy. */
public final class Access {
    private Access() {}

    /** Returns whether the namespace matches. Its labels matter only for {@code from: Labels}. */
    public static boolean permits(NamespaceAccess access, String namespace, Map<String, String> labels) {
        return switch (access.from()) {
            case ALL -> true;
            case NAMES -> access.names().contains(namespace);
            case LABELS -> {
                Map<String, String> wanted = access.matchLabels();
                // An empty selector matches nothing; use All for every namespace.
                yield wanted != null
                        && !wanted.isEmpty()
                        && wanted.entrySet().stream()
                                .allMatch(label -> label.getValue().equals(labels.get(label.getKey())));
            }
        };
    }
}
