package dev.rekindle.testing.gcs;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The scheduled faults and the request counters. */
final class FaultPlan {
    private final Map<GcsCall, Integer> seen = new EnumMap<>(GcsCall.class);
    private final List<Planned> planned = new ArrayList<>();
    private final List<Planned> struck = new ArrayList<>();

    private record Planned(GcsCall call, int first, int last, GcsFault fault) {}

    synchronized void plan(GcsCall call, int first, int last, GcsFault fault) {
        int before = seen.getOrDefault(call, 0);
        planned.add(new Planned(
                call, Math.addExact(before, first), last == Integer.MAX_VALUE ? last : before + last, fault));
    }

    /** Counts a request and returns its fault, if any. */
    synchronized Optional<GcsFault> next(GcsCall call) {
        int number = seen.merge(call, 1, Integer::sum);
        Optional<Planned> next = planned.stream()
                .filter(each -> each.call() == call && each.first() <= number && number <= each.last())
                .findFirst();
        next.ifPresent(struck::add);
        return next.map(Planned::fault);
    }

    synchronized int struck(GcsCall call, GcsFault fault) {
        return (int) struck.stream()
                .filter(each -> each.call() == call && each.fault().equals(fault))
                .count();
    }

    synchronized int seen(GcsCall call) {
        return seen.getOrDefault(call, 0);
    }

    synchronized void clear() {
        planned.clear();
    }
}
