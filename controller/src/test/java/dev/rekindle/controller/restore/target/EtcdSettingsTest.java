package dev.rekindle.controller.restore.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.StatedSettings;
import dev.rekindle.controller.etcd.EtcdContainer;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Flags and variables of etcd are read as etcd, the kubelet and restore-localize read them. */
class EtcdSettingsTest {
    private static final ObjectMeta POD = new ObjectMetaBuilder()
            .withName("prod-1")
            .withNamespace("team-a")
            .addToLabels("tier", "gold")
            .addToAnnotations("serviceName", "peers")
            .build();
    private static final Map<String, Map<String, String>> CONFIG_MAPS = Map.of(
            "prod-state",
            Map.of(
                    "ETCD_INITIAL_CLUSTER",
                    "prod-0=http://p0:2380,prod-1=http://p1:2380",
                    "ETCD_DATA_DIR",
                    "/var/lib/etcd"));

    @Test
    void prefersFlagToVariableAndLastFlagToFirst() {
        Container etcd =
                etcd("--data-dir=/one", "--data-dir", "/two").withEnv(List.of()).build();
        Container both = new ContainerBuilder(etcd)
                .addNewEnv()
                .withName("ETCD_DATA_DIR")
                .withValue("/three")
                .endEnv()
                .build();

        assertThat(read(etcd).dataDir()).contains("/two");
        assertThat(read(both).dataDir()).contains("/two");
    }

    @Test
    void readsVariablesFromConfigMap() {
        Container etcd = etcd("--name=$(POD)")
                .addNewEnvFrom()
                .withNewConfigMapRef("prod-state", null)
                .endEnvFrom()
                .build();

        EtcdSettings settings = read(etcd);

        assertThat(settings.dataDir()).contains("/var/lib/etcd");
        assertThat(settings.initialMembers()).containsExactly("prod-0", "prod-1");
    }

    @Test
    void expandsVariablesInKubeletOrder() {
        Container etcd = etcd("--data-dir=$(DIR)/data", "--initial-cluster=$(POD)=http://$(HOST):2380")
                .addNewEnv()
                .withName("POD")
                .withNewValueFrom()
                .withNewFieldRef(null, "metadata.name")
                .endValueFrom()
                .endEnv()
                .addNewEnv()
                .withName("DIR")
                .withValue("/srv/$(POD)")
                .endEnv()
                .addNewEnv()
                .withName("HOST")
                .withValue("$(POD).prod")
                .endEnv()
                .build();

        assertThat(read(etcd).dataDir()).contains("/srv/prod-1/data");
        assertThat(read(etcd).initialCluster()).contains("prod-1=http://prod-1.prod:2380");
    }

    @Test
    void resolvesDataDirAgainstWorkingDir() {
        Container etcd = etcd("--data-dir=etcd").withWorkingDir("/data").build();

        assertThat(read(etcd).dataDir()).contains("/data/etcd");
        assertThat(read(etcd("--data-dir=etcd").build()).dataDir()).isEmpty();
    }

    @Test
    void dataDirIsUnknownIfSecretMaySetIt() {
        Container etcd = etcd("--name=prod-1")
                .withWorkingDir("/data")
                .addNewEnvFrom()
                .withNewSecretRef("settings", null)
                .endEnvFrom()
                .build();

        assertThat(read(etcd).dataDir()).isEmpty();
        assertThat(read(etcd("--name=prod-1").withWorkingDir("/data").build()).dataDir())
                .contains("/data/prod-1.etcd");
    }

    @Test
    void expandsShellVariablesUnlessTheScriptAssignsThem() {
        assertThat(read(shell("exec etcd --data-dir \"/run/pod_${HOSTNAME}/\"")).dataDirOf("prod-2"))
                .contains("/run/pod_prod-2");
        assertThat(read(shell("HOSTNAME=x; exec etcd --data-dir=/run/$HOSTNAME"))
                        .dataDir())
                .isEmpty();
        assertThat(read(shell("exec etcd --data-dir=/run/$(hostname)")).dataDir())
                .isEmpty();
        assertThat(read(etcd("--config-file=/etc/etcd.yaml", "--data-dir=/ignored")
                                .build())
                        .dataDir())
                .isEmpty();
        assertThat(read(etcd("--data-dir=/x").build()).startup()).isEqualTo(EtcdStartup.DIRECT);
    }

    @Test
    void givesUpOnVariablesThatDoubleEachOther() {
        ContainerBuilder etcd = etcd("--data-dir=/$(V64)")
                .addNewEnv()
                .withName("V0")
                .withValue("x")
                .endEnv();
        for (int i = 1; i <= 64; i++) {
            etcd.addNewEnv()
                    .withName("V" + i)
                    .withValue("$(V%1$d)$(V%1$d)".formatted(i - 1))
                    .endEnv();
        }

        assertThat(read(etcd.build()).dataDir()).isEmpty();
    }

    @Test
    void resolvesLabelsAndAnnotations() {
        Container etcd = etcd("--data-dir=/$(A)/$(B)")
                .addNewEnv()
                .withName("A")
                .withNewValueFrom()
                .withNewFieldRef(null, "metadata.labels['tier']")
                .endValueFrom()
                .endEnv()
                .addNewEnv()
                .withName("B")
                .withNewValueFrom()
                .withNewFieldRef(null, "metadata.annotations['serviceName']")
                .endValueFrom()
                .endEnv()
                .build();

        assertThat(read(etcd).dataDir()).contains("/gold/peers");
    }

    private static Container shell(String script) {
        return new ContainerBuilder()
                .withName("etcd")
                .withCommand("/bin/sh", "-c", script)
                .build();
    }

    /** Follows etcd's server/storage/quota.go. */
    @ParameterizedTest
    @CsvSource({
        "--name=a, 2147483648",
        "--quota-backend-bytes=0, 2147483648",
        "--quota-backend-bytes=8589934592, 8589934592",
        "--quota-backend-bytes=0x100000, 1048576",
        "--quota-backend-bytes=-1, ",
        "--quota-backend-bytes=$(UNKNOWN), ",
        "--config-file=/etc/etcd.yaml, ",
    })
    void readsQuotaOrUsesDefault(String argument, @Nullable Long quota) {
        assertThat(read(etcd(argument).build()).quota())
                .isEqualTo(quota == null ? OptionalLong.empty() : OptionalLong.of(quota));
    }

    @Test
    void readsQuotaFromVariableButNotFromSecret() {
        Container variable = etcd().addNewEnv()
                .withName("ETCD_QUOTA_BACKEND_BYTES")
                .withValue("4294967296")
                .endEnv()
                .build();
        Container secret = etcd().addNewEnvFrom()
                .withNewSecretRef("settings", null)
                .endEnvFrom()
                .build();

        assertThat(read(variable).quota()).hasValue(4L << 30);
        assertThat(read(secret).quota()).isEmpty();
        assertThat(read(etcd("--quota-backend-bytes", "-1").build()).quota())
                .as("no quota")
                .isEmpty();
    }

    private static ContainerBuilder etcd(String... arguments) {
        return new ContainerBuilder()
                .withName("etcd")
                .withCommand("/usr/local/bin/etcd")
                .withArgs(arguments);
    }

    private static EtcdSettings read(Container container) {
        return EtcdSettings.of(
                new EtcdContainer(
                        new PodBuilder().withMetadata(POD).build(),
                        container,
                        name -> Optional.ofNullable(CONFIG_MAPS.get(name))),
                StatedSettings.NONE);
    }
}
