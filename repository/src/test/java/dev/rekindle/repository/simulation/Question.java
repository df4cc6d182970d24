package dev.rekindle.repository.simulation;

/**
 * What a user asks for.
 *
 * @param value a time of the nodes' clocks, or a revision
 */
public record Question(Kind kind, long value) {
    public static final Question LATEST = new Question(Kind.BEFORE, Long.MAX_VALUE);
    public static final Question END = new Question(Kind.END, Long.MAX_VALUE);

    /** The selectors that leave a choice to the product. */
    public enum Kind {
        BEFORE,
        TIME,
        REVISION,
        END
    }

    /** Who is asked. */
    public enum Program {
        RESTORE,
        RECOVER,
        OPERATOR,
        /** The operator, about backups that it has taken itself. */
        OPERATOR_OWN
    }

    boolean isPoint() {
        return kind == Kind.TIME || kind == Kind.REVISION;
    }

    @Override
    public String toString() {
        return equals(LATEST) ? "LATEST" : equals(END) ? "END" : kind + " " + value;
    }
}
