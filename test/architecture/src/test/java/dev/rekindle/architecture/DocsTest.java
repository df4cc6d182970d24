package dev.rekindle.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the Markdown pages are consistent with each other. */
class DocsTest {
    private static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```\\w*\n(.*?)^```$");
    private static final Pattern RELATIVE_LINK = Pattern.compile("(?:]\\(|src=\"|srcset=\")([\\w./#-]+)[)\"]");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    @Test
    void relativeLinksAndAnchorsResolve() throws IOException {
        List<Path> pages = pages(ROOT);
        var broken = new ArrayList<String>();
        for (Path page : pages) {
            for (String link : matches(RELATIVE_LINK, prose(page)).toList()) {
                if (!resolves(page, link)) {
                    broken.add(ROOT.relativize(page) + ": " + link);
                }
            }
        }

        assertThat(pages).contains(ROOT.resolve("README.md"));
        assertThat(broken).isEmpty();
    }

    /** The cluster tests run the commands of the install page, and so cover these copies. */
    @Test
    void quickStartMatchesInstallPage() throws IOException {
        assertThat(kubectlBlocks("README.md")).isNotEmpty().isSubsetOf(kubectlBlocks("docs/how-to/install.md"));
    }

    private static List<String> kubectlBlocks(String page) throws IOException {
        return matches(CODE_BLOCK, Files.readString(ROOT.resolve(page)))
                .filter(block -> block.startsWith("kubectl "))
                .toList();
    }

    private static boolean resolves(Path page, String link) throws IOException {
        String[] pathAndAnchor = link.split("#", 2);
        Path target = pathAndAnchor[0].isEmpty() ? page : page.resolveSibling(pathAndAnchor[0]);
        if (pathAndAnchor.length == 1) {
            return Files.exists(target);
        }
        return Files.isRegularFile(target)
                && matches(HEADING, prose(target)).map(DocsTest::anchor).anyMatch(pathAndAnchor[1]::equals);
    }

    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }

    /** Lists the pages without entering build directories, which other tests change concurrently. */
    private static List<Path> pages(Path directory) throws IOException {
        var pages = new ArrayList<Path>();
        try (var entries = Files.newDirectoryStream(directory, "[!.]*")) {
            for (Path entry : entries) {
                if (Files.isDirectory(entry) && !entry.endsWith("target")) {
                    pages.addAll(pages(entry));
                } else if (entry.toString().endsWith(".md")) {
                    pages.add(entry);
                }
            }
        }
        return pages;
    }
}
