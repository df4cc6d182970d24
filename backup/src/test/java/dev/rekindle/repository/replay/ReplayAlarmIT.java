package dev.rekindle.repository.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.EtcdMaintenance;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayAlarmIT {
    @Test
    void takesWritesAfterEtcdutlAlthoughTheBaseHasAnAlarm(@TempDir Path directory) throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                var source = new LoggedEtcd(etcd, directory)) {
            EtcdMaintenance maintenance = source.api.maintenance();
            source.api.put("/a", "1");
            maintenance.raiseNoSpace(maintenance.status().memberId());
            source.backUp();
            maintenance.alarms().forEach(maintenance::disarm);
            long revision = source.api.put("/a", "2");
            source.seal();

            ReplayResult result = source.build(revision);

            source.boot(
                    source.built(),
                    revision,
                    source.api.list(""),
                    restored ->
                            assertThat(restored.api().maintenance().alarms()).isEmpty());
            assertThat(result.notes()).last().asString().contains("cleared the alarms", "NOSPACE");
        }
    }
}
