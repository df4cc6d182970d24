package dev.rekindle.node.controlplane;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A service of a node, as far as its administrator has set it up. A package's own unit file is not read. */
public record SystemdUnit(NodeRoot root, String name) {
    /** Returns where the unit file is, unless a package has installed it. */
    public String file() {
        return "/etc/systemd/system/" + name + ".service";
    }

    /** kubeadm's package has its drop-in below {@code /usr}, and people edit it there. */
    private List<String> places() {
        return List.of(file(), "/usr/lib/systemd/system/" + name + ".service.d", file() + ".d");
    }

    /** Returns the unit file, the directories of drop-ins, and the environment files. Some may not exist. */
    List<String> paths() throws IOException {
        return Stream.concat(places().stream(), environmentFiles().stream()).toList();
    }

    private List<String> environmentFiles() throws IOException {
        return values("EnvironmentFile").stream()
                .map(file -> file.replaceFirst("^-", "").replace("%N", name))
                .filter(file -> file.startsWith("/"))
                .toList();
    }

    /** Returns the last value of a setting such as {@code User}. */
    public Optional<String> setting(String key) throws IOException {
        return values(key).reversed().stream().findFirst().filter(value -> !value.isEmpty());
    }

    private List<String> values(String key) throws IOException {
        return root.text(places())
                .replace("\\\n", " ")
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1).strip())
                .toList();
    }

    /** Returns the words of its command line, variables and environment files, and of these further files. Quotes are dropped. */
    List<String> words(List<String> further) throws IOException {
        String files = root.text(Stream.concat(environmentFiles().stream(), further.stream())
                .distinct()
                .toList());
        return Stream.of(values("Environment").stream(), setting("ExecStart").stream(), files.lines())
                .flatMap(lines -> lines)
                .filter(line -> !line.strip().startsWith("#"))
                .flatMap(line -> Stream.of(line.split("[\\s\"'=]+", -1)))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** Returns the word after the last use of a flag. */
    static Optional<String> flag(List<String> words, String flag) {
        int at = words.lastIndexOf(flag);
        return at < 0 || at + 1 == words.size() ? Optional.empty() : Optional.of(words.get(at + 1));
    }
}
