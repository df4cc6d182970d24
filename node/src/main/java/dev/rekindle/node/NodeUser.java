package dev.rekindle.node;

import dev.rekindle.source.Caller;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.util.List;

/** The person who runs a node command. */
public interface NodeUser extends Caller {
    /** What the person must agree to. */
    enum Consent {
        /** Nothing, because the plan only writes new files. */
        NONE,
        /** The plan. */
        PROCEED,
        /** The plan, although it rolls back a cluster that works. */
        ROLL_BACK
    }

    /**
     * Shows the plan and asks once. Nothing has been stopped or changed by then.
     *
     * @return false after a dry run
     * @throws CommandFailedException if the person does not agree
     */
    boolean confirms(List<String> plan, Consent consent) throws IOException, CommandFailedException;
}
