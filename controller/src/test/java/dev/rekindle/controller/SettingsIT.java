package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsIT {
    @Test
    void thePodsOfTheControllerGetItsPullSecret() {
        assertThat(Settings.from(Map.of("REKINDLE_PULL_SECRET", "login"))
                        .install()
                        .pods()
                        .pullSecrets())
                .containsExactly(new LocalObjectReference("login"));
        assertThat(Settings.from(Map.of("REKINDLE_PULL_SECRET", ""))
                        .install()
                        .pods()
                        .pullSecrets())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"any, ''", "arm64, 'kubernetes.io/arch=arm64, '"})
    void thePodsOfTheControllerSelectWhatTheImagesRunOn(String architecture, String selected) {
        Settings settings = Settings.from(Map.of("REKINDLE_ARCHITECTURE", architecture));

        assertThat(settings.install().pods().nodeSelector(Map.of("pool", "a")))
                .hasToString("{" + selected + "kubernetes.io/os=linux, pool=a}");
    }

    @Test
    void haveDefaults() {
        Settings settings = Settings.from(Map.of());

        assertThat(settings.install().namespace()).isEqualTo("rekindle-system");
        assertThat(settings.install().loopback()).isEqualTo(AddressPolicy.Loopback.REFUSED);
        assertThat(settings.backups().concurrency()).isEqualTo(4);
        assertThat(settings.localize()).isEmpty();
        assertThat(settings.probePort()).isEqualTo(8080);
    }

    @Test
    void readEnvironment() {
        Settings settings = Settings.from(Map.of(
                "REKINDLE_NAMESPACE", "backup",
                "REKINDLE_CONCURRENT_BACKUPS", "9",
                "REKINDLE_LOCALIZE_IMAGE", "mirror/localize:1",
                "REKINDLE_LOCALIZE_ROOT_IMAGE", "mirror/localize:1-root",
                "REKINDLE_IMAGE", "mirror/controller:1",
                "REKINDLE_DENIED_NETWORKS", "10.96.0.0/16, fd00::/8"));

        assertThat(settings.install().namespace()).isEqualTo("backup");
        assertThat(settings.backups().concurrency()).isEqualTo(9);
        assertThat(settings.localize()).contains(new LocalizeImages("mirror/localize:1", "mirror/localize:1-root"));
        assertThat(settings.install().denied()).hasSize(2);
        assertThat(settings.install().pods().image()).contains("mirror/controller:1");
        assertThat(settings.install().pods().environment())
                .as("what pods of its own are told, and not how it works itself")
                .containsOnlyKeys("REKINDLE_NAMESPACE", "REKINDLE_IMAGE", "REKINDLE_DENIED_NETWORKS");
    }

    @Core
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            REKINDLE_CONCURRENT_BACKUPS | 0            | REKINDLE_CONCURRENT_BACKUPS must be a number from 1 to 64, not '0'
            REKINDLE_CONCURRENT_BACKUPS | many         | REKINDLE_CONCURRENT_BACKUPS must be a number from 1 to 64, not 'many'
            REKINDLE_PROBE_PORT         | 65536        | REKINDLE_PROBE_PORT must be a number from 0 to 65535, not '65536'
            REKINDLE_LOCALIZE_IMAGE     | one:1        | REKINDLE_LOCALIZE_IMAGE and REKINDLE_LOCALIZE_ROOT_IMAGE must be set together; set both or none
            REKINDLE_LOOPBACK           | yes          | REKINDLE_LOOPBACK must be Refused or Allowed
            REKINDLE_DENIED_NETWORKS    | 10.0.0.1/8   | REKINDLE_DENIED_NETWORKS: 10.0.0.1/8 has host bits set; clear them
            REKINDLE_WORK_DIRECTORY     | /not/there   | REKINDLE_WORK_DIRECTORY: /not/there is not a writable directory
            REKINDLE_SPOOL_DIRECTORY    | /not/there   | REKINDLE_SPOOL_DIRECTORY: /not/there is not a writable directory
            """)
    void rejectInvalidValues(String name, String value, String sentence) {
        assertThatThrownBy(() -> Settings.from(Map.of(name, value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(sentence);
    }

    @Test
    void invalidValueExitsWithOneSentence() {
        CommandResult result = ControllerProcess.command(List.of())
                .environment("REKINDLE_CONCURRENT_BACKUPS", "none")
                .run();

        assertThat(result.exit()).isEqualTo(40);
        assertThat(result.out()).contains("REKINDLE_CONCURRENT_BACKUPS must be a number from 1 to 64, not 'none'");
    }
}
