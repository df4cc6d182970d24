package dev.rekindle.localize.materialize;

import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.bbolt.SnapshotCorruptException.Kind;
import dev.rekindle.localize.proto.EncodedField;
import dev.rekindle.localize.proto.ProtoMessage;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A new password for an etcd user in the snapshot. {@code toString} shows only the user name.
 *
 * @param hash the password as etcd stores it: a bcrypt hash such as {@code $2a$10$…}, 60 characters
 */
public record PasswordReset(String user, String hash) {
    private static final Pattern BCRYPT = Pattern.compile("\\$2[aby]\\$(0[4-9]|[12][0-9]|3[01])\\$[./A-Za-z0-9]{53}");

    // Fields of authpb.User, and of the UserAddOptions in it.
    private static final int PASSWORD = 2;
    private static final int OPTIONS = 4;
    private static final int NO_PASSWORD = 1;

    /** Rejects anything but a bcrypt hash, without quoting it. */
    public PasswordReset {
        if (user.isBlank()) {
            throw new IllegalArgumentException("login-user: expected the name of a user");
        }
        if (!BCRYPT.matcher(hash).matches()) {
            throw new IllegalArgumentException("login-hash: expected a bcrypt hash of 60 characters, such as $2a$10$…");
        }
    }

    /** Returns the user's record with this password. A certificate-only user gains password login. */
    byte[] applyTo(MemorySegment record) throws SnapshotCorruptException {
        try {
            List<EncodedField> fields = EncodedField.split(record);
            ProtoMessage changed = new ProtoMessage();
            fields.stream().filter(field -> field.number() < PASSWORD).forEach(changed::copy);
            changed.bytes(PASSWORD, hash.getBytes(StandardCharsets.US_ASCII));
            for (EncodedField field : fields) {
                if (field.number() == OPTIONS) {
                    changed.message(OPTIONS, withoutNoPassword(field.value()));
                } else if (field.number() > PASSWORD) {
                    changed.copy(field);
                }
            }
            return changed.toBytes();
        } catch (IllegalArgumentException e) {
            throw corrupt(Kind.SCHEMA_VALUE, "user " + user)
                    .expected("a protobuf message")
                    .found(String.valueOf(e.getMessage()));
        }
    }

    private static ProtoMessage withoutNoPassword(MemorySegment options) {
        ProtoMessage changed = new ProtoMessage();
        EncodedField.split(options).stream()
                .filter(field -> field.number() != NO_PASSWORD)
                .forEach(changed::copy);
        return changed;
    }

    @Override
    public String toString() {
        return "PasswordReset[user=" + user + "]";
    }
}
