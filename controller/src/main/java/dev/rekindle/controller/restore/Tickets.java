package dev.rekindle.controller.restore;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.preflight.LivingEtcd;
import dev.rekindle.controller.restore.run.Restoration;
import dev.rekindle.controller.restore.run.TicketValues;
import dev.rekindle.controller.restore.source.IssuedTicket;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.status.ProblemException;
import java.time.Duration;
import java.util.Map;

/** Issues tickets for a restore's snapshot and adds the target's etcd version, if known. */
public final class Tickets implements TicketValues {
    private final SnapshotSources sources;
    private final Restoration.Observation targets;
    private final LivingEtcd living;

    /**
     * Creates the issuer.
     *
     * @param living finds the etcd version if the image does not show it
     */
    public Tickets(SnapshotSources sources, Restoration.Observation targets, LivingEtcd living) {
        this.sources = sources;
        this.targets = targets;
        this.living = living;
    }

    @Override
    public IssuedTicket ticket(EtcdRestore restore, Duration life) throws ProblemException {
        IssuedTicket ticket = sources.ticket(restore, life);
        return living.version(restore, targets.observe(restore))
                .map(version -> ticket.with(Map.of("target-version", version.toString())))
                .orElse(ticket);
    }
}
