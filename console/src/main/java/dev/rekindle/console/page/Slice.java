package dev.rekindle.console.page;

import dev.rekindle.console.http.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * The rows of a long list that one page shows.
 *
 * @param first the number of rows before these
 */
public record Slice<T>(List<T> rows, int first, int total, Optional<String> previous, Optional<String> next) {
    private static final int SIZE = 50;

    /** Returns the page that the request's field {@code page} names, or else the nearest one. */
    public static <T> Slice<T> of(List<T> all, Request request) {
        int last = Math.max(1, Math.ceilDiv(all.size(), SIZE));
        String wanted = request.field("page");
        int page = wanted.matches("\\d{1,9}") ? Math.clamp(Integer.parseInt(wanted), 1, last) : 1;
        int first = (page - 1) * SIZE;
        return new Slice<>(
                all.subList(first, Math.min(all.size(), first + SIZE)),
                first,
                all.size(),
                page > 1 ? Optional.of(link(request, page - 1)) : Optional.empty(),
                page < last ? Optional.of(link(request, page + 1)) : Optional.empty());
    }

    private static String link(Request request, int page) {
        var fields = new HashMap<>(request.fields());
        fields.put("page", String.valueOf(page));
        return Links.withQuery(request.path(), fields);
    }
}
