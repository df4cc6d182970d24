package dev.rekindle.architecture;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Command;
import dev.rekindle.testing.Core;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Reads every script: it must build the tools that it uses, and check all else before its first long step. A machine with a warm cache and many
 * packages hides both faults, so running the scripts would not find them.
 */
@Core
class ScriptRulesIT {
    private static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final String LIBRARY = "hack/lib.sh";
    private static final Set<String> FILES = Command.of(
                    Path.of("git"),
                    "-C",
                    ROOT.toString(),
                    "grep",
                    "--untracked",
                    "-lIE",
                    "^#(!/.*sh| shellcheck shell=)",
                    "--",
                    ":!*.java",
                    ":!*.md")
            .run()
            .orFail()
            .out()
            .lines()
            .collect(toSet());
    /** The first only starts other scripts. The others run without this repository. */
    private static final Set<String> EXEMPT = Set.of(
            ".ci/run",
            "packaging/launcher.sh",
            "packaging/plugin/launcher.sh",
            "packaging/scripts/postinstall",
            "packaging/scripts/preremove");
    /** Files that a script runs as a part of itself, without a directive for ShellCheck. */
    private static final Map<String, String> PARTS =
            Map.of("hack/images", "packaging/images/", "hack/cluster", "hack/cluster.d/local/node");

    private static final Set<String> CHECKS = Set.of("need", "need_package", "need_tools", "need_script", "use_jdk");
    private static final Set<String> LONG_STEPS = Set.of("begin_work", "tool", "mvn_here");
    private static final Set<String> BASH = words("""
            . : [ [[ break cd command continue declare disown done echo esac eval exit export false fi for jobs kill local mapfile printf pwd read return set shift
            trap true type umask unset wait""");
    /** What Debian's required packages have, and what macOS has in their place. */
    private static final Set<String> EVERY_MACHINE = words("""
            apt-cache apt-get awk base64 basename bash cat chmod chown chroot cmp comm cp cut date dd diff dirname dpkg-deb du env find flock getconf grep gzip head id
            install ldd ln locale ls mkdir mknod mktemp mount mv od paste readlink realpath rm rmdir sed seq setsid sh sha1sum sha256sum sleep sort stat tac tail tar tee
            timeout touch tr uname uniq unshare wc xargs shasum unzip""");
    /** Commands that run their arguments. */
    private static final Set<String> WRAPPERS = words("await env nice serve setsid timeout unshare until_it xargs");

    private static final Map<String, ShellSource> SOURCES = new HashMap<>();

    static final List<String> SCRIPTS = FILES.stream()
            .filter(file -> !EXEMPT.contains(file)
                    && !PARTS.containsValue(file)
                    && read(file).startsWith("#!"))
            .sorted()
            .toList();
    /** The programs that some script checks for. */
    private static final Set<String> KNOWN_PROGRAMS = FILES.stream()
            .flatMap(file ->
                    Pattern.compile("(?m)^ *need (\\S+)").matcher(read(file)).results())
            .map(match -> match.group(1))
            .collect(toSet());

