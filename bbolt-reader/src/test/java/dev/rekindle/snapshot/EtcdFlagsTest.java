package dev.rekindle.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdFlagsTest {
    @ParameterizedTest
    @ValueSource(strings = {"/bin/sh -c", "bash -ec", "tini -- sh -c", "/bin/zsh -c", "-c"})
    void readsFlagsInScriptAndReportsThemAsUnreliable(String shell) {
        var command = new ArrayList<>(List.of(shell.split(" ")));
        command.add("set -e\nexec etcd --name ${HOSTNAME} \\\n  --listen-client-urls 'http://0.0.0.0:7379'");

        var flags = new EtcdFlags(command, Map.of());

        assertThat(flags.get("listen-client-urls")).contains("http://0.0.0.0:7379");
        assertThat(flags.whyUnreliable().orElseThrow()).contains("start etcd directly");
    }

    @Test
    void reportsScriptFileRunByShell() {
        assertThat(of("/bin/bash", "/scripts/run.sh").whyUnreliable().orElseThrow())
                .contains("starts bash");
    }

    @Test
    void reportsConfigFileSetByVariable() {
        var flags = new EtcdFlags(List.of(), Map.of("ETCD_CONFIG_FILE", "/etc/etcd.yaml"));

        assertThat(flags.whyUnreliable().orElseThrow()).startsWith("--config-file is set");
    }

    @Test
    void keepsSpacesAndQuotesInDirectArguments() {
        EtcdFlags flags = of("etcd", "--data-dir=/my data", "--wal-dir", "/etcd's - wal");

        assertThat(flags.get("data-dir")).contains("/my data");
        assertThat(flags.get("wal-dir")).contains("/etcd's - wal");
        assertThat(flags.whyUnreliable()).isEmpty();
    }

    @Test
    void readsFlagsAfterWrapper() {
        EtcdFlags flags = of("tini", "--", "etcd", "--name=m1");

        assertThat(flags.get("name")).contains("m1");
        assertThat(flags.whyUnreliable()).isEmpty();
    }

    @Test
    void readsBooleanFlagsAndNegativeNumbers() {
        EtcdFlags flags = of("etcd", "--client-cert-auth", "--quota-backend-bytes", "-1");

        assertThat(flags.get("client-cert-auth")).contains("true");
        assertThat(flags.get("quota-backend-bytes")).contains("-1");
    }

    @ParameterizedTest
    @CsvSource({
        "$(A),            one",
        "x$(A)y$(B)z,     xoneytwoz",
        "$(MISSING),      $(MISSING)",
        "$$(A),           $(A)",
        "$$$(A),          $one",
        "$(A,             $(A",
        "$A,              $A",
        "cost$,           cost$",
        "$$,              $",
        "$(),             $()",
    })
    void expandsVariablesAsTheKubeletDoes(String word, String expanded) {
        assertThat(EtcdFlags.expand(word, Map.of("A", "one", "B", "two"))).isEqualTo(expanded);
    }

    private static EtcdFlags of(String... command) {
        return new EtcdFlags(List.of(command), Map.of());
    }
}
