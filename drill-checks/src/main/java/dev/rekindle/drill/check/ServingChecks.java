package dev.rekindle.drill.check;

import dev.rekindle.drill.check.DataCheck.Finding;
import dev.rekindle.etcd.EtcdAlarm;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import java.time.Duration;
import java.util.List;

/** What every drill asks of a restored etcd. */
public final class ServingChecks {
    public static final String WRITES = "it accepts writes";
    public static final String NO_ALARM = "it has no alarm";

    private ServingChecks() {}

    /** Writes without changing a key, and returns the lease. A badly restored etcd can serve reads while it drops every write. */
    public static long write(EtcdConnection etcd) throws EtcdException {
        long lease = etcd.leases().grant(Duration.ofMinutes(2));
        etcd.leases().revoke(lease);
        return lease;
    }

    public static Finding alarms(EtcdConnection etcd) throws EtcdException {
        List<EtcdAlarm.Type> alarms =
                etcd.maintenance().alarms().stream().map(EtcdAlarm::type).toList();
        return new Finding(alarms.isEmpty(), alarms.isEmpty() ? "none" : "etcd has the alarms " + alarms);
    }
}
