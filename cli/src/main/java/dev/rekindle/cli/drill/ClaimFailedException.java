package dev.rekindle.cli.drill;

/** A drill check failed. The message has the expected and actual values. */
final class ClaimFailedException extends Exception {
    private static final long serialVersionUID = 1L;

    ClaimFailedException(String message) {
        super(message);
    }
}
