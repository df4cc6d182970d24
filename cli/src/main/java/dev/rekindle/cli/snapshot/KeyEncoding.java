package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Printable;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.util.Base64;
import java.util.HexFormat;

/** The encoding of keys and values in arguments and output. */
enum KeyEncoding {
    /** Text with unprintable bytes escaped. */
    TEXT,
    HEX,
    BASE64;

    String show(byte[] bytes) {
        return switch (this) {
            case TEXT -> Printable.escape(bytes);
            case HEX -> HexFormat.of().formatHex(bytes);
            case BASE64 -> Base64.getEncoder().encodeToString(bytes);
        };
    }

    /** Decodes an argument. {@code what} is its name in error messages. */
    byte[] parse(String what, String text) throws CommandFailedException {
        try {
            return switch (this) {
                case TEXT -> Printable.parse(text);
                case HEX -> HexFormat.of().parseHex(text);
                case BASE64 -> Base64.getDecoder().decode(text);
            };
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage(
                            what + " '" + text + "' is not " + form(),
                            this == TEXT ? String.valueOf(e.getMessage()) : "omit the flag to pass it as text")
                    .asException();
        }
    }

    private String form() {
        return switch (this) {
            case TEXT -> "text with escapes";
            case HEX -> "hexadecimal, as --hex requires";
            case BASE64 -> "base64, as --base64 requires";
        };
    }
}
