package dev.rekindle.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Creates stub scripts that replace real programs. */
public final class StubScript {
    private StubScript() {}

    /**
     * Creates or replaces an executable bash script, and its directory if needed.
     *
     * <p>Another process writes the file. A child that this JVM forks at that moment could otherwise inherit the write
     * descriptor, which causes "Text file busy".
     */
    public static void program(Path file, String body) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Path draft = Files.createTempFile("program", ".sh");
        try {
            Files.writeString(draft, "#!/usr/bin/env bash\n" + body);
            Command.of(Path.of("install"), "-m", "755", draft.toString(), file.toString())
                    .run()
                    .orFail();
        } finally {
            Files.delete(draft);
        }
    }
}
