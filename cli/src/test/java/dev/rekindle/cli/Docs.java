package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks the generated pages in {@code docs/reference}. */
final class Docs {
    private static final String WRITE = "rekindle.docs";

    private Docs() {}

    /** Asserts that a page has the given content. With {@code -Drekindle.docs=write}, writes it first. */
    static void assertUpToDate(String name, String content) {
        Path page = Path.of("..", "docs", "reference", name).toAbsolutePath().normalize();
        try {
            if (System.getProperty(WRITE, "").equals("write")) {
                Files.createDirectories(page.resolveSibling("."));
                Files.writeString(page, content);
            }
            assertThat(page)
                    .as("out of date; regenerate it with hack/test -D" + WRITE + "=write '*Page'{Test,IT}")
                    .content()
                    .isEqualTo(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
