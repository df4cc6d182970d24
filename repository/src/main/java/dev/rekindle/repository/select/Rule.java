package dev.rekindle.repository.select;

/** A wanted difference between the programs. With the same rules, all select alike. */
public enum Rule {
    /** If a time or the end cannot be restored, the newest earlier state is taken, with a warning. For {@code recover}, which previews. */
    FALL_BACK,
    /** A time or revision of an emptied or undone etcd is refused. For the operator, where nobody reads a warning first. */
    REFUSE_DOUBTFUL_POINT,
    /** All backups are known to be of one etcd, because the operator has taken them itself. */
    ONE_ETCD,
    /** A suspect mark counts without reading the backup. For the controller, if the destination requires no signatures. */
    BELIEVE_MARKS
}
