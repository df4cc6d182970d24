package dev.rekindle.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import java.io.IOException;
import org.junit.jupiter.api.Test;

@Core
class DataCheckIT {
    @Test
    void failsIfAPrefixHasTooFewKeys(@EtcdBinary EtcdProcess etcd) throws IOException {
        etcd.api().put("/a/1", "v");
        etcd.api().put("/a/2", "v");
        long revision = etcd.api().put("/b/1", "v");

        try (EtcdConnection connection = EtcdConnection.open(
                Endpoint.parse(etcd.clientUrl(), Endpoint.Scheme.HTTP), ConnectionOptions.DEFAULTS)) {
            assertThat(new DataCheck.Prefix("/a/", 2).verify(connection.kv(), revision))
                    .isEqualTo(new DataCheck.Finding(true, "2 keys"));
            assertThat(new DataCheck.Prefix("/a/", 3).verify(connection.kv(), revision))
                    .isEqualTo(new DataCheck.Finding(false, "the prefix /a/ has 2 keys, expected at least 3"));
        }
    }
}
