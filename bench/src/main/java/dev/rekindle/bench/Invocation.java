package dev.rekindle.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A program with its arguments. */
record Invocation(List<String> words) {
    static Invocation of(Object... words) {
        return new Invocation(Stream.of(words).map(String::valueOf).toList());
    }

    /** Appends another invocation, for programs that run their arguments. */
    Invocation wrap(Invocation inner) {
        return new Invocation(
                Stream.concat(words.stream(), inner.words.stream()).toList());
    }

    Invocation thenSync(Path file) {
        return of("sh", "-c", "\"$@\" && sync \"$0\"", file).wrap(this);
    }

    Process start(Path log) throws IOException {
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Runs the program without measuring it, and returns its output. */
    String run() throws IOException, InterruptedException {
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        requireSuccess(process.waitFor(), output);
        return output.strip();
    }

    void requireSuccess(int exit, String output) throws IOException {
        if (exit != 0) {
            throw new IOException(String.join(" ", words) + " exited with " + exit + ": " + output);
        }
    }
}
