package dev.rekindle.policy;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the rights that each directory of {@code config/} grants. The comment above a rule in its manifest says what it is for. */
record PermissionsTable(AdmissionFixture policies, Path config) {
    private static final Pattern RULE = Pattern.compile("(?m)((?:^# .*\n)*)^- apiGroups:");
    private static final List<String> PARTS_OF_DEFAULT = List.of("crd", "manager", "policy", "rbac");

    static List<String> roleNames(Path file) throws IOException {
        return documents(Files.readString(file))
                .map(text -> parse(text).at("/metadata/name").asText())
                .toList();
    }

    String text() throws IOException {
        Map<String, String> rules = rulesByRole();
        var text = new StringBuilder(
                "\n## What each variant of the install grants\n\n| `config/` | roles of the controller or the nodes' agents | access to nodes | open ports |\n|---|---|---|---|\n");
        for (Path file : files("kustomization.yaml")) {
            String variant = config.relativize(file).getName(0).toString();
            if (!PARTS_OF_DEFAULT.contains(variant) && !Files.readString(file).contains("kind: Component")) {
                List<JsonNode> objects = documents(policies.rendered(config.resolve(variant)))
                        .map(PermissionsTable::parse)
                        .toList();
                text.append("| `" + variant + "` | " + cell(objects, PermissionsTable::binding) + " | "
                        + cell(objects, PermissionsTable::nodeAccess) + " | " + cell(objects, PermissionsTable::ports)
                        + " |\n");
            }
        }
        text.append("\n## Who reaches the ports\n\n| pods | port | from |\n|---|---|---|\n");
        documents(policies.rendered(config.resolve("manager")))
                .map(PermissionsTable::parse)
                .forEach(policy -> policy.at("/spec/ingress")
                        .forEach(rule -> text.append("| `"
                                + policy.at("/metadata/name").asText() + "` | " + rule.at("/ports/0/port") + " | "
                                + (rule.has("from")
                                        ? cell(rule.path("from").valueStream().toList(), PermissionsTable::peer)
                                        : "everybody")
                                + " |\n")));
        text.append("\n## The rights of each role\n");
        rules.forEach((role, rows) -> text.append("\n### " + role + "\n\n" + rows));
        return text.toString();
    }

    private Map<String, String> rulesByRole() throws IOException {
        var roles = new TreeMap<String, String>();
        for (Path file : files(".yaml")) {
            documents(Files.readString(file))
                    .filter(text -> Pattern.compile("(?m)^kind: (Cluster)?Role$")
                            .matcher(text)
                            .find())
                    .forEach(text -> {
                        JsonNode role = parse(text);
                        roles.put(
                                role.path("kind").asText() + " "
                                        + role.at("/metadata/name").asText(),
                                rules(role, text));
                    });
        }
        return roles;
    }

    /** A rule without a comment shares that of the rule above it. */
    private static String rules(JsonNode role, String source) {
        var rows = new StringBuilder(role.at("/metadata/annotations/kubernetes.io~1description")
                        .asText("UNEXPLAINED") + "\n\n| resources | verbs | for |\n|---|---|---|\n");
        Iterator<MatchResult> comments = RULE.matcher(source).results().iterator();
        String usual = "UNEXPLAINED";
        for (JsonNode rule : role.path("rules")) {
            String comment = comments.next()
                    .group(1)
                    .replace("# ", "")
                    .replace('\n', ' ')
                    .strip();
            String group = words(rule.path("apiGroups"));
            rows.append("| " + words(rule.path("resources")) + (group.isEmpty() ? "" : " (" + group + ")")
                    + (rule.has("resourceNames") ? " named " + words(rule.path("resourceNames")) : "")
                    + " | " + words(rule.path("verbs")) + " | " + (comment.isEmpty() ? usual : comment) + " |\n");
            usual = "The same.";
        }
        return rows.toString();
    }

    private static Stream<String> binding(JsonNode object) {
        String where = object.path("kind").asText().startsWith("Cluster")
                ? "everywhere"
                : "in " + object.at("/metadata/namespace").asText("one namespace");
        return object.has("roleRef")
                ? Stream.of("`" + object.at("/roleRef/name").asText() + "` " + where)
                : Stream.empty();
    }

    private static Stream<String> nodeAccess(JsonNode object) {
        JsonNode pod = object.at("/spec/template/spec");
        return Stream.concat(
                Stream.of("hostNetwork", "hostPID", "hostIPC")
                        .filter(field -> pod.path(field).asBoolean()),
                pod.findValues("hostPath").stream()
                        .map(volume -> "`" + volume.path("path").asText() + "`"));
    }

    private static Stream<String> ports(JsonNode object) {
        return object.at("/spec/ingress").findValuesAsText("port").stream();
    }

    private static Stream<String> peer(JsonNode peer) {
        return peer.propertyStream()
                .map(selector -> selector.getKey().replace("Selector", "s") + " with "
                        + Stream.concat(
                                        selector.getValue()
                                                .path("matchLabels")
                                                .propertyStream()
                                                .map(label -> "`" + label.getKey() + "="
                                                        + label.getValue().asText() + "`"),
                                        selector.getValue()
                                                .path("matchExpressions")
                                                .valueStream()
                                                .map(term -> "`"
                                                        + term.path("key").asText() + "` "
                                                        + term.path("operator").asText() + " ("
                                                        + words(term.path("values")) + ")"))
                                .collect(Collectors.joining(" and ")));
    }

    private static String cell(List<JsonNode> objects, Function<JsonNode, Stream<String>> facts) {
        return objects.stream().flatMap(facts).collect(Collectors.joining("; "));
    }

    private static String words(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
    }

    private List<Path> files(String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(config)) {
            return all.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }

    private static Stream<String> documents(String yaml) {
        return Pattern.compile("(?m)^---\n").splitAsStream(yaml);
    }

    private static JsonNode parse(String yaml) {
        return Serialization.unmarshal(yaml, JsonNode.class);
    }
}
