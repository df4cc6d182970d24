package dev.rekindle.api.schema;

import io.fabric8.kubernetes.client.CustomResource;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The base of Rekindle's custom resources. A client may read enum values of a later release as absent. Those in the
 * spec are recorded here, so that a default does not silently replace them.
 */
public abstract class RekindleResource<S, T> extends CustomResource<S, T> {
    private static final long serialVersionUID = 1;

    private final TreeMap<String, String> unknownInSpec = new TreeMap<>();

    /** Records an unknown value under its field path, such as {@code spec.existingData}. */
    public final void addUnknownInSpec(String field, String value) {
        unknownInSpec.put(field, value);
    }

    /** Returns the unknown spec values by field path. Copies of this resource do not have them. */
    public final SortedMap<String, String> unknownInSpec() {
        return Collections.unmodifiableSortedMap(unknownInSpec);
    }
}
