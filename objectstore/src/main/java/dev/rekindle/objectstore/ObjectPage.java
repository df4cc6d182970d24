package dev.rekindle.objectstore;

import java.util.List;
import java.util.Optional;

/**
 * One page of a listing, in the store's order. The last page has no token.
 *
 * @param unnameable names of foreign objects that are not valid {@link ObjectKey}s, quoted and escaped for display.
 *     Directory placeholders (names that end in {@code /}) are left out.
 */
public record ObjectPage(List<StoredObject> objects, List<String> unnameable, Optional<PageToken> next) {

    public ObjectPage {
        objects = List.copyOf(objects);
        unnameable = List.copyOf(unnameable);
    }

    /** Creates a page in which every name is a valid key. */
    public ObjectPage(List<StoredObject> objects, Optional<PageToken> next) {
        this(objects, List.of(), next);
    }
}
