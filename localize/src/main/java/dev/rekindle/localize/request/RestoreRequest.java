package dev.rekindle.localize.request;

import dev.rekindle.localize.failure.UsageException;
import java.util.regex.Pattern;

/**
 * One restore of one member.
 *
 * @param token identifies this restore: 1 to 64 letters, digits, {@code .}, {@code _} and {@code -}, starting with a
 *     letter or digit. A target with this token's receipt is already restored; any other token is another restore
 */
public record RestoreRequest(String token, Target target, Content content) {
    // The token becomes part of directory names.
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /** Rejects a token that cannot be part of a file name. */
    public RestoreRequest {
        if (!isToken(token)) {
            throw new IllegalArgumentException("token: expected " + TOKEN + ", found \"" + token + "\"");
        }
    }

    public static boolean isToken(String text) {
        return TOKEN.matcher(text).matches();
    }

    /** Creates a request from user input, and throws {@link UsageException} if it is invalid. */
    public static RestoreRequest of(String token, Target target, Content content) throws UsageException {
        try {
            return new RestoreRequest(token, target, content);
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }
}
