package dev.rekindle.kubectl.operation;

import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.restore.PointInTime;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.common.text.TimeParser;
import dev.rekindle.kubectl.failure.PluginException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;

/** The moment of a continuous backup that a user has named. Without time and revision, it is the last recorded change. */
public record TypedPoint(
        @Nullable Instant time,
        @Nullable Long revision,
        @Nullable String timeline) {

    /** Parses a time or {@code end}. The caller shows which zone it assumes. */
    public static TypedPoint parse(String text, ZoneId zone, String help) {
        return new TypedPoint(text.equals("end") ? null : parseTime(text, zone, help), null, null);
    }

    /** Parses a time. The caller shows which zone it assumes. */
    public static Instant parseTime(String text, ZoneId zone, String help) {
        try {
            return TimeParser.parse(text, ZonedDateTime.now(zone));
        } catch (IllegalArgumentException e) {
            throw PluginException.usage(String.valueOf(e.getMessage()), help);
        }
    }

    public RestoreSource source(String etcd, @Nullable DestinationReference destination, @Nullable String namespace) {
        return new RestoreSource(
                null, null, null, new PointInTime(null, etcd, destination, namespace, time, revision, timeline));
    }

    /** Returns flags that mean the same on another day and in another zone. */
    public String flags() {
        return revision == null
                ? "--at " + (time == null ? "end" : time)
                : "--at-revision " + revision + (timeline == null ? "" : " --timeline " + ShellWord.quote(timeline));
    }
}
