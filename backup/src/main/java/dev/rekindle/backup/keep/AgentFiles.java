package dev.rekindle.backup.keep;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.rekindle.repository.manifest.ManifestJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;

/**
 * The plan, which only the agent writes, and the reports, which only {@code keep} writes. Their names have the format's
 * version, and a prefix that no release lists as a backup.
 *
 * @param directory of the node's backups
 */
public record AgentFiles(Path directory) {
    private static final String PLAN = ".rekindle-plan-v1.json";
    private static final String REPORT = ".rekindle-report-v1.json";
    private static final String DRILLS = ".rekindle-drills-v1.json";
    private static final JsonMapper JSON = ManifestJson.newMapper();

    public KeepPlan plan() throws IOException {
        return read(PLAN, KeepPlan.class).orElse(KeepPlan.NONE);
    }

    public KeepReport report() throws IOException {
        return read(REPORT, KeepReport.class).orElse(KeepReport.NONE);
    }

    public KeptDrills drills() throws IOException {
        return read(DRILLS, KeptDrills.class).orElse(KeptDrills.NONE);
    }

    public void write(KeptDrills drills) throws IOException {
        replace(DRILLS, drills);
    }

    public void write(KeepPlan plan) throws IOException {
        replace(PLAN, plan);
    }

    public void write(KeepReport report) throws IOException {
        replace(REPORT, report);
    }

    /** A damaged file counts as missing, so that its writer replaces it. */
    private <T> Optional<T> read(String name, Class<T> type) throws IOException {
        try {
            return Optional.ofNullable(JSON.readValue(Files.readAllBytes(directory.resolve(name)), type));
        } catch (NoSuchFileException | JsonProcessingException _) {
            return Optional.empty();
        }
    }

    /** Leaves an equal file alone, because each change of the directory wakes the agent. */
    private void replace(String name, Object content) throws IOException {
        Path file = directory.resolve(name);
        byte[] bytes = JSON.writeValueAsBytes(content);
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), bytes)) {
            return;
        }
        Path temporary = directory.resolve(name + ".new");
        Files.write(
                temporary,
                bytes,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
