package dev.rekindle.engine.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The system calls of one traced run in its sandbox, in order.
 *
 * @param calls includes read-only calls, because strace counts them too
 */
record SyscallTrace(Map<FaultPoint, TracedCall> calls) {
    /** Reads the logs that {@code strace -ff} wrote into a directory, one per thread, and puts them in order of time. */
    static SyscallTrace read(Path logs, Sandbox box) throws IOException {
        var all = new ArrayList<TracedCall>();
        try (var files = Files.list(logs)) {
            for (var file : files.toList()) {
                Files.readAllLines(file)
                        .forEach(line -> TracedCall.parse(line, box).ifPresent(all::add));
            }
        }
        all.sort(Comparator.comparing(TracedCall::seconds));
        var ordinals = new HashMap<FaultPoint, Integer>();
        var calls = new LinkedHashMap<FaultPoint, TracedCall>();
        for (var call : all) {
            var ordinal = ordinals.merge(new FaultPoint(call.syscall(), call.path(), 0), 1, Integer::sum);
            calls.put(new FaultPoint(call.syscall(), call.path(), ordinal), call);
        }
        return new SyscallTrace(calls);
    }

    /** Returns the calls that change the disk. */
    List<FaultPoint> changes() {
        return calls.entrySet().stream()
                .filter(entry -> entry.getValue().effect() == TracedCall.Effect.CHANGES)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the call at which the run was killed, if any. */
    Optional<FaultPoint> interrupted() {
        return calls.entrySet().stream()
                .filter(entry -> !entry.getValue().completed())
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
