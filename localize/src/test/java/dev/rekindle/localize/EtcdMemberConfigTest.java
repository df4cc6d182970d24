package dev.rekindle.localize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.localize.failure.UsageException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdMemberConfigTest {
    @Test
    void readsFlagsInEveryFormThatGoAccepts() throws UsageException {
        EtcdMemberConfig etcd = of(
                "/usr/local/bin/etcd",
                "--name=m1",
                "-data-dir",
                "/data",
                "--wal-dir",
                "/wal",
                "--listen-peer-urls",
                "http://0.0.0.0:2380",
                "-initial-cluster=m1=http://a:2380,m2=http://b:2380",
                "--initial-advertise-peer-urls",
                "http://a:2380");

        assertThat(etcd)
                .isEqualTo(new EtcdMemberConfig(
                        "m1",
                        Path.of("/data"),
                        Optional.of(Path.of("/wal")),
                        "m1=http://a:2380,m2=http://b:2380",
                        "http://a:2380"));
    }

    @Test
    void prefersFlagToVariableAndLastFlagToFirst() throws UsageException {
        EtcdMemberConfig etcd = EtcdMemberConfig.of(
                List.of("etcd", "--name=first", "--name=last"),
                Map.of("ETCD_NAME", "variable", "ETCD_DATA_DIR", "/from/env", "ETCD_WAL_DIR", ""));

        assertThat(etcd.name()).isEqualTo("last");
        assertThat(etcd.dataDir()).isEqualTo(Path.of("/from/env"));
        assertThat(etcd.walDir()).isEmpty();
    }

    @Test
    void defaultsInitialClusterToThisMember() throws UsageException {
        EtcdMemberConfig etcd = of("etcd", "--name=m1", "--initial-advertise-peer-urls=http://a:2380,http://b:2380");

        assertThat(etcd.initialCluster()).isEqualTo("m1=http://a:2380,m1=http://b:2380");
        assertThat(etcd.dataDir()).isEqualTo(Path.of("m1.etcd"));
    }

    @Test
    void usesEtcdDefaults() throws UsageException {
        assertThat(of("etcd"))
                .isEqualTo(new EtcdMemberConfig(
                        "default",
                        Path.of("default.etcd"),
                        Optional.empty(),
                        "default=http://localhost:2380",
                        "http://localhost:2380"));
    }

    /** etcd finds the address in the same way and gives it to members that join later. */
    @Test
    void advertisesMachineAddressWhenListeningOnAllInterfaces() throws UsageException {
        List<String> everywhere = List.of("etcd", "--name", "m1", "--listen-peer-urls", "http://0.0.0.0:2380");

        EtcdMemberConfig found = EtcdMemberConfig.of(everywhere, Map.of(), () -> Optional.of("10.0.0.7"));
        EtcdMemberConfig none = EtcdMemberConfig.of(everywhere, Map.of(), Optional::empty);

        assertThat(found.advertisePeerUrls()).isEqualTo("http://10.0.0.7:2380");
        assertThat(found.initialCluster()).isEqualTo("m1=http://10.0.0.7:2380");
        assertThat(none.advertisePeerUrls()).isEqualTo("http://localhost:2380");
    }

    @Test
    void doesNotReadNextFlagAsValueOfBooleanFlag() throws UsageException {
        EtcdMemberConfig etcd = of("etcd", "--enable-pprof", "--name", "m1", "--strict-reconfig-check=false");

        assertThat(etcd.name()).isEqualTo("m1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--config-file=/etc/etcd.yaml", "--discovery=https://d", "-discovery-srv=example.org"})
    void rejectsConfigFileAndDiscovery(String flag) {
        assertThatExceptionOfType(UsageException.class)
                .isThrownBy(() -> of("etcd", flag))
                .withMessageContaining("would come from elsewhere");
    }

    @Test
    void rejectsShell() {
        assertThatExceptionOfType(UsageException.class)
                .isThrownBy(() -> of("/bin/sh", "-c", "exec etcd --name=$(hostname)"))
                .withMessageContaining("starts sh");
    }

    private static EtcdMemberConfig of(String... command) throws UsageException {
        return EtcdMemberConfig.of(List.of(command), Map.of());
    }
}
