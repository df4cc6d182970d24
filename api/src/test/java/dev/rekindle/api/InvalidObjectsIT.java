package dev.rekindle.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.ResourceServer.ValidationError;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests validation on a real API server. Each row of {@code invalid.txt} has an edit to a valid object, the expected
 * field, and a part of the expected message. Any other error fails the row.
 */
@ApiServer
class InvalidObjectsIT {
    private static final int FEWEST = 150;

    private ResourceServer server;

    @BeforeEach
    void install(KubernetesApi api, KubernetesClient client, TestNamespace namespace) {
        server = ResourceServer.install(api, client, namespace);
    }

    @Test
    void rejectsInvalidObjectsWithExpectedErrors() {
        List<List<String>> rows = Table.rows("invalid.txt");
        var softly = new SoftAssertions();
        for (List<String> row : rows) {
            JsonNode object = Change.parse(row.get(1)).apply(Samples.named(row.get(0)));

            assertErrors(softly, row, server.refusalsToCreate(object));
        }
        softly.assertAll();
        assertThat(rows).doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo(FEWEST);
    }

    /** Asserts that the server reports exactly the row's errors. */
    private static void assertErrors(SoftAssertions softly, List<String> row, List<ValidationError> refusals) {
        List<ValidationError> expected = expected(row);
        softly.assertThat(refusals)
                .as(String.join(" | ", row))
                .allMatch(refusal -> expected.stream().anyMatch(one -> isSaidBy(one, refusal)));
        softly.assertThat(expected)
                .as(String.join(" | ", row) + ", but was: " + refusals)
                .isNotEmpty()
                .allMatch(one -> refusals.stream().anyMatch(refusal -> isSaidBy(one, refusal)));
    }

    private static boolean isSaidBy(ValidationError expected, ValidationError refusal) {
        return refusal.field().equals(expected.field()) && refusal.message().contains(expected.message());
    }

    private static List<ValidationError> expected(List<String> row) {
        var expected = new ArrayList<ValidationError>();
        for (int i = 2; i < row.size(); i += 2) {
            expected.add(new ValidationError(row.get(i).equals("-") ? "" : row.get(i), row.get(i + 1)));
        }
        return expected;
    }

    @Test
    void acceptsUnusualValidObjects() {
        List<List<String>> rows = Table.rows("valid.txt");
        var softly = new SoftAssertions();
        for (List<String> row : rows) {
            JsonNode object = Change.parse(row.get(1)).apply(Samples.named(row.get(0)));

            softly.assertThat(server.refusalsToCreate(object))
                    .as(String.join(" | ", row))
                    .isEmpty();
        }
        softly.assertAll();
        assertThat(rows).doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo(20);
    }

    /** Each row of {@code changes.txt} has an existing sample, an edit, and the expected error or {@code accepted}. */
    @Test
    void rejectsChangesToImmutableFields() {
        List<List<String>> rows = Table.rows("changes.txt");
        var created = new ArrayList<JsonNode>();
        var softly = new SoftAssertions();
        try {
            Samples.all()
                    .forEach((name, sample) -> created.add(server.create(
                            Change.parse("metadata.name = \"" + name + "\"").apply(sample))));
            for (List<String> row : rows) {
                JsonNode there = created.stream()
                        .filter(object -> object.at("/metadata/name").asText().equals(row.get(0)))
                        .findFirst()
                        .orElseThrow();

                List<ValidationError> refusals =
                        server.refusalsToReplace(Change.parse(row.get(1)).apply(there));

                if (row.get(2).equals("accepted")) {
                    softly.assertThat(refusals).as(String.join(" | ", row)).isEmpty();
                } else {
                    assertErrors(softly, row, refusals);
                }
            }
        } finally {
            created.stream().filter(ResourceServer::isClusterScoped).forEach(server::delete);
        }
        softly.assertAll();
    }

    @Test
    void rejectsResumingCancelledRestore() {
        JsonNode cancelled =
                server.create(Change.parse("spec.cancel = true").apply(Samples.named("restore-new-cluster")));

        List<ValidationError> refusals =
                server.refusalsToReplace(Change.parse("spec.cancel = false").apply(cancelled));

        assertThat(refusals).singleElement().satisfies(refusal -> {
            assertThat(refusal.field()).isEqualTo("spec.cancel");
            assertThat(refusal.message()).contains("cannot be resumed");
        });
    }

    /** Guards the tables: a row must fail for a wrong field, a wrong message, or an extra or missing error. */
    @Test
    void failsRowWithWrongExpectation() {
        JsonNode noSource = Change.parse("spec.source -").apply(Samples.named("backup-etcdcluster-s3"));
        List<ValidationError> refusals = server.refusalsToCreate(noSource);

        assertThat(failures(refusals, "spec.source", "Required value")).isEmpty();
        assertThat(failures(refusals, "spec.source", "Invalid value")).isNotEmpty();
        assertThat(failures(refusals, "spec.destinations", "Required value")).isNotEmpty();
        assertThat(failures(refusals, "spec.source", "Required value", "spec.destinations", "Required value"))
                .isNotEmpty();
        assertThat(failures(refusals)).isNotEmpty();
        assertThat(failures(List.of(), "spec.source", "Required value")).isNotEmpty();
    }

    /** Returns the failures of {@link #assertErrors} for a row with these expectations. */
    private static List<Throwable> failures(List<ValidationError> refusals, String... expected) {
        var softly = new SoftAssertions();
        assertErrors(
                softly,
                Stream.concat(Stream.of("a sample", "a change"), Stream.of(expected))
                        .toList(),
                refusals);
        return softly.errorsCollected();
    }
}
