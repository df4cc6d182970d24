package dev.rekindle.repository.catalogue;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Lists a prefix page by page. */
public final class Listing {

    private Listing() {}

    /** Returns every object under a prefix, in order of their keys. */
    public static List<StoredObject> all(ObjectStore store, ObjectPrefix prefix) throws ObjectStoreException {
        var objects = new TreeMap<String, StoredObject>();
        for (ObjectPage page = store.list(prefix); ; page = next(store, prefix, page)) {
            page.objects().stream()
                    .filter(object -> prefix.contains(object.key()))
                    .forEach(object -> objects.put(object.key().value(), object));
            if (page.next().isEmpty()) {
                return List.copyOf(objects.values());
            }
        }
    }

    /** Passes on all but change logs, and returns the directories that have one. A log costs at most one page, whatever its length. */
    public static Set<ObjectPrefix> withoutLogs(ObjectStore store, ObjectPrefix prefix, Consumer<ObjectPage> pages)
            throws ObjectStoreException {
        var logs = new LinkedHashSet<ObjectPrefix>();
        ObjectPage page = store.list(prefix);
        while (true) {
            Optional<ObjectPrefix> entered = page.objects().reversed().stream()
                    .findFirst()
                    .flatMap(last -> BackupKeys.loggedDirectory(last.key()))
                    .filter(directory -> !logs.contains(directory));
            var others = new ArrayList<StoredObject>();
            page.objects()
                    .forEach(object -> BackupKeys.loggedDirectory(object.key())
                            .ifPresentOrElse(logs::add, () -> others.add(object)));
            pages.accept(new ObjectPage(others, page.unnameable(), page.links(), page.next()));
            if (page.next().isEmpty()) {
                return logs;
            }
            page = entered.isPresent()
                    ? skip(store, prefix, page, BackupKeys.logOf(entered.get()).key("~"))
                    : next(store, prefix, page);
        }
    }

    /** Falls back to the next page if the store ignores the skip or has another order of keys. */
    private static ObjectPage skip(ObjectStore store, ObjectPrefix prefix, ObjectPage page, ObjectKey end)
            throws ObjectStoreException {
        ObjectPage later = store.list(prefix, PageToken.after(end));
        return later.objects().stream().allMatch(object -> object.key().compareTo(end) >= 0)
                ? later
                : next(store, prefix, page);
    }

    /** Returns the following page, and fails if the store repeats itself. */
    public static ObjectPage next(ObjectStore store, ObjectPrefix prefix, ObjectPage page) throws ObjectStoreException {
        ObjectPage next = store.list(prefix, page.next().orElseThrow());
        if (next.next().equals(page.next())) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.UNAVAILABLE,
                    "the listing of " + store.location() + prefix
                            + " makes no progress: the store repeats the same page");
        }
        return next;
    }
}
