package dev.rekindle.objectstore.gcs;

import java.io.IOException;

/** Carries a {@link GcsFailure} to the retry loop. */
final class GcsFailureException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient GcsFailure problem;

    GcsFailureException(GcsFailure problem) {
        super("status " + problem.status());
        this.problem = problem;
    }

    GcsFailure problem() {
        return problem;
    }
}
