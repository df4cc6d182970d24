package dev.rekindle.drill.check;

/** A drill check failed. The message has the expected and actual values. */
public final class CheckFailedException extends Exception {
    private static final long serialVersionUID = 1L;

    public CheckFailedException(String message) {
        super(message);
    }
}
