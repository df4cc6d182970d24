package dev.rekindle.localize.materialize;

import java.util.List;

/**
 * The changes to a snapshot file: apply these writes in order, then truncate the file to this length.
 *
 * <p>The appended pages come first and the two meta pages last. If the file is synced in between, it is always either
 * the snapshot or the new member.
 *
 * @param length final size in bytes: the pages without the snapshot's trailer
 * @param notes one-sentence notes for the user about the edit; usually none
 */
public record DatabaseEdit(List<DatabaseWrite> writes, long length, List<String> notes) {

    public DatabaseEdit {
        writes = List.copyOf(writes);
        notes = List.copyOf(notes);
    }
}
