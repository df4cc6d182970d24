package dev.rekindle.cli.store;

import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.snapshot.KeyspaceRules;

/** The result of {@code verify} for one backup. */
record BackupVerdict(String key, Validity validity, String detail) {
    /** Creates the verdict on a valid backup, with the reason why a restore would refuse it all the same. */
    static BackupVerdict valid(String key, String detail, long bootRevision) {
        return new BackupVerdict(
                key,
                Validity.VALID,
                detail
                        + KeyspaceRules.warning(bootRevision)
                                .map(warning -> "; warning: " + warning)
                                .orElse(""));
    }

    /** Creates the verdict for a backup that the store did not return. */
    static BackupVerdict unreadable(String key, Exception failure) {
        return new BackupVerdict(key, Validity.UNREADABLE, "could not be checked: " + failure.getMessage());
    }

    /** Creates the verdict for a backup that could not be decoded, unless a key file is at fault. */
    static BackupVerdict undecodable(String key, EncodingException e) throws EncodingException {
        return switch (e.reason()) {
            case KEY_MISSING, NOT_A_RECIPIENT ->
                new BackupVerdict(key, Validity.NO_DECRYPTION_KEY, String.valueOf(e.getMessage()));
            case KEY_DAMAGED, MEANING_DIFFERS, OBJECT_DAMAGED ->
                new BackupVerdict(key, Validity.INVALID, String.valueOf(e.getMessage()));
            case BAD_KEY_FILE -> throw e;
        };
    }

    boolean valid() {
        return validity == Validity.VALID;
    }

    /** Whether the backup is restorable, as far as it was checked. */
    enum Validity {
        VALID("sound"),
        INVALID("NOT SOUND"),
        /** Not signed by a trusted key. The content was not read. */
        NOT_TRUSTED("NOT TRUSTED"),
        /** Encrypted, and none of the given keys decrypts it. */
        NO_DECRYPTION_KEY("NOT PROVED"),
        /** The store did not return it, so it may well be valid. */
        UNREADABLE("NOT PROVED"),
        /** Another tool's snapshot, which only {@code --deep} can verify. */
        NOT_READ("no manifest");

        private final String text;

        Validity(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
