package dev.rekindle.snapshot;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.SCHEMA_VALUE;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.SnapshotCorruptException;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * An etcd user as stored in bucket {@code authUsers} ({@code authpb.User}). {@code toString} omits the hash.
 *
 * @param name the login name
 * @param passwordHash a bcrypt hash such as {@code $2a$10$…}; empty for a certificate-only user
 * @param root whether the user has the role {@code root}, which permits everything
 */
public record AuthUser(String name, Optional<String> passwordHash, boolean root) {
    private static final String ROOT = "root";

    // Fields of authpb.User, and of the UserAddOptions in it.
    private static final int PASSWORD = 2;
    private static final int ROLES = 3;
    private static final int OPTIONS = 4;
    private static final int NO_PASSWORD = 1;

    /** Looks up a user. Reads only the pages on the path to it, so it is cheap for a remote file. */
    public static Optional<AuthUser> find(BboltFile snapshot, String name) throws IOException {
        Optional<MemorySegment> record = new ClusterBuckets(snapshot.root()).value("authUsers", name);
        return record.isPresent() ? Optional.of(parse(name, record.get())) : Optional.empty();
    }

    private static AuthUser parse(String name, MemorySegment value) throws SnapshotCorruptException {
        var fields = new ProtoReader(value, SCHEMA_VALUE, "user");
        var hash = "";
        var root = false;
        var withoutPassword = false;
        while (fields.next()) {
            switch (fields.field()) {
                case PASSWORD -> hash = text(fields.bytes());
                // Only one role matters; a forged record could name millions.
                case ROLES -> root |= isRoot(fields.bytes());
                case OPTIONS -> withoutPassword = isWithoutPassword(fields.bytes());
                default -> fields.skip();
            }
        }
        return new AuthUser(name, withoutPassword || hash.isEmpty() ? Optional.empty() : Optional.of(hash), root);
    }

    private static boolean isRoot(MemorySegment role) {
        return role.byteSize() == ROOT.length() && text(role).equals(ROOT);
    }

    private static boolean isWithoutPassword(MemorySegment options) throws SnapshotCorruptException {
        var fields = new ProtoReader(options, SCHEMA_VALUE, "options of a user");
        var without = false;
        while (fields.next()) {
            if (fields.field() == NO_PASSWORD) {
                without = fields.varint() != 0;
            } else {
                fields.skip();
            }
        }
        return without;
    }

    private static String text(MemorySegment bytes) {
        return new String(bytes.toArray(ValueLayout.JAVA_BYTE), StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return "AuthUser[name=" + name + ", root=" + root + "]";
    }
}
