package dev.rekindle.recovery.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Points owner references to the living owners. With an old uid, garbage collection would delete the object. Thread-safe. */
final class OwnerUids {
    private final LiveObjects live;
    private final Map<ObjectName, String> known = new ConcurrentHashMap<>();

    OwnerUids(LiveObjects live) {
        this.live = live;
    }

    /** Updates the object's references, and removes those without a living owner. Returns the latter. */
    List<ObjectName> resolve(KubeObject object) {
        var absent = new ArrayList<ObjectName>();
        if (object.at(ObjectEdits.OWNERS) instanceof ArrayNode references) {
            for (Iterator<JsonNode> each = references.iterator(); each.hasNext(); ) {
                var reference = (ObjectNode) each.next();
                ObjectName owner = live.types()
                        .owner(reference, object.name().namespace())
                        .orElseGet(() -> ObjectName.global(
                                reference.path("kind").asText(),
                                reference.path("name").asText()));
                Optional<String> uid = Optional.ofNullable(known.get(owner)).or(() -> read(owner));
                if (uid.isPresent()) {
                    known.put(owner, uid.get());
                    reference.put("uid", uid.get());
                } else {
                    absent.add(owner);
                    each.remove();
                }
            }
        }
        return absent;
    }

    private Optional<String> read(ObjectName owner) {
        try {
            return live.metadata(owner).filter(found -> !found.isTerminating()).map(KubeObject::uid);
        } catch (RefusedException _) {
            return Optional.empty();
        }
    }
}
