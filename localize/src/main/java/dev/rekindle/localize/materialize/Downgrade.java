package dev.rekindle.localize.materialize;

import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.bbolt.SnapshotCorruptException.Kind;
import dev.rekindle.common.json.JsonException;
import dev.rekindle.common.json.JsonLiteral;
import dev.rekindle.common.json.JsonObject;
import dev.rekindle.common.json.JsonReader;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A downgrade of the whole cluster ({@code etcdctl downgrade enable}) that was not finished when the snapshot was taken.
 *
 * @param from minor release, such as 3.6
 * @param to the minor release before it
 */
record Downgrade(String from, String to) {
    /** What etcd 3.5 to 3.7 write when a downgrade ends or is cancelled. */
    static final byte[] NONE = "{\"target-version\":\"\",\"enabled\":false}".getBytes(UTF_8);

    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})(\\..*)?");

    /** Reads the value of {@code downgrade} in bucket {@code cluster}; empty when no downgrade is under way. */
    static Optional<Downgrade> read(MemorySegment value) throws SnapshotCorruptException {
        try {
            if (JsonReader.readUtf8(value.toArray(ValueLayout.JAVA_BYTE)) instanceof JsonObject info) {
                return info.get("enabled").equals(Optional.of(JsonLiteral.TRUE))
                        ? Optional.of(to(info.text("target-version"), value))
                        : Optional.empty();
            }
        } catch (JsonException _) {
            // Reported below.
        }
        throw unreadable(value);
    }

    private static Downgrade to(String target, MemorySegment value) throws SnapshotCorruptException {
        Matcher version = VERSION.matcher(target);
        if (!version.matches()) {
            throw unreadable(value);
        }
        String major = version.group(1);
        int minor = Integer.parseInt(version.group(2));
        // etcd downgrades by one minor release at a time (version/downgrade.go, allowedDowngradeVersion).
        return new Downgrade(major + "." + (minor + 1), major + "." + minor);
    }

    private static SnapshotCorruptException unreadable(MemorySegment value) {
        return corrupt(Kind.SCHEMA_VALUE, "value of downgrade")
                .expected("JSON with target-version and enabled")
                .found("another value of " + value.byteSize() + " bytes");
    }
}
