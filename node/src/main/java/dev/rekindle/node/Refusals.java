package dev.rekindle.node;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;

/** Creates the errors of node commands. */
final class Refusals {
    private Refusals() {}

    /** The node or its cluster is in a state that the user has to decide about. */
    static CommandFailedException refused(String reason, String message, String next) {
        return new ErrorReport(ExitCode.TARGET, reason, message, "", "", next).asException();
    }

    /** A retry may succeed. */
    static CommandFailedException failed(String reason, String message, String next) {
        return new ErrorReport(ExitCode.ENVIRONMENT, reason, message, "", "", next).asException();
    }
}
