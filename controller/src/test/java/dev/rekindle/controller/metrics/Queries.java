package dev.rekindle.controller.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The PromQL queries of the shipped alerts and dashboard. */
public final class Queries {
    static final Path CONFIG = Path.of("..", "config");

    /** Matches a metric name with optional label matchers. No PromQL keyword has these prefixes. */
    private static final Pattern SELECTOR =
            Pattern.compile("\\b((?:etcd_|operator_sdk_|jvm_|process_|system_)[a-z0-9_]+)(?:\\{([^}]*)})?");

    private static final Pattern MATCHER = Pattern.compile("([a-z_]+)\\s*(?:=~|!~|!=|=)");
    private static final Pattern GROUPING = Pattern.compile("\\b(?:by|on|without)\\s*\\(([^)]*)\\)");

    private Queries() {}

    /** Returns each alert's expression by name. */
    static Map<String, String> alerts() throws IOException {
        JsonNode rules = new YAMLMapper()
                .readTree(CONFIG.resolve("prometheus/rules.yaml").toFile());
        var found = new TreeMap<String, String>();
        rules.at("/spec/groups")
                .forEach(group -> group.path("rules")
                        .forEach(rule -> found.put(
                                rule.path("alert").asText(), rule.path("expr").asText())));
        return found;
    }

    /** Returns all panels, including those in collapsed rows. */
    static List<JsonNode> panels() throws IOException {
        JsonNode dashboard = new ObjectMapper()
                .readTree(CONFIG.resolve("grafana/rekindle.json").toFile());
        return StreamSupport.stream(dashboard.path("panels").spliterator(), false)
                .flatMap(panel -> Stream.concat(
                        Stream.of(panel),
                        StreamSupport.stream(panel.path("panels").spliterator(), false)))
                .filter(panel -> !panel.path("type").asText().equals("row"))
                .toList();
    }

    /** Returns the dashboard queries with variables substituted, by panel and refId. */
    static Map<String, String> dashboard() throws IOException {
        var found = new TreeMap<String, String>();
        for (JsonNode panel : panels()) {
            panel.path("targets")
                    .forEach(target -> found.put(
                            panel.path("title").asText() + " "
                                    + target.path("refId").asText(),
                            target.path("expr")
                                    .asText()
                                    .replace("$__rate_interval", "5m")
                                    .replace("$__range", "1h")
                                    .replaceAll("\"\\$[a-z]+\"", "\".*\"")));
        }
        return found;
    }

    /** Asserts that the scrape has every queried metric and label, except the given metrics. */
    public static void assertCoveredBy(Scrape scrape, Set<String> absentMetrics) throws IOException {
        Map<String, TreeSet<String>> scraped = scrape.labels();
        Map<String, String> queries = new TreeMap<>(alerts());
        queries.putAll(dashboard());
        // These come from the metrics file of `rekindle keep`, which has its own tests.
        queries.values().removeIf(query -> query.contains("rekindle_keep_"));
        // These come from kube-state-metrics.
        queries.values().removeIf(query -> query.contains("kube_daemonset_"));
        assertThat(queries).hasSizeGreaterThan(30);
        var unanswered = new TreeSet<String>();
        queries.forEach((where, query) -> {
            Set<String> labels = new TreeSet<>();
            Matcher selector = SELECTOR.matcher(GROUPING.matcher(query).replaceAll(""));
            boolean any = false;
            while (selector.find()) {
                any = true;
                String name = selector.group(1);
                if (absentMetrics.contains(name)) {
                    labels.addAll(listed(name));
                    continue;
                }
                if (!scraped.containsKey(name)) {
                    unanswered.add(where + ": there is no " + name);
                    continue;
                }
                labels.addAll(scraped.get(name));
                Matcher matcher = MATCHER.matcher(selector.group(2) == null ? "" : selector.group(2));
                while (matcher.find()) {
                    if (!scraped.get(name).contains(matcher.group(1))) {
                        unanswered.add(where + ": " + name + " has no label " + matcher.group(1));
                    }
                }
            }
            if (!any) {
                unanswered.add(where + ": queries no known metric: " + query);
            }
            Matcher grouping = GROUPING.matcher(query);
            while (grouping.find()) {
                for (String label : grouping.group(1).split("\\s*,\\s*", -1)) {
                    if (!label.isBlank() && !labels.contains(label)) {
                        unanswered.add(where + ": none of its metrics has the label " + label);
                    }
                }
            }
        });
        assertThat(unanswered).isEmpty();
        System.out.println(queries.size() + " queries of alerts and dashboard are answered by " + scraped.size()
                + " names in " + scrape.series().size() + " series");
    }

    private static List<String> listed(String name) {
        return Stream.of(Metric.values())
                .filter(metric -> metric.toString().equals(name))
                .findFirst()
                .orElseThrow()
                .labels();
    }
}
