package dev.rekindle.cli.snapshot;

import dev.rekindle.common.text.ShellWord;
import dev.rekindle.snapshot.EtcdFlags;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a restore shares with etcd, and where each came from. As in etcdutl, {@code ETCD_*} variables set
 * none of them. But an etcd that starts in the same environment follows them.
 */
final class RestoreSettings {
    private final Map<String, Setting> settings = new LinkedHashMap<>();
    private final EtcdFlags environment;

    private record Setting(String value, boolean given) {}

    RestoreSettings(Map<String, String> environment) {
        this.environment = new EtcdFlags(List.of(), environment);
    }

    /** Records a flag, named without dashes, and returns its value or else the default. */
    String add(String flag, @Nullable Object given, Object fallback) {
        var setting = new Setting(String.valueOf(given == null ? fallback : given), given != null);
        settings.put(flag, setting);
        return setting.value();
    }

    boolean isGiven(String flag) {
        Setting setting = settings.get(flag);
        return setting != null && setting.given();
    }

    /** Returns the directory in the flag's variable. */
    Optional<Path> directoryOfEnvironment(String flag) {
        try {
            return environment
                    .get(flag)
                    .map(text -> Path.of(text).toAbsolutePath().normalize());
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    /** Returns whether the flag's variable names this directory. */
    boolean namesInEnvironment(String flag, Path directory) {
        Optional<Path> named = directoryOfEnvironment(flag);
        try {
            return named.isPresent()
                    && EtcdDirectories.resolved(named.get())
                            .equals(EtcdDirectories.resolved(
                                    directory.toAbsolutePath().normalize()));
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns a warning for each variable that would give etcd another setting than the restore has. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        settings.forEach((flag, setting) -> environment
                .get(flag)
                // etcd takes its cluster from the restored data, so a flag for that overrides the variable for good.
                .filter(_ -> !(setting.given() && flag.startsWith("initial-cluster")))
                .filter(value -> flag.endsWith("-dir")
                        ? !namesInEnvironment(flag, Path.of(setting.value()))
                        : !value.equals(setting.value()))
                .ifPresent(value -> warnings.add("ETCD_"
                        + flag.toUpperCase(Locale.ROOT).replace('-', '_')
                        + " is set, but a restore reads only flags and uses " + setting.value()
                        + "; if etcd runs with that variable, restore with --" + flag + " " + ShellWord.quote(value))));
        environment
                .get("config-file")
                .ifPresent(file -> warnings.add(
                        "ETCD_CONFIG_FILE is set, but a restore reads only flags; check that they match " + file));
        return warnings;
    }
}
