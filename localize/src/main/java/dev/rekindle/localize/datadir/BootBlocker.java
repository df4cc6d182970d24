package dev.rekindle.localize.datadir;

import dev.rekindle.common.json.JsonException;
import dev.rekindle.common.json.JsonObject;
import dev.rekindle.common.json.JsonReader;
import dev.rekindle.common.json.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file that takes the place of the {@code member} directory to keep etcd from starting.
 *
 * <p>It is in place during a rollback, and while a separate WAL directory and the data directory are changed one after
 * the other. With an old WAL and a new database, or the reverse, etcd would start and silently drop writes. The content
 * tells users and the next run how to complete the operation.
 *
 * @param token identifies the restore that created the file
 * @param walDir the separate WAL directory that must change too, if any, under its path at that time
 * @param then what replaces the file
 */
public record BootBlocker(String token, Optional<Path> walDir, Successor then) {
    static final int MAX_BYTES = 16 << 10;

    /** What replaces the blocker. The names are stored in the file. */
    public enum Successor {
        /** The member that was staged. */
        MEMBER,
        /** Nothing: the member starts empty. */
        NOTHING,
        /** The member that was archived. */
        OLD_MEMBER
    }

    public byte[] toBytes() {
        JsonObject.Builder json =
                JsonObject.builder().put("note", note()).put("token", token).put("then", then.name());
        walDir.ifPresent(path -> json.put("walDir", path.toString()));
        return (JsonWriter.write(json.build()) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private String note() {
        return switch (then) {
            case MEMBER, NOTHING ->
                "a restore of this member was interrupted; run the same restore again to complete it";
            case OLD_MEMBER -> "the rollback of a restore of this member was interrupted; run it again to complete it";
        };
    }

    /** Parses a blocker file, and throws if the bytes are anything else. */
    static BootBlocker parse(byte[] bytes) throws JsonException {
        if (!(JsonReader.readUtf8(bytes) instanceof JsonObject json)) {
            throw new JsonException("expected a JSON object");
        }
        for (Successor then : Successor.values()) {
            if (then.name().equals(json.text("then"))) {
                Optional<Path> walDir =
                        json.get("walDir").isEmpty() ? Optional.empty() : Optional.of(Path.of(json.text("walDir")));
                return new BootBlocker(json.text("token"), walDir, then);
            }
        }
        throw new JsonException("field \"then\": expected MEMBER, NOTHING or OLD_MEMBER");
    }
}
