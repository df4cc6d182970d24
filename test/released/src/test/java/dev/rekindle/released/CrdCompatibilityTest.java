package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** CRDs may only widen: every object that a release accepted stays valid and keeps its meaning. */
class CrdCompatibilityTest {
    private static final Path TODAY = Path.of("..", "..", "config", "crd");

    /** CEL rules added after a release, each with the reason why it rejects no object that the release accepted. */
    private static final Map<String, String> ALLOWED_RULES = Map.ofEntries(
            Map.entry(
                    "[has(self.backup), has(self.latest), has(self.object), has(self.pointInTime)].filter(given, given).size() == 1",
                    "pointInTime is a fourth choice"),
            Map.entry(
                    "has(self.clients) == has(oldSelf.clients) && (!has(self.clients) || self.clients == oldSelf.clients) && has(self.pause) == has(oldSelf.pause) && (!has(self.pause) || self.pause == oldSelf.pause)",
                    "clients and pause are new: no released object has them"),
            Map.entry(
                    "!has(self.owner) || has(self.roles) || self.owner.kind == 'Deployment' || self.owner.apiVersion.startsWith('etcd-operator.cozystack.io/')",
                    "two owners need no roles"),
            Map.entry(
                    "[has(self.etcdCluster), has(self.statefulSet), has(self.owner), has(self.endpoints), has(self.controlPlane)].filter(given, given).size() == 1",
                    "owner and controlPlane are further choices"),
            Map.entry(
                    "[has(self.etcdCluster), has(self.statefulSet), has(self.owner), has(self.controlPlane)].filter(given, given).size() == 1",
                    "controlPlane is a fourth choice"),
            Map.entry(
                    "!has(self.controlPlane) || !(has(self.tls) || has(self.auth))",
                    "controlPlane is new: no released object has it"),
            Map.entry(
                    "!has(self.source.controlPlane) || (self.destination.name == 'node' && !has(self.copies) && !has(self.survivor))",
                    "controlPlane is new: no released object has it"),
            Map.entry("!has(self.controlPlane) || !has(self.pvc)", "controlPlane is new: no released object has it"),
            Map.entry(
                    "!has(self.source.controlPlane) || self.destination.name == 'node'",
                    "controlPlane is new: no released object has it"),
            Map.entry(
                    "!has(self.copyRetention) || has(self.template.source.controlPlane)",
                    "copyRetention is new: no released object has it"),
            Map.entry(
                    "!has(self.backupBefore) || (has(oldSelf.backupBefore) && self.backupBefore == oldSelf.backupBefore)",
                    "backupBefore is new: no released object has it"),
            Map.entry(
                    "!has(self.heldPods) || self.heldPods.all(one, one in self.podNames)",
                    "heldPods is new: no released object has it"),
            Map.entry(
                    "has(self.survivor) == has(oldSelf.survivor) && (!has(self.survivor) || self.survivor == oldSelf.survivor)",
                    "survivor is new: no released object has it"),
            Map.entry(
                    "self.matches(r'^https?://([A-Za-z0-9._-]+|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?/?$')",
                    "names with an underscore are accepted, too"),
            Map.entry(
                    "self.matches('^([1-9][0-9]{0,2}|[12][0-9]{3}|3[0-5][0-9]{2}|36[0-4][0-9]|3650)d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('87600h'))",
                    "days are accepted, too"),
            Map.entry(
                    "self.matches('^([0-9]{1,2}|[12][0-9]{2}|3[0-5][0-9]|36[0-5])d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) <= duration('8760h'))",
                    "days are accepted, too"),
            Map.entry(
                    "self.matches(r'^https?://([A-Za-z0-9._-]+|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?$')",
                    "names with an underscore are accepted, too"),
            Map.entry(
                    "self.matches(r'^((CRON_)?TZ=[A-Za-z0-9_+/:-]+ +)?(@(yearly|annually|monthly|weekly|daily|midnight|hourly)|@every +([0-9]+([.][0-9]+)?(ms|s|m|h|d|w))+|[0-9A-Za-z*/,?-]+( [0-9A-Za-z*/,?-]+){4})$')",
                    "other ways to write a schedule are accepted, too"),
            Map.entry(
                    "self.matches('^([1-9][0-9]?|[12][0-9]{2}|3[0-5][0-9]|36[0-5])d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('10s') && duration(self) <= duration('8760h'))",
                    "days are accepted, too"),
            Map.entry(
                    "self.spec.?undo.orValue(false) || !oldSelf.spec.?undo.orValue(false) || oldSelf.?status.?undo.?refusalTime.hasValue()",
                    "undo is new: no released object has it"),
            Map.entry(
                    "!self.spec.?deleteArchives.orValue(false) || has(self.status)",
                    "deleteArchives is new: no released object has it"),
            Map.entry(
                    "!self.spec.?deleteArchives.orValue(false) || oldSelf.spec.?deleteArchives.orValue(false) || (oldSelf.?status.?terminal.orValue(false) && (!self.spec.?undo.orValue(false) || oldSelf.?status.?undo.?requestTime.hasValue() || oldSelf.?status.?undo.?refusalTime.hasValue()))",
                    "deleteArchives is new: no released object has it"),
            Map.entry(
                    "self.spec.?deleteArchives.orValue(false) || !oldSelf.spec.?deleteArchives.orValue(false) || (oldSelf.?status.?archiveDeletionTime.hasValue() && has(oldSelf.status.archives) && oldSelf.status.archives.all(one, one.state != 'Deleting') && oldSelf.status.archives.exists(one, one.state != 'Deleted'))",
                    "deleteArchives is new: no released object has it"),
            Map.entry(
                    "!has(self.undo) || !self.undo || (self.existingData == 'Archive' && !self.dryRun)",
                    "undo is new: no released object has it"));

    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void acceptsEverythingTheReleaseAccepted(Release release) {
        var problems = new ArrayList<String>();
        for (Path file : release.filesOf("crd")) {
            JsonNode released = Release.yaml(file).getFirst();
            if (released.path("kind").asText().equals("CustomResourceDefinition")) {
                Path today = TODAY.resolve(file.getFileName());
                if (Files.exists(today)) {
                    compare(released, Release.yaml(today).getFirst(), problems);
                } else {
                    problems.add(released.at("/spec/names/kind").asText() + " is gone");
                }
            }
        }

        assertThat(problems)
                .as("what breaks resources and controllers of release %s", release)
                .isEmpty();
    }

