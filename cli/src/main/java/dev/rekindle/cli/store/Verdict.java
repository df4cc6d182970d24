package dev.rekindle.cli.store;

/** The result of {@code verify} for one backup. */
record Verdict(String key, Soundness soundness, String detail) {
    boolean sound() {
        return soundness == Soundness.SOUND;
    }

    /** Whether the backup is restorable, as far as it was checked. */
    enum Soundness {
        SOUND("sound"),
        NOT_SOUND("NOT SOUND"),
        /** Not signed by a trusted key. The content was not read. */
        NOT_TRUSTED("NOT TRUSTED"),
        /** Encrypted, and none of the given keys decrypts it. */
        NOT_PROVED("NOT PROVED"),
        /** Another tool's snapshot, which only {@code --deep} can verify. */
        NOT_READ("no manifest");

        private final String text;

        Soundness(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
