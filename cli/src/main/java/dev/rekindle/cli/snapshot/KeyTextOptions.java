package dev.rekindle.cli.snapshot;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Options for the encoding of keys and values. */
final class KeyTextOptions {
    @ArgGroup
    private @Nullable Choice choice;

    /** Mutually exclusive options. */
    static final class Choice {
        @Option(names = "--hex", description = "Read and print keys and values in hexadecimal.")
        private boolean hex;

        @Option(names = "--base64", description = "Read and print keys and values in base64.")
        private boolean base64;
    }

    /** Returns the selected encoding; text by default. */
    KeyText get() {
        if (choice == null) {
            return KeyText.TEXT;
        }
        if (choice.hex) {
            return KeyText.HEX;
        }
        return choice.base64 ? KeyText.BASE64 : KeyText.TEXT;
    }
}
