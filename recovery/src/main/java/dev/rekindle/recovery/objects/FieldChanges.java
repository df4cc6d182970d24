package dev.rekindle.recovery.objects;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists the fields in which two trees differ. */
final class FieldChanges {
    private static final int MAX_SHOWN = 70;
    private static final int CONTEXT = 20;

    private final Set<String> lines = new LinkedHashSet<>();
    private final boolean secret;

    private FieldChanges(boolean secret) {
        this.secret = secret;
    }

    /** Returns one line for each field. A secret object's lines have no values, since its annotations can repeat its data. */
    static List<String> between(KubeObject live, KubeObject backup, boolean secret) {
        var changes = new FieldChanges(secret);
        changes.compare("", live.tree(), backup.tree());
        return List.copyOf(changes.lines);
    }

    private void compare(String path, JsonNode live, JsonNode backup) {
        if (live.equals(backup)) {
            return;
        }
        int unnamed = path.indexOf("." + ProtobufTree.UNNAMED);
        if (unnamed >= 0) {
            lines.add((unnamed == 0 ? "contents" : path.substring(1, unnamed)) + ": differs");
        } else if (haveChildren(live, backup, JsonNode::isObject)) {
            Stream.concat(backup.propertyStream(), live.propertyStream())
                    .map(Map.Entry::getKey)
                    .distinct()
                    .forEach(key -> compare(path + "." + key, live.path(key), backup.path(key)));
        } else if (haveChildren(live, backup, JsonNode::isArray)) {
            for (int i = 0; i < Math.max(live.size(), backup.size()); i++) {
                compare(path + "[" + i + "]", live.path(i), backup.path(i));
            }
        } else {
            boolean hidden = secret || path.endsWith(ObjectEdits.LAST_APPLIED);
            int first = Arrays.mismatch(
                    live.toString().toCharArray(), backup.toString().toCharArray());
            lines.add(path.substring(1) + ": " + show(live, first, hidden) + " here, " + show(backup, first, hidden)
                    + " in the backup");
        }
    }

    private static boolean haveChildren(JsonNode one, JsonNode other, Predicate<JsonNode> type) {
        return Stream.of(one, other).allMatch(type.or(JsonNode::isMissingNode)) && one.size() + other.size() > 0;
    }

    /** Shows a long value around its first difference. */
    private static String show(JsonNode value, int first, boolean hidden) {
        if (value.isMissingNode() || hidden) {
            return value.isMissingNode() ? "not set" : "(hidden)";
        }
        String text = value.toString();
        int from = text.length() <= MAX_SHOWN ? 0 : Math.max(0, first - CONTEXT);
        int to = Math.min(text.length(), from + MAX_SHOWN);
        return (from > 0 ? "…" : "") + text.substring(from, to) + (to < text.length() ? "…" : "");
    }
}
