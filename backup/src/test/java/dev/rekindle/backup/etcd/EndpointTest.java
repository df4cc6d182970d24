package dev.rekindle.backup.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the host forms that resolvers accept. */
class EndpointTest {
    @ParameterizedTest
    @CsvSource({
        "http://etcd_1:2379,           http://etcd_1:2379,           etcd_1",
        "HTTPS://ETCD-1.Example.:2379, https://etcd-1.example.:2379, etcd-1.example",
        "http://[fe80::1%eth0]:2379,   http://[fe80::1%25eth0]:2379, [fe80::1]",
        "node.1:2379,                  http://node.1:2379,           node.1"
    })
    void roundTrips(String typed, String printed, String certified) {
        Endpoint endpoint = Endpoint.parse(typed, Endpoint.Scheme.HTTP);

        assertThat(endpoint).hasToString(printed);
        assertThat(Endpoint.parse(printed, Endpoint.Scheme.HTTP)).isEqualTo(endpoint);
        assertThat(endpoint.tlsName()).isEqualTo(certified);
    }
}
