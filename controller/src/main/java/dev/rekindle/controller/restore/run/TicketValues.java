package dev.rekindle.controller.restore.run;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.source.IssuedTicket;
import dev.rekindle.controller.status.ProblemException;
import java.time.Duration;

/** Where the values of a ticket come from. */
@FunctionalInterface
public interface TicketValues {
    /**
     * A new ticket.
     *
     * @param life for how long its URL is to be good
     */
    IssuedTicket ticket(EtcdRestore restore, Duration life) throws ProblemException;
}