    @ParameterizedTest
    @FieldSource("SCRIPTS")
    void buildsItsToolsAndChecksFirst(String script) {
        assertThat(new Script(script, read(script)).faults()).as(script).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', quoteCharacter = '`', textBlock = """
            begin_work; x=$("$REKINDLE_ROOT/hack/tools" --print nfpm)      @ gets a tool's directory without `tool`
            begin_work; "$REKINDLE_CACHE/bin/nfpm/nfpm"                    @ gets a tool's directory without `tool`
            begin_work; echo "$(tool nfpm)/nfpm"                           @ uses nfpm without a check
            f() { a | jq .; }; begin_work; case $1 in x) f ;; esac         @ uses jq without a check
            begin_work; timeout 5 curl localhost                           @ uses curl without a check
            begin_work; mvn_here package                                   @ uses mvn without a check
            begin_work; "$REKINDLE_ROOT/hack/images"                       @ uses hack/images without a check
            f() { need jq jq; }; begin_work; f                             @ checks too late: need jq jq
            need mvn maven; mvn_here package; use_jdk; begin_work          @ checks too late: use_jdk
            need jq jq                                                     @ never calls begin_work
            """)
    void findsFault(String text, String fault) {
        assertThat(new Script("hack/new", text + "\n").faults()).contains(fault);
    }

    /** A script with the files that it sources. The functions of hack/lib.sh count as single commands. */
    private static final class Script {
        private final String name;
        private final List<ShellSource> sources = new ArrayList<>();
        private final Map<String, List<List<String>>> functions = new HashMap<>();
        private final List<List<String>> steps = new ArrayList<>();

        Script(String name, String text) {
            this.name = name;
            var files = new LinkedHashSet<String>();
            addSourcedFiles(text, files);
            FILES.stream()
                    .filter(file -> PARTS.containsKey(name) && file.startsWith(PARTS.get(name)))
                    .forEach(files::add);
            files.forEach(file -> sources.add(source(file)));
            sources.add(new ShellSource(text));
            sources.forEach(source -> functions.putAll(source.blocks()));
            follow(ShellSource.TOP_LEVEL, new HashSet<>());
        }

        Set<String> faults() {
            var faults = new LinkedHashSet<String>();
            if (!name.equals("hack/tools")
                    && allWords().anyMatch(word -> word.equals("--print") || word.contains("REKINDLE_CACHE/bin"))) {
                faults.add("gets a tool's directory without `tool`");
            }
            if (!steps.contains(List.of("begin_work"))) {
                faults.add("never calls begin_work");
            }
            steps.stream()
                    .dropWhile(step -> !LONG_STEPS.contains(step.getFirst())
                            && scriptIn(step.getFirst()).isEmpty())
                    .filter(step -> CHECKS.contains(step.getFirst()))
                    .forEach(step -> faults.add("checks too late: " + String.join(" ", step)));
            // Functions that are called through variables are not among the steps.
            List<List<String>> all = sources.stream()
                    .flatMap(source -> source.blocks().values().stream())
                    .flatMap(List::stream)
                    .toList();
            Stream.of(unchecked(uses(steps), steps), unchecked(uses(all), all), unchecked(scriptsNamed(), all))
                    .flatMap(List::stream)
                    .forEach(used -> faults.add("uses " + used + " without a check"));
            return faults;
        }

        /** Lists the commands in the order in which they run, as if every branch were taken. */
        private void follow(String function, Set<String> callers) {
            if (!callers.add(function)) {
                return;
            }
            for (List<String> command : functions.getOrDefault(function, List.of())) {
                steps.add(command);
                // "${driver}_up" stands for the function of each driver.
                String pattern = command.getFirst().replaceFirst("^\\$\\{\\w+}_", "_");
                functions.keySet().stream()
                        .filter(other -> pattern.startsWith("_") ? other.endsWith(pattern) : other.equals(pattern))
                        .sorted()
                        .forEach(other -> follow(other, callers));
            }
            callers.remove(function);
        }

        private Stream<String> uses(List<List<String>> commands) {
            return commands.stream().flatMap(command -> switch (command.getFirst()) {
                case "tool" -> Stream.of(command.get(1)).filter(tool -> !tool.contains("$"));
                case "mvn_here" -> Stream.of("mvn");
                case String first when !scriptIn(first).isEmpty() -> Stream.of(scriptIn(first));
                case String first
                when WRAPPERS.contains(first) ->
                    command.stream().filter(KNOWN_PROGRAMS::contains).filter(this::isProgram);
                case String first -> Stream.of(first).filter(this::isProgram);
            });
        }

        private boolean isProgram(String word) {
            return word.matches("[\\w/][\\w./+-]*")
                    && !BASH.contains(word)
                    && !EVERY_MACHINE.contains(word)
                    && !functions.containsKey(word)
                    && !source(LIBRARY).blocks().containsKey(word);
        }

        /** Also finds a script that is kept in a variable. */
        private Stream<String> scriptsNamed() {
            return allWords()
                    .filter(word -> word.contains("$REKINDLE_ROOT/"))
                    .map(word -> scriptIn(word.replaceFirst("^\\w+=", "")))
                    .filter(script -> !script.isEmpty());
        }

        /** Returns the other script that a word names, or an empty string. */
        private String scriptIn(String word) {
            String path = word.replaceFirst("^\\$\\w+/", "");
            return SCRIPTS.contains(path) && !path.equals(name) ? path : "";
        }

        private Stream<String> allWords() {
            return sources.stream().flatMap(source -> source.words().stream());
        }

        private static List<String> unchecked(Stream<String> used, List<List<String>> commands) {
            Set<String> checked = commands.stream().flatMap(Script::checkedBy).collect(toSet());
            return used.filter(one -> !checked.contains(one)).toList();
        }

        /** Asking with {@code command -v} counts, since the script then has a way without that program. */
        private static Stream<String> checkedBy(List<String> command) {
            return switch (command.getFirst()) {
                case "need", "need_script" -> Stream.of(command.get(1));
                case "need_tools" ->
                    command.stream().flatMap(tool -> tool.equals("cluster") ? clusterTools() : Stream.of(tool));
                case "command" -> command.stream().skip(2);
                default -> Stream.empty();
            };
        }

        private static Stream<String> clusterTools() {
            return words("etcd-3.6 kube-api "
                            + read("hack/tools").split("\nCLUSTER='", 2)[1].split("'", 2)[0])
                    .stream();
        }

        private static void addSourcedFiles(String text, Set<String> files) {
            Pattern.compile("# shellcheck source=[./]*(\\S+)")
                    .matcher(text)
                    .results()
                    .map(match -> match.group(1))
                    .filter(file -> !file.equals(LIBRARY) && files.add(file))
                    .forEach(file -> addSourcedFiles(read(file), files));
        }
    }

    private static ShellSource source(String file) {
        return SOURCES.computeIfAbsent(file, _ -> new ShellSource(read(file)));
    }

    private static String read(String file) {
        try {
            return Files.readString(ROOT.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+", -1));
    }
}
