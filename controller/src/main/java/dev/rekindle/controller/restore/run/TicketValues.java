package dev.rekindle.controller.restore.run;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.source.IssuedTicket;
import dev.rekindle.controller.status.ProblemException;
import java.time.Duration;

/** Issues tickets. */
@FunctionalInterface
public interface TicketValues {
    /** Issues a ticket whose URL should be valid for {@code life}. */
    IssuedTicket ticket(EtcdRestore restore, Duration life) throws ProblemException;
}
