package dev.rekindle.cli.failure;

/** Fails a command with an error report. */
public final class CommandFailedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Complaint complaint;

    CommandFailedException(Complaint complaint) {
        super(complaint.what());
        this.complaint = complaint;
    }

    public Complaint complaint() {
        return complaint;
    }
}
