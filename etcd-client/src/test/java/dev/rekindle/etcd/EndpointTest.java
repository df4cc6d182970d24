package dev.rekindle.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

    @ParameterizedTest
    @CsvSource({
        "unix:///run/etcd.sock,    unix:///run/etcd.sock,  etcd.sock",
        "unix:/run/etcd.sock,      unix:///run/etcd.sock,  etcd.sock",
        "unix:etcd.sock,           unix://etcd.sock,       etcd.sock",
        "unixs://localhost:2379,   unixs://localhost:2379, localhost",
        "https://[127.0.0.1]:2379, https://127.0.0.1:2379, 127.0.0.1",
        "http://[::1]:1/v3?x,      http://[::1]:1,         [::1]",
        "http://user:pw@etcd:1,    http://etcd:1,          etcd",
        ":2379,                    http://localhost:2379,  localhost"
    })
    void parsesFormsOfEtcdctl(String typed, String printed, String certified) {
        Endpoint endpoint = Endpoint.parseAsEtcdctl(typed, Endpoint.Scheme.HTTP);

        assertThat(endpoint).hasToString(printed);
        assertThat(endpoint.tlsName()).isEqualTo(certified);
        // The operator parses URLs of tenants, which must not reach its sockets.
        assertThatThrownBy(() -> Endpoint.parse("unix:///run/etcd.sock", Endpoint.Scheme.HTTP))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
