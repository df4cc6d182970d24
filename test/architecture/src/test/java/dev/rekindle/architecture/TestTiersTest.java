package dev.rekindle.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps a test that is moved or added from silently dropping out of a run. */
class TestTiersTest {
    private static final Path ROOT = Path.of("..", "..");

    @Test
    void everyNameInTheListOfModulesMatchesATest() throws IOException {
        List<String> modules = Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(match -> match.group(1))
                .toList();
        var names = new ArrayList<>(modules);
        for (String module : modules) {
            for (Path test : tests(module, "(Test|IT)")) {
                String name = test.toString()
                        .replaceAll(".*/src/test/java/|\\.java$", "")
                        .replace('/', '.');
                names.addAll(List.of(name, name.substring(name.lastIndexOf('.') + 1)));
            }
        }

        assertThat(Files.readAllLines(ROOT.resolve("hack/test.d/modules")).stream()
                        .filter(line -> !line.startsWith("#"))
                        .flatMap(line -> Stream.of(line.split(" +", -1))))
                .isNotEmpty()
                .allMatch(
                        word -> names.stream()
                                .anyMatch(
                                        Pattern.compile(word.replace(".", "\\.").replace("*", ".*"))
                                                .asMatchPredicate()),
                        "a module, or a pattern of test classes");
    }

    @Test
    void allTestsOfReleasesAreInTheCore() throws IOException {
        assertThat(tests("test/released", "IT"))
                .isNotEmpty()
                .allSatisfy(test -> assertThat(test).content().contains("\n@Core\n"));
    }

    private static List<Path> tests(String module, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src"))) {
            return files.filter(file -> file.toString().matches(".*/src/test/java/.*" + suffix + "\\.java"))
                    .toList();
        }
    }
}
