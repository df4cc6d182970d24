package dev.rekindle.recovery.objects;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The resources that the API server serves, and those that only a CRD in the backup defines. */
final class ResourceTypes {
    private final Map<String, Type> types = new LinkedHashMap<>();

    /**
     * One resource.
     *
     * @param aliases its other names, in lower case
     * @param apiVersions the served ones, preferred first
     * @param served false if its CRD is missing
     */
    record Type(
            String plural,
            String group,
            String kind,
            Set<String> aliases,
            List<String> apiVersions,
            boolean namespaced,
            boolean hasStatus,
            boolean served) {
        String resource() {
            return group.isEmpty() ? plural : plural + "." + group;
        }

        private boolean isCalled(String typed) {
            String[] parts = typed.toLowerCase(Locale.ROOT).split("\\.", 2);
            return aliases.contains(parts[0]) && (parts.length == 1 || (group + ".").startsWith(parts[1] + "."));
        }
    }

    /** Adds an APIGroupDiscoveryList. */
    void addServed(JsonNode discovery) {
        for (JsonNode group : discovery.path("items")) {
            String name = group.at("/metadata/name").asText();
            for (JsonNode version : group.path("versions")) {
                for (JsonNode resource : version.path("resources")) {
                    if (texts(resource.path("verbs")).toList().containsAll(List.of("create", "list"))) {
                        add(
                                name,
                                version.path("version").asText(),
                                resource.path("resource").asText(),
                                resource.at("/responseKind/kind").asText(),
                                resource.path("shortNames"),
                                resource.path("scope"),
                                resource.findValuesAsText("subresource").contains("status"),
                                true);
                    }
                }
            }
        }
    }

    /** Adds the resource of a CRD that the cluster lacks. */
    void addDefined(KubeObject crd) {
        for (JsonNode version : crd.at("/spec/versions")) {
            if (version.path("served").asBoolean()) {
                add(
                        crd.text("/spec/group"),
                        version.path("name").asText(),
                        crd.text("/spec/names/plural"),
                        crd.text("/spec/names/kind"),
                        crd.at("/spec/names/shortNames"),
                        crd.at("/spec/scope"),
                        version.path("subresources").has("status"),
                        false);
            }
        }
    }

    private void add(
            String group,
            String version,
            String plural,
            String kind,
            JsonNode shortNames,
            JsonNode scope,
            boolean hasStatus,
            boolean served) {
        Set<String> aliases = Stream.concat(Stream.of(plural, kind.toLowerCase(Locale.ROOT)), texts(shortNames))
                .collect(Collectors.toSet());
        var type = new Type(
                plural,
                group,
                kind,
                aliases,
                new ArrayList<>(),
                scope.asText().equals("Namespaced"),
                hasStatus,
                served);
        types.computeIfAbsent(type.resource(), _ -> type)
                .apiVersions()
                .add(group.isEmpty() ? version : group + "/" + version);
    }

    private static Stream<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText);
    }

    Stream<Type> all() {
        return types.values().stream();
    }

    boolean has(String resource) {
        return types.containsKey(resource);
    }

    Type get(String resource) throws RefusedException {
        return Optional.ofNullable(types.get(resource))
                .orElseThrow(() -> new RefusedException("the cluster does not serve " + resource + " any more"));
    }

    /** Finds a resource by any name that kubectl takes. Discovery lists the built-in groups first. */
    Optional<Type> called(String typed) {
        return all().filter(type -> type.isCalled(typed)).findFirst();
    }

    /** Returns what an owner reference in this namespace points to. */
    Optional<ObjectName> owner(JsonNode reference, String namespace) {
        String group = reference.path("apiVersion").asText().replaceFirst("/?[^/]*$", "");
        return all().filter(type -> type.group().equals(group)
                        && type.kind().equals(reference.path("kind").asText()))
                .map(type -> new ObjectName(
                        type.resource(),
                        type.namespaced() ? namespace : "",
                        reference.path("name").asText()))
                .findFirst();
    }
}
