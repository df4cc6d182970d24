package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.metrics.Scrape;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests which changes trigger the reconciliation of a schedule. */
@ApiServer
@Slow
class ScheduleTriggersIT {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    /** A status change would otherwise trigger an endless loop. */
    @Test
    void reconcilesOnSpecOrEtcdChangeButNotOnStatus(KubernetesApi api, TestNamespace namespace) {
        try (ApiFixture site = ApiFixture.of(api, namespace)) {
            site.apply("""
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdBackupSchedule
                    metadata: {name: hourly, namespace: %s}
                    spec:
                      schedule: "0 * * * *"
                      suspend: true
                      template: {source: {statefulSet: {name: etcd}}, destination: {name: nowhere}}
                    """.formatted(site.namespace()));
            Resource<EtcdBackupSchedule> schedule = site.client()
                    .resources(EtcdBackupSchedule.class)
                    .inNamespace(site.namespace())
                    .withName("hourly");
            try (var controller = RunningController.start(api, site.namespace(), 1)) {
                awaitLooks(controller, 1);
                Await.until("its status", SOON, () -> schedule.get().getStatus() != null);
                for (int i = 0; i < 3; i++) {
                    schedule.subresource("status").patch(MERGE, "{\"status\": {\"message\": \"%d\"}}".formatted(i));
                }

                schedule.patch(
                        MERGE,
                        "{\"metadata\": {\"annotations\": {\"rekindle.dev/etcd-created\": \"2026-11-27T03:00:00Z\"}}}");
                awaitLooks(controller, 2);
                schedule.patch(MERGE, "{\"spec\": {\"schedule\": \"5 * * * *\"}}");
                awaitLooks(controller, 3);
            }
        }
    }

    private static void awaitLooks(RunningController controller, int count) {
        Await.until("a look", SOON, () -> looks(controller) >= count);
        assertThat(looks(controller)).isEqualTo(count);
    }

    private static double looks(RunningController controller) {
        try {
            return Scrape.of(controller.scrape().body()).series().stream()
                    .filter(one -> one.name().equals("operator_sdk_reconciliations_started_total"))
                    .filter(one -> "EtcdBackupSchedule".equals(one.labels().get("kind")))
                    .mapToDouble(Scrape.Series::value)
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
