package dev.rekindle.objectstore.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.objectstore.ObjectStoreException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointUrlTest {
    private static final NameResolution COMPOSE = host -> {
        if (host.equals("minio_1")) {
            return new InetAddress[] {InetAddress.getByName("172.18.0.3")};
        }
        throw new UnknownHostException(host);
    };

    @ParameterizedTest
    @CsvSource({
        "http://minio_1:9000,        http://172.18.0.3:9000",
        "http://minio_1,             http://172.18.0.3",
        "HTTPS://Minio.example:9000, https://Minio.example:9000",
        "http://minio.example.:9000, http://minio.example:9000",
        "https://minio.example.,     https://minio.example",
        "http://[fe80::1%25eth0]:9000, http://[fe80::1%eth0]:9000",
        "http://[::1]:9000,          http://[::1]:9000"
    })
    void normalizesUnusualHostNames(String typed, URI reached) throws ObjectStoreException {
        assertThat(EndpointUrl.reachable(EndpointUrl.parse(typed), COMPOSE)).isEqualTo(reached);
    }

    @Test
    void reportsUnresolvableName() {
        assertThatThrownBy(() -> EndpointUrl.reachable(URI.create("http://minio_2:9000"), COMPOSE))
                .isInstanceOf(ObjectStoreException.class)
                .hasMessageContaining("http://minio_2:9000 cannot be resolved");
    }

    @Test
    void suggestsBothSchemesIfMissing() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EndpointUrl.parse("127.0.0.1:9000"))
                .withMessageContaining("http://127.0.0.1:9000 or https://127.0.0.1:9000");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EndpointUrl.parse("key:SECRET@host"))
                .withMessageNotContaining("SECRET");
    }
}
