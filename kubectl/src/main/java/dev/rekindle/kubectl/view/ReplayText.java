package dev.rekindle.kubectl.view;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** Describes how a restore builds its snapshot from a backup and the changes after it. */
public final class ReplayText {
    private ReplayText() {}

    /** Returns labelled lines, or none for the restore of a plain backup. */
    public static Map<String, String> of(Resource restore, Function<Instant, String> time) {
        if (!restore.has("/status/replay")) {
            return Map.of();
        }
        var replay = new Resource(restore.json().at("/status/replay"));
        long revision = replay.number("/revision");
        long verified = replay.number("/verifiedRevision");
        var lines = new LinkedHashMap<String, String>();
        restore.time("/spec/source/pointInTime/time").ifPresent(asked -> lines.put("Asked for", time.apply(asked)));
        lines.put(
                "Back to",
                "revision " + revision
                        + replay.time("/time")
                                .map(known -> ", with every write before " + time.apply(known))
                                .orElse("")
                        + (replay.has("/timeline") ? " (timeline " + replay.text("/timeline") + ")" : ""));
        lines.put(
                "Base",
                replay.text("/base") + " at revision " + replay.number("/baseRevision")
                        + "; users, roles and older lease times come from it");
        lines.put(
                "Changes",
                replay.has("/changes")
                        ? replay.number("/changes") + " applied; "
                                + (verified == 0
                                        ? "there was no HashKV to compare"
                                        : "etcd's HashKV confirms the keys up to revision " + verified
                                                + (verified < revision ? ", but not the later changes" : ""))
                        : "not applied yet; a Job applies and verifies them before any pod stops");
        return lines;
    }
}
