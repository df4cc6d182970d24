package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/** Writes the performance page from stored results, and the full report beside those. Prints the report. */
public final class PageWriter {
    private PageWriter() {}

    /** Takes the directory of results, the file of reasons, and the page to write. */
    public static void main(String[] args) {
        try {
            write(Path.of(args[0]), Path.of(args[1]), Path.of(args[2]));
        } catch (IOException e) {
            System.err.println("bench: the page was not written: " + e.getMessage());
            Runtime.getRuntime().exit(10);
        }
    }

    static void write(Path directory, Path reasonsFile, Path out) throws IOException {
        Map<Part, Results> results = new ResultFiles(directory).read();
        if (results.isEmpty()) {
            throw new IOException(directory + " has no results; run hack/bench without --page first");
        }
        var reasons = new Properties();
        try (var reader = Files.newBufferedReader(reasonsFile)) {
            reasons.load(reader);
        }
        String report = new FullReport(results, reasons).render();
        Files.writeString(directory.resolve("README.md"), report);
        Files.writeString(out, new PerformancePage(results).render());
        System.out.print(report);
    }
}
