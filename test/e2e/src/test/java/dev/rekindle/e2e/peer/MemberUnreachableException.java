package dev.rekindle.e2e.peer;

/** A member was unreachable or returned an error. */
final class MemberUnreachableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    MemberUnreachableException(String pod, Throwable cause) {
        super(pod + " does not answer: " + cause.getMessage(), cause);
    }
}
