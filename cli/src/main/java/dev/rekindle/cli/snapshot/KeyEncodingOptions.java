package dev.rekindle.cli.snapshot;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Options for the encoding of keys and values. */
final class KeyEncodingOptions {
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
    KeyEncoding get() {
        if (choice == null) {
            return KeyEncoding.TEXT;
        }
        if (choice.hex) {
            return KeyEncoding.HEX;
        }
        return choice.base64 ? KeyEncoding.BASE64 : KeyEncoding.TEXT;
    }
}
