package dev.rekindle.testing.fault;

import java.util.regex.Pattern;

/**
 * Selects requests by pattern, and of those the {@code first}-th to the {@code last}-th, counted from 1 since the rule
 * was added.
 *
 * @param method must match completely
 * @param path must match the whole encoded path
 * @param query must occur in the query, which may be empty
 * @param absent must not occur in the query
 */
public record RequestMatch(Pattern method, Pattern path, Pattern query, Pattern absent, long first, long last) {
    private static final Pattern ANY = Pattern.compile(".*", Pattern.DOTALL);
    private static final Pattern NOTHING = Pattern.compile("(?!)");

    public static RequestMatch any() {
        return new RequestMatch(ANY, ANY, ANY, NOTHING, 1, Long.MAX_VALUE);
    }

    /** Requests with this method, or {@code A|B}. */
    public static RequestMatch method(String regex) {
        return new RequestMatch(Pattern.compile(regex), ANY, ANY, NOTHING, 1, Long.MAX_VALUE);
    }

    /** Requires the path to match. */
    public RequestMatch path(String regex) {
        return new RequestMatch(method, Pattern.compile(regex), query, absent, first, last);
    }

    /** Requires the pattern in the query. */
    public RequestMatch query(String regex) {
        return new RequestMatch(method, path, Pattern.compile(regex), absent, first, last);
    }

    /** Excludes requests with the pattern in the query. */
    public RequestMatch noQuery(String regex) {
        return new RequestMatch(method, path, query, Pattern.compile(regex), first, last);
    }

    /** Selects only the n-th match, counted from 1. */
    public RequestMatch nth(long n) {
        return new RequestMatch(method, path, query, absent, n, n);
    }

    /** Selects the first n matches. */
    public RequestMatch upTo(long n) {
        return new RequestMatch(method, path, query, absent, 1, n);
    }

    /** Selects the n-th and all later matches. */
    public RequestMatch from(long n) {
        return new RequestMatch(method, path, query, absent, n, Long.MAX_VALUE);
    }

    /** Returns whether the patterns match, regardless of the count. */
    public boolean matchesPattern(RecordedRequest request) {
        return method.matcher(request.method()).matches()
                && path.matcher(request.path()).matches()
                && query.matcher(request.query()).find()
                && !absent.matcher(request.query()).find();
    }

    boolean hasTurn(long number) {
        return first <= number && number <= last;
    }
}
