package dev.rekindle.cli.keep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeepSourceIT {

    @Test
    void assignsDistinctSlotToEachMember(@TempDir Path directory) throws EtcdException {
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 3, directory)) {
            var turns = new ArrayList<MemberSlot>();
            var endpoints = new ArrayList<Endpoint>();
            for (EtcdProcess member : cluster.members()) {
                Endpoint endpoint = Endpoint.parse(member.clientUrl(), Endpoint.Scheme.HTTP);
                endpoints.add(endpoint);
                turns.add(new KeepSource(List.of(endpoint), ConnectionOptions.DEFAULTS)
                        .inspect()
                        .slot());
            }

            assertThat(turns)
                    .containsExactlyInAnyOrder(new MemberSlot(0, 3), new MemberSlot(1, 3), new MemberSlot(2, 3));
            assertThat(new KeepSource(endpoints, ConnectionOptions.DEFAULTS)
                            .inspect()
                            .slot())
                    .as("of whoever backs up all of them")
                    .isEqualTo(MemberSlot.ALONE);
        }
    }
}
