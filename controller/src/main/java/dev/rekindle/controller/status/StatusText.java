package dev.rekindle.controller.status;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats text for a status. */
public final class StatusText {
    /** The maximum message length in the CRDs. */
    public static final int MAX_LENGTH = 4096;

    /** The maximum length of a short field, such as the message of a drill's step. */
    public static final int MAX_WORD_LENGTH = 253;

    private static final String CUT = " … (cut)";

    private StatusText() {}

    /** Returns the text on one line without control characters, truncated to the maximum message length. */
    public static String truncate(String text) {
        return truncate(text, MAX_LENGTH);
    }

    /** Returns the text on one line without control characters, truncated to the given length. */
    public static String truncate(String text, int maxLength) {
        String line = text.replaceAll("\\p{Cntrl}+", " ").strip();
        if (line.length() <= maxLength) {
            return line;
        }
        int end = maxLength - CUT.length();
        return line.substring(0, Character.isHighSurrogate(line.charAt(end - 1)) ? end - 1 : end) + CUT;
    }

    /**
     * Says each thing once, as in "etcd-0, etcd-1 are restoring; etcd-2 is starting".
     *
     * @param predicate what follows a single subject
     */
    public static <T> String grouped(Collection<T> items, Function<T, String> subject, Function<T, String> predicate) {
        var subjects = new LinkedHashMap<String, Set<String>>();
        items.forEach(item -> subjects.computeIfAbsent(predicate.apply(item), _ -> new LinkedHashSet<>())
                .add(subject.apply(item)));
        return subjects.entrySet().stream()
                .map(group -> String.join(", ", group.getValue())
                        + (group.getKey().startsWith(":") ? "" : " ")
                        + (group.getValue().size() == 1 ? group.getKey() : plural(group.getKey())))
                .collect(Collectors.joining("; "));
    }

    /** Groups clauses whose first word is their subject, such as "etcd-0 has keys" or "etcd-0: connection refused". */
    public static String grouped(Collection<String> clauses) {
        return grouped(
                clauses,
                clause -> clause.split(":? ", 2)[0],
                clause -> clause.substring(clause.split(":? ", 2)[0].length()).strip());
    }

    private static String plural(String predicate) {
        return predicate
                .replaceFirst("^is ", "are ")
                .replaceFirst("^has ", "have ")
                .replaceFirst("^lacks ", "lack ");
    }

    /** Formats a needed size as a Kubernetes quantity, rounded up to whole {@code Mi}, and to whole {@code Gi} from there on. */
    public static String quantity(long bytes) {
        long mebibytes = Math.ceilDiv(bytes, 1L << 20);
        return mebibytes < 1024 ? mebibytes + "Mi" : Math.ceilDiv(mebibytes, 1024) + "Gi";
    }
}
