package dev.rekindle.objectstore;

import java.util.List;
import java.util.Optional;

/**
 * One page of a listing, in the store's order. The last page has no token.
 *
 * @param unnameable names of foreign objects that are not valid {@link ObjectKey}s, quoted and escaped for display.
 *     Directory placeholders (names that end in {@code /}) are left out.
 * @param links the symbolic links of a directory, which are not followed; a link to a directory ends with {@code /}
 */
public record ObjectPage(
        List<StoredObject> objects, List<String> unnameable, List<String> links, Optional<PageToken> next) {

    public ObjectPage {
        objects = List.copyOf(objects);
        unnameable = List.copyOf(unnameable);
        links = List.copyOf(links);
    }

    /** Creates a page without symbolic links. */
    public ObjectPage(List<StoredObject> objects, List<String> unnameable, Optional<PageToken> next) {
        this(objects, unnameable, List.of(), next);
    }

    /** Creates a page in which every name is a valid key. */
    public ObjectPage(List<StoredObject> objects, Optional<PageToken> next) {
        this(objects, List.of(), next);
    }
}
