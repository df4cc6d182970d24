package dev.rekindle.salvage.apply;

import dev.rekindle.salvage.wal.Fields;
import java.io.IOException;
import java.util.Collection;

/** A condition of a transaction ({@code etcdserverpb.Compare}). */
public final class Compare {
    private static final int GREATER = 1;
    private static final int LESS = 2;
    private static final int NOT_EQUAL = 3;

    private static final int VERSION = 0;
    private static final int CREATE = 1;
    private static final int MOD = 2;
    private static final int VALUE = 3;
    private static final int LEASE = 4;

    /** The field with the operand of a target has this number plus the target's. */
    private static final int OPERAND = 4;

    private final Fields fields;
    private final KeyRange range;
    private final long target;

    Compare(Fields fields) {
        this.fields = fields;
        this.range = KeyRange.of(fields.bytes(3), fields.bytes(64));
        this.target = fields.varint(2);
    }

    KeyRange range() {
        return range;
    }

    /** Returns the revision at which the client has seen the key, or 0. */
    long seenRevision() {
        return fields.varint(1) == 0 && (target == CREATE || target == MOD) ? fields.varint(OPERAND + (int) target) : 0;
    }

    /** Returns whether it holds for each key of the range. A missing key has zeros, and no value to compare. */
    boolean holds(Keyspace keys) throws IOException {
        Collection<Keyspace.Key> found = keys.within(range).values();
        if (found.isEmpty()) {
            return target != VALUE && accepts(order(Keyspace.Key.MISSING));
        }
        for (Keyspace.Key key : found) {
            if (!accepts(
                    target == VALUE
                            ? KeyRange.ORDER.compare(keys.value(key), fields.bytes(OPERAND + VALUE))
                            : order(key))) {
                return false;
            }
        }
        return true;
    }

    private int order(Keyspace.Key key) {
        long operand = fields.varint(OPERAND + (int) target);
        return switch ((int) target) {
            case VERSION -> Long.compare(key.version(), operand);
            case CREATE -> Long.compare(key.created(), operand);
            case MOD -> Long.compare(key.modified(), operand);
            case LEASE -> Long.compare(key.lease(), operand);
            default -> 0;
        };
    }

    private boolean accepts(int order) {
        return switch ((int) fields.varint(1)) {
            case 0 -> order == 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case NOT_EQUAL -> order != 0;
            default -> true;
        };
    }
}
