package dev.rekindle.controller.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.TemporaryDirectory;
import dev.rekindle.testing.TestCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the shipped alerts and dashboard with {@code promtool}. */
class AlertsIT {
    private static final Path DOCS = Path.of("..", "docs");
    private static final String RUNBOOKS = "docs/";

    /** The promtool unit tests of the alerts. */
    private static final List<String> TESTS = List.of("prometheus/tests.yaml", "prometheus/tests-of-days.yaml");

    private final YAMLMapper yaml = new YAMLMapper();
    private final TemporaryDirectory directory = TemporaryDirectory.create("promtool");

    @AfterEach
    void clean() {
        directory.close();
    }

    @Test
    void rulesAreWellFormed() throws IOException {
        promtool("check", "rules", "--lint=all", "--lint-fatal", rules().toString());
    }

    /** promtool needs 80 CPU seconds, and gets a small share of a busy machine. */
    @Slow
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void alertTestsPass() throws IOException {
        rules();
        var arguments = new ArrayList<>(List.of("test", "rules"));
        for (String name : TESTS) {
            JsonNode tests = read(name);
            assertThat(tests.path("tests")).isNotEmpty();
            Path file = directory.path().resolve(Path.of(name).getFileName());
            yaml.writeValue(file.toFile(), tests);
            arguments.add(file.toString());
        }
        promtool(arguments.toArray(String[]::new));
    }

    @Test
    void everyAlertHasFiringAndQuietTest() throws IOException {
        var fires = new TreeMap<String, Integer>();
        var quiet = new TreeMap<String, Integer>();
        for (String name : TESTS) {
            read(name).path("tests").forEach(test -> {
                String alert = test.path("name").asText().replaceFirst(" .*", "");
                JsonNode question = test.at("/promql_expr_test/0");
                assertThat(question.path("expr").asText()).contains("alertname=\"" + alert + "\"");
                (question.path("exp_samples").isEmpty() ? quiet : fires).merge(alert, 1, Integer::sum);
            });
        }
        assertThat(fires.keySet()).isEqualTo(Queries.alerts().keySet());
        assertThat(quiet.keySet()).isEqualTo(Queries.alerts().keySet());
        System.out.println(fires.size() + " alerts: "
                + fires.values().stream().mapToInt(Integer::intValue).sum()
                + " tests in which they fire, "
                + quiet.values().stream().mapToInt(Integer::intValue).sum() + " in which they do not");
    }

    @Test
    void everyAlertHasSeverityAndRunbook() throws IOException {
        for (JsonNode rule : definitions()) {
            String name = rule.path("alert").asText();
            assertThat(rule.at("/labels/severity").asText()).as(name).isIn("critical", "warning", "info");
            assertThat(rule.at("/annotations/summary").asText()).as(name).hasSizeBetween(20, 100);
            assertThat(rule.at("/annotations/description").asText())
                    .as(name)
                    .hasSizeGreaterThan(80)
                    .endsWith(".");
            String runbook = rule.at("/annotations/runbook").asText();
            assertThat(runbook).as(name).startsWith(RUNBOOKS).endsWith("#" + name.toLowerCase(Locale.ROOT));
            Path page = DOCS.resolve(runbook.substring(RUNBOOKS.length(), runbook.indexOf('#')));
            assertThat(Files.readString(page)).as(name).contains("\n## " + name + "\n");
        }
    }

    @Test
    void runbookSectionsMatchAlerts() throws IOException {
        assertThat(Files.readString(DOCS.resolve("how-to/alerts.md"))
                        .lines()
                        .filter(line -> line.startsWith("## Etcd"))
                        .map(line -> line.substring(3)))
                .containsExactlyInAnyOrderElementsOf(Queries.alerts().keySet());
    }

    @Test
    void dashboardQueriesAreValid() throws IOException {
        Map<String, String> queries = Queries.dashboard();
        var rules = new ArrayList<Map<String, String>>();
        queries.values()
                .forEach(query -> rules.add(Map.of("record", "dashboard:query:" + rules.size(), "expr", query)));
        Path file = directory.path().resolve("dashboard.yaml");
        yaml.writeValue(file.toFile(), Map.of("groups", List.of(Map.of("name", "dashboard", "rules", rules))));

        promtool("check", "rules", file.toString());
        System.out.println(queries.size() + " queries in " + Queries.panels().size() + " panels");
        assertThat(queries).hasSizeGreaterThan(20);
    }

    /** Also checks that no two panels have the same position. */
    @Test
    void eachPanelIsNamedAndExplained() throws IOException {
        assertThat(Queries.panels()).allSatisfy(panel -> {
            assertThat(panel.path("title").asText()).isNotBlank();
            assertThat(panel.path("description").asText())
                    .as(panel.path("title").asText())
                    .endsWith(".");
            assertThat(panel.path("targets")).isNotEmpty();
        });
        assertThat(Queries.panels().stream()
                        .map(panel -> panel.at("/gridPos/x") + "," + panel.at("/gridPos/y"))
                        .collect(Collectors.toList()))
                .doesNotHaveDuplicates();
    }

    /** The ServiceMonitor selects the Service, the Service selects the pod, and the port names match. */
    @Test
    void prometheusFindsTheController() throws IOException {
        JsonNode monitor = read("prometheus/service-monitor.yaml");
        JsonNode service = read("prometheus/service.yaml");
        JsonNode pod = read("manager/deployment.yaml").at("/spec/template");
        JsonNode port = pod.at("/spec/containers/0/ports/0");

        assertThat(monitor.at("/spec/selector/matchLabels")).isEqualTo(service.at("/metadata/labels"));
        assertThat(service.at("/spec/selector")).isEqualTo(pod.at("/metadata/labels"));
        assertThat(monitor.at("/spec/endpoints/0/port")).isEqualTo(service.at("/spec/ports/0/name"));
        assertThat(service.at("/spec/ports/0/targetPort")).isEqualTo(port.path("name"));
        assertThat(service.at("/spec/ports/0/port")).isEqualTo(port.path("containerPort"));
        assertThat(monitor.at("/spec/endpoints/0/honorLabels").asBoolean()).isTrue();
        assertThat(read("manager/network-policy.yaml").at("/spec/ingress/0/ports/0/port"))
                .isEqualTo(port.path("containerPort"));

        read("prometheus/kustomization.yaml")
                .path("resources")
                .forEach(name -> assertThat(Queries.CONFIG.resolve("prometheus").resolve(name.asText()))
                        .exists());
    }

    private JsonNode read(String file) throws IOException {
        return yaml.readTree(Queries.CONFIG.resolve(file).toFile());
    }

    private List<JsonNode> definitions() throws IOException {
        var found = new ArrayList<JsonNode>();
        yaml.readTree(Queries.CONFIG.resolve("prometheus/rules.yaml").toFile())
                .at("/spec/groups")
                .forEach(group -> group.path("rules").forEach(found::add));
        assertThat(found).hasSizeGreaterThan(10);
        return found;
    }

    /** Extracts the rule file from the PrometheusRule, as the Prometheus operator does. */
    private Path rules() throws IOException {
        Path file = directory.path().resolve("rules.yaml");
        yaml.writeValue(
                file.toFile(),
                yaml.readTree(Queries.CONFIG.resolve("prometheus/rules.yaml").toFile())
                        .path("spec"));
        return file;
    }

    private static void promtool(String... arguments) {
        Command.of(TestCache.binary("promtool", "promtool"), arguments)
                .within(Duration.ofMinutes(30))
                .run()
                .orFail();
    }
}