    private static void compare(JsonNode released, JsonNode today, List<String> problems) {
        String kind = released.at("/spec/names/kind").asText();
        JsonComparison.losses(withoutVersions(released), withoutVersions(today))
                .forEach(loss -> problems.add(kind + ": " + loss));
        for (JsonNode version : released.at("/spec/versions")) {
            String name = version.path("name").asText();
            JsonNode now = version(today, name);
            // Compares served, storage, subresources and printer columns.
            JsonComparison.losses(withoutSchema(version), withoutSchema(now))
                    .forEach(loss -> problems.add(kind + " " + name + ": " + loss));
            problems.addAll(SchemaComparison.problems(
                    kind, version.at("/schema/openAPIV3Schema"), now.at("/schema/openAPIV3Schema"), ALLOWED_RULES));
        }
    }

    private static JsonNode version(JsonNode definition, String name) {
        for (JsonNode version : definition.at("/spec/versions")) {
            if (version.path("name").asText().equals(name)) {
                return version;
            }
        }
        throw new AssertionError(definition.at("/metadata/name") + " has no version " + name + " any more");
    }

    private static JsonNode withoutVersions(JsonNode definition) {
        return definition.path("spec").<ObjectNode>deepCopy().without("versions");
    }

    private static JsonNode withoutSchema(JsonNode version) {
        return version.<ObjectNode>deepCopy().without("schema");
    }
}
