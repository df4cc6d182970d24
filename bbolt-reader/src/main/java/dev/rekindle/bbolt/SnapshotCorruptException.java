package dev.rekindle.bbolt;

import java.io.IOException;
import java.io.Serial;
import java.util.OptionalLong;

/**
 * Signals that bytes are not a valid bbolt file or etcd snapshot. The message gives the structure, its location, the
 * expected and actual values, and the next step. It has no file name, because the bytes may come from a stream; the
 * caller adds the source.
 *
 * <p>Built in one line where the damage is seen:
 *
 * <pre>{@code
 * throw corrupt(PAGE_ID, "page header").page(7).offset(28672).expected("id 7").found("id 9");
 * }</pre>
 */
public final class SnapshotCorruptException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    private static final long UNKNOWN = -1;

    private final Kind kind;
    private final String what;
    private final long page;
    private final long offset;
    private final String expected;
    private final String found;

    private SnapshotCorruptException(Finding finding, String found) {
        super(finding.message(found));
        this.kind = finding.kind;
        this.what = finding.place();
        this.page = finding.page;
        this.offset = finding.offset;
        this.expected = finding.expected;
        this.found = found;
    }

    /**
     * Starts building an exception.
     *
     * @param what a readable name for the structure being read, such as {@code "leaf page"}
     */
    public static Finding corrupt(Kind kind, String what) {
        return new Finding(kind, what);
    }

    /** Returns the kind of damage. Its name is stable and machine-readable. */
    public Kind kind() {
        return kind;
    }

    /**
     * Returns the structure and its location, such as {@code leaf page (page 7, byte 28672)}: the message without
     * comparison and advice.
     */
    public String what() {
        return what;
    }

    /** Returns the damaged bbolt page, if applicable. */
    public OptionalLong page() {
        return page == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(page);
    }

    /** Returns the byte offset of the damage in the file, if applicable. */
    public OptionalLong offset() {
        return offset == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    /** Returns what a valid file contains at this location. */
    public String expected() {
        return expected;
    }

    /** Returns what this file contains at this location. */
    public String found() {
        return found;
    }

    /** The kinds of damage. Names are part of the JSON output and never change their meaning. */
    public enum Kind {
        /** Too few bytes to hold even two meta pages. */
        TOO_SMALL("the file is empty or was cut off; fetch it again from its source"),
        /** The bbolt magic number is missing. */
        NOT_BBOLT("this is not an etcd snapshot; check the path"),
        /** Written by bbolt on a big-endian machine. */
        BIG_ENDIAN("only etcd on a machine of the same byte order can read it; restore it there"),
        /** No meta page with the right version and checksum, or one with impossible values. */
        BAD_META("the file is damaged; use another snapshot"),
        /** A page size that bbolt never writes, or one outside 512 to 65,536 bytes. */
        PAGE_SIZE("the file is damaged or was not written by etcd; use another snapshot"),
        /** Shorter or longer than its meta page announces. */
        LENGTH("the file was cut off or something was appended; fetch it again from its source"),
        /** No SHA-256 after the last page. */
        TRAILER_MISSING(
                "this looks like a copy of a data directory's db; allow that explicitly if etcd was stopped when it was copied"),
        /** The SHA-256 after the last page does not match the bytes before it. */
        TRAILER_MISMATCH("the file was changed or damaged after etcd wrote it; use another snapshot"),
        /** A page that carries another page's number. */
        PAGE_ID,
        /** A page of the wrong type for its position in the tree. */
        PAGE_FLAGS,
        /** A page number, overflow or element count that points outside the file. */
        PAGE_RANGE,
        /** A page that two parents claim, or that overlaps another. */
        PAGE_REFERENCED_TWICE,
        /** Keys that are not strictly ascending. */
        KEY_ORDER,
        /** A key or value outside its page, of an impossible size, or overlapping the page's own tables. */
        ELEMENT_BOUNDS,
        /** A value larger than this reader accepts, and larger than etcd stores. */
        ENTRY_SIZE("etcd never stores such a value; use another snapshot"),
        /** A child page with keys outside the range that its parent gives it. */
        SEPARATOR,
        /** A freelist page with impossible, unordered, repeated or reachable page numbers. */
        FREELIST,
        /** An invalid bucket header, inline bucket or bucket entry. */
        BUCKET,
        /** A tree deeper than any that bbolt can build: a cycle, or a forgery. */
        DEPTH,
        /** A key of bucket {@code key} that is not a revision. */
        REVISION_KEY,
        /** Revisions that do not ascend, or a compaction later than the last write. */
        REVISION_ORDER,
        /** A value of bucket {@code meta} of the wrong width or form. */
        META_VALUE,
        /** A value of bucket {@code key} that is not an {@code mvccpb.KeyValue}. */
        KEY_VALUE,
        /** A record of members, alarms, leases or auth that cannot be decoded. */
        SCHEMA_VALUE,
        /** A count or size beyond this reader's memory limits, and beyond anything that etcd writes. */
        LIMIT("etcd never writes such a file; use another snapshot"),
        /** The file changed while it was being read. */
        CHANGED("another process is writing to the file; wait until it finishes, or use a file that does not change");

        private final String advice;

        Kind() {
            this("the file is damaged; use another snapshot");
        }

        Kind(String advice) {
            this.advice = advice;
        }

        /** Returns what the user should do next. */
        public String advice() {
            return advice;
        }
    }

    /** Builds an exception; {@link #found} completes it. */
    public static final class Finding {
        private final Kind kind;
        private final String what;
        private long page = UNKNOWN;
        private long offset = UNKNOWN;
        private String expected = "";

        private Finding(Kind kind, String what) {
            this.kind = kind;
            this.what = what;
        }

        /** Sets the bbolt page. */
        public Finding page(long id) {
            page = id;
            return this;
        }

        /** Sets the byte offset in the file. */
        public Finding offset(long bytes) {
            offset = bytes;
            return this;
        }

        /** Sets the expected value. */
        public Finding expected(String value) {
            expected = value;
            return this;
        }

        /** Sets the actual value and returns the exception to throw. */
        public SnapshotCorruptException found(String value) {
            return new SnapshotCorruptException(this, value);
        }

        private String message(String found) {
            return place() + ": expected " + expected + ", found " + found + "; " + kind.advice();
        }

        private String place() {
            var text = new StringBuilder(what);
            if (page != UNKNOWN) {
                text.append(" (page ").append(Long.toUnsignedString(page));
                text.append(offset == UNKNOWN ? ")" : ", byte " + Long.toUnsignedString(offset) + ")");
            } else if (offset != UNKNOWN) {
                text.append(" (byte ").append(Long.toUnsignedString(offset)).append(')');
            }
            return text.toString();
        }
    }
}
