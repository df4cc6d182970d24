package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests kubectl's warning for a schedule that retains more backups than its {@code keepLast}. */
@ApiServer
class RetentionWarningIT {
    @TempDir
    private Path directory;

    private AdmissionFixture policies;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        policies = AdmissionFixture.install(api, namespace);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            */5 * * * *                     | 285
            @every 20m                      | 69
            @hourly                         | 21
            CRON_TZ=Europe/Berlin 7 * * * * | 21
            0,30 8-17 * * mon-fri           | 17
            10/20 0-12/6 ? * *              | 6
            """)
    void warnsWithNumberOfRetainedBackups(String schedule, int held) throws IOException {
        assertThat(warnings(schedule, "keepLast: 3"))
                .contains("3 kept, " + held + " held until they are 24h old (minAge)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            */5 * * * * | keepLast: 3, minAge: 0s
            */5 * * * * | keepLast: 3, minAge: 1d
            */5 * * * * | keepDaily: 3
            @hourly     | keepLast: 24
            @daily      | keepLast: 3
            @every 2d   | keepLast: 3
            a-b * * * * | keepLast: 3
            """)
    void isSilentOtherwise(String schedule, String retention) throws IOException {
        assertThat(warnings(schedule, retention)).isEmpty();
    }

    private String warnings(String schedule, String retention) throws IOException {
        return policies.warnings(
                Files.writeString(directory.resolve("schedule.yaml"), """
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: often}
                spec:
                  schedule: "%s"
                  retention: {%s}
                  template: {source: {statefulSet: {name: etcd}}, destination: {name: offsite}}
                """.formatted(schedule, retention)));
    }
}
