package dev.rekindle.controller.protection;

import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.status.ProblemException;
import java.util.List;
import java.util.Optional;

/**
 * The result of a search. An etcd that is missing from it was deleted, unless its kind is not served.
 *
 * @param servesClusters whether the EtcdCluster CRD is served; if not, as during a CRD upgrade, any of its clusters may
 *     still be running
 */
record Found(List<Etcd> etcds, boolean servesClusters) {

    /** Returns whether the search would have found the schedule's etcd if it existed. */
    boolean sees(EtcdBackupSchedule schedule) {
        return servesClusters || !new Upkeep(schedule).isOfCluster();
    }

    /** Returns a problem if the search cannot see the etcd of a schedule that is not suspended. */
    Optional<ProblemException> blindness(List<EtcdBackupSchedule> schedules) {
        List<String> unseen = schedules.stream()
                .filter(schedule -> !sees(schedule) && !schedule.getSpec().suspend())
                .map(schedule -> schedule.getMetadata().getNamespace() + "/"
                        + schedule.getMetadata().getName())
                .sorted()
                .toList();
        return unseen.isEmpty()
                ? Optional.empty()
                : Optional.of(new ProblemException(
                        Reason.ETCD_CLUSTERS_NOT_SERVED,
                        "the API server no longer serves EtcdClusters of " + EtcdSearch.CLUSTERS
                                + ", so it is unknown whether they still exist; their schedules keep running: "
                                + String.join(", ", unseen)));
    }
}
