package dev.rekindle.controller.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.controller.etcd.EtcdContainer.CertificateLogin;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateLoginTest {
    private static final String LISTEN = "--listen-client-urls=https://0.0.0.0:2379";

    @Test
    void readsFlagOrVariable() {
        assertThat(of(LISTEN, "--client-cert-auth")).isEqualTo(CertificateLogin.ON);
        assertThat(of(LISTEN, "--client-cert-auth=false")).isEqualTo(CertificateLogin.OFF);
        Pod variable = new PodBuilder(pod())
                .editSpec()
                .editFirstContainer()
                .withEnv(new EnvVar("ETCD_CLIENT_CERT_AUTH", "true", null))
                .endContainer()
                .endSpec()
                .build();
        assertThat(CertificateLogin.of(variable, "etcd")).isEqualTo(CertificateLogin.ON);
    }

    @Test
    void defaultsToOffOnlyIfAllSettingsAreVisible() {
        assertThat(of(LISTEN)).isEqualTo(CertificateLogin.OFF);
        assertThat(of(LISTEN, "--config-file=/etc/etcd.yaml")).isEqualTo(CertificateLogin.UNKNOWN);
        assertThat(of("/scripts/run.sh")).isEqualTo(CertificateLogin.UNKNOWN);
        assertThat(CertificateLogin.of(pod(LISTEN), "another")).isEqualTo(CertificateLogin.UNKNOWN);
        Pod more = new PodBuilder(pod(LISTEN))
                .editSpec()
                .editFirstContainer()
                .addNewEnvFrom()
                .withNewConfigMapRef("state", false)
                .endEnvFrom()
                .endContainer()
                .endSpec()
                .build();
        assertThat(CertificateLogin.of(more, "etcd")).isEqualTo(CertificateLogin.UNKNOWN);
    }

    private static CertificateLogin of(String... arguments) {
        return CertificateLogin.of(pod(arguments), "etcd");
    }

    private static Pod pod(String... arguments) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("etcd-0")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("etcd")
                .withCommand("etcd")
                .withArgs(List.of(arguments))
                .endContainer()
                .endSpec()
                .build();
    }
}
