package dev.rekindle.cli.keep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.backup.etcd.ConnectionOptions;
import dev.rekindle.backup.etcd.Endpoint;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceTest {

    @Test
    void assignsDistinctSlotToEachMember(@TempDir Path directory) throws EtcdException {
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 3, directory)) {
            var turns = new ArrayList<Turn>();
            var endpoints = new ArrayList<Endpoint>();
            for (EtcdProcess member : cluster.members()) {
                Endpoint endpoint = Endpoint.parse(member.clientUrl(), Endpoint.Scheme.HTTP);
                endpoints.add(endpoint);
                turns.add(new Source(List.of(endpoint), ConnectionOptions.DEFAULTS)
                        .look()
                        .turn());
            }

            assertThat(turns).containsExactlyInAnyOrder(new Turn(0, 3), new Turn(1, 3), new Turn(2, 3));
            assertThat(new Source(endpoints, ConnectionOptions.DEFAULTS).look().turn())
                    .as("of whoever backs up all of them")
                    .isEqualTo(Turn.ALONE);
        }
    }
}
