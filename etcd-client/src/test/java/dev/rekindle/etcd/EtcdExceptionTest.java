package dev.rekindle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EtcdExceptionTest {
    @Test
    void explainsLoginWithoutQuorum() {
        var failure = new EtcdException(
                EtcdException.Kind.NO_LEADER,
                Endpoint.parse("http://etcd.invalid:2379", Endpoint.Scheme.HTTP),
                "no leader");

        EtcdException explained = EtcdException.loginWithoutQuorum(failure);

        assertThat(explained)
                .hasCause(failure)
                .hasMessageContainingAll("etcd.invalid", "password login needs a quorum");
        assertThat(explained.kind()).isEqualTo(EtcdException.Kind.NO_LEADER);
    }
}
