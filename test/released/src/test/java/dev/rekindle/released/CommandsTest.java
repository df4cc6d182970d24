package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Released commands and flags stay, because users' scripts and CronJobs use them. */
class CommandsTest {
    /** Matches a flag at the start of a help line, with or without its short form. */
    private static final Pattern FLAG = Pattern.compile("(?m)^ +(?:-[a-zA-Z], )?(--[a-z0-9-]+)");

    private final Map<String, Set<String>> known = new HashMap<>();

    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void keepsEveryReleasedCommandAndFlag(Release release) {
        var missing = new ArrayList<String>();
        for (String line : Release.text(release.file("flags.tsv")).lines().toList()) {
            String[] released = line.split("\t", 2);
            if (!known.computeIfAbsent(released[0], CommandsTest::flags).contains(released[1])) {
                missing.add("rekindle " + released[0] + " " + released[1]);
            }
        }

        assertThat(missing)
                .as("flags that scripts written for release %s use and today's command line does not know", release)
                .isEmpty();
    }

    /** Returns a command's flags; empty if the command does not exist. */
    private static Set<String> flags(String command) {
        var words = new ArrayList<>(List.of(command.split(" ")));
        words.add("--help");
        return FLAG.matcher(RekindleCommand.run(words).out())
                .results()
                .map((MatchResult flag) -> flag.group(1))
                .collect(Collectors.toSet());
    }
}
