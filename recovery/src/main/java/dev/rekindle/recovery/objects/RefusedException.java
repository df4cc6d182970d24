package dev.rekindle.recovery.objects;

import java.net.HttpURLConnection;

/** One object cannot be read or written. The others go on. */
final class RefusedException extends Exception {
    private static final long serialVersionUID = 1;

    private final int status;

    RefusedException(String why) {
        this(0, why);
    }

    RefusedException(int status, String why) {
        super(why, null, false, false);
        this.status = status;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    boolean isNotFound() {
        return status == HttpURLConnection.HTTP_NOT_FOUND;
    }

    boolean isConflict() {
        return status == HttpURLConnection.HTTP_CONFLICT;
    }

    /** Returns whether the user lacks a right. Admission uses the same status. */
    boolean isUnauthorized() {
        return status == HttpURLConnection.HTTP_FORBIDDEN && getMessage().matches("(?s).* cannot \\w+ resource .*");
    }
}
