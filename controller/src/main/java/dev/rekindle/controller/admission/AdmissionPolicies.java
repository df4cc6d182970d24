package dev.rekindle.controller.admission;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestoreSpec;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the cluster's admission policies with those of this release. A policy is recognized by its content, since
 * users may rename or extend it.
 */
public final class AdmissionPolicies {
    private static final String VALIDATING = "ValidatingAdmissionPolicy";
    private static final String MUTATING = "MutatingAdmissionPolicy";
    private static final String REQUIRED = "policy";
    private static final String MISSING = "is missing";
    private static final String POINT_IN_TIME = "source.pointInTime";
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    /** The build copies these from {@code config/}. */
    private static final List<Shipped> SHIPPED = Stream.of(
                    "policy/access",
                    "policy/schedule-access",
                    "policy/drill-access",
                    "policy/drill-pod",
                    "policy/control-plane",
                    "policy/controller-only",
                    "policy/controller-limits",
                    "policy/restore-gate",
                    "policy/restore-injection",
                    "policy/bootstrap-guard",
                    "final-backup/policy",
                    "upgrade-backup/policy")
            .flatMap(AdmissionPolicies::load)
            .toList();

    private AdmissionPolicies() {}

    /**
     * The state of one policy.
     *
     * @param directory of {@code config/} that installs it
     * @param defect such as "has no binding"; empty if the policy is enforced
     */
    public record State(String name, String directory, Optional<String> defect) {}

    private record Shipped(String directory, JsonNode policy) {
        String name() {
            return nameOf(policy).replace(".rekindle.dev", "");
        }

        String kind() {
            return policy.path("kind").asText();
        }
    }

    /** Reads all policies and bindings now. */
    public static List<State> read(KubernetesClient client) {
        return read(client, _ -> true);
    }

    private static List<State> read(KubernetesClient client, Predicate<String> isNeeded) {
        var installed = new HashMap<String, List<JsonNode>>();
        for (String kind : List.of(VALIDATING, VALIDATING + "Binding", MUTATING, MUTATING + "Binding")) {
            String plural = kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie") + "s";
            try {
                // Null if this Kubernetes does not serve the kind.
                String list = client.raw("/apis/admissionregistration.k8s.io/v1/" + plural);
                if (list != null) {
                    installed.put(
                            kind,
                            JSON.unmarshal(list, JsonNode.class)
                                    .path("items")
                                    .valueStream()
                                    .toList());
                }
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                    throw e;
                }
                return SHIPPED.stream()
                        .filter(one -> one.directory().equals(REQUIRED))
                        .map(one -> new State(one.name(), "rbac", Optional.of("cannot be read by the controller")))
                        .toList();
            }
        }
        return compare(installed, isNeeded);
    }

    /** Fails unless admission checks the author's rights for everything that a restore names. */
    public static void requireFor(KubernetesClient client, EtcdRestoreSpec restore) throws ProblemException {
        var policies = new ArrayList<>(List.of("restore-access"));
        if (stopsOthers(restore)) {
            policies.add("client-access");
        }
        RestoreSource.Latest latest = restore.source().latest();
        if (latest != null && latest.schedule() != null) {
            policies.add("schedule-marks");
        }
        require(client, "what this restore names", policies.toArray(String[]::new));
    }

    /** The same for {@code undo} and {@code deleteArchives}. An undo stops the clients again. */
    public static void requireForRequest(KubernetesClient client, EtcdRestoreSpec restore) throws ProblemException {
        String[] policies = Boolean.TRUE.equals(restore.undo()) && stopsOthers(restore)
                ? new String[] {"undo-access", "client-access"}
                : new String[] {"undo-access"};
        require(client, "the target", policies);
    }

    private static boolean stopsOthers(EtcdRestoreSpec restore) {
        return !restore.clients().isEmpty() || !restore.pause().isEmpty();
    }

    /** Returns whether a schedule's spec was taken up while its policy was enforced. It then goes on without the policy. */
    public static boolean isAdmitted(EtcdBackupSchedule schedule) {
        EtcdBackupScheduleStatus status = schedule.getStatus();
        return status != null
                && schedule.getMetadata().getGeneration().equals(status.observedGeneration())
                && status.conditions().stream()
                        .noneMatch(one -> one.type().equals(Condition.READY)
                                && one.reason().equals(Reason.POLICY_MISSING.toString()));
    }

    /** Without these two policies anybody who may restore could name another team's snapshots in this field. */
    public static void requireAccessChecked(KubernetesClient client, String field) throws ProblemException {
        require(client, field, "restore-access");
    }

    /** Without these two policies anybody who may write a drill or schedule could read any snapshot by checks. */
    public static void requireDrillAccessChecked(KubernetesClient client) throws ProblemException {
        require(client, "the drill's source", "drill-access");
    }

    /** Fails with {@code PolicyMissing} unless these policies are enforced now, and the one that protects statuses. */
    public static void require(KubernetesClient client, String field, String... policies) throws ProblemException {
        // During an upgrade, the policies may not know that field yet. The other fields are safe without its rule.
        Predicate<String> isNeeded = rule -> field.contains(POINT_IN_TIME) || !rule.contains(POINT_IN_TIME);
        Optional<String> defects = describe(read(client, isNeeded).stream()
                .filter(state -> state.name().equals("controller-only")
                        || List.of(policies).contains(state.name()))
                .toList());
        if (defects.isPresent()) {
            throw new ProblemException(
                    Reason.POLICY_MISSING, "access to " + field + " was not checked: " + defects.get());
        }
    }

    /** Returns the defects and the commands that fix them; empty if there are none. */
    public static Optional<String> describe(List<State> states) {
        List<State> defective =
                states.stream().filter(state -> state.defect().isPresent()).toList();
        return defective.isEmpty()
                ? Optional.empty()
                : Optional.of(describeDefects(defective)
                        + "; repeat the install, or if you installed from a clone, run: "
                        + defective.stream()
                                .map(State::directory)
                                .distinct()
                                .map(directory ->
                                        "kubectl apply --server-side --force-conflicts -k config/" + directory)
                                .collect(Collectors.joining(" && ")));
    }

    private static String describeDefects(List<State> defective) {
        List<State> upgraded = SHIPPED.stream()
                .filter(one -> one.directory().equals(REQUIRED) && one.kind().equals(MUTATING))
                .map(one -> new State(one.name(), REQUIRED, Optional.of(MISSING)))
                .toList();
        return defective.equals(upgraded)
                ? "the mutating admission policies are missing, as after an upgrade to Kubernetes 1.36, so only StatefulSets without an owner can be restored"
                : "admission policy "
                        + StatusText.grouped(
                                defective, State::name, state -> state.defect().orElseThrow());
    }

    private static List<State> compare(Map<String, List<JsonNode>> installed, Predicate<String> isNeeded) {
        boolean mutates = installed.containsKey(MUTATING);
        // An option counts as installed while any of its policies exists.
        Set<String> options = SHIPPED.stream()
                .filter(one -> !candidates(one, installed).isEmpty())
                .map(Shipped::directory)
                .collect(Collectors.toSet());
        return SHIPPED.stream()
                .filter(one -> one.directory().equals(REQUIRED) || options.contains(one.directory()))
                .filter(one -> mutates || one.kind().equals(VALIDATING))
                .map(one -> new State(
                        one.name(), mutates ? one.directory() : "before-1.36", defect(one, installed, isNeeded)))
                .toList();
    }

    private static Optional<String> defect(
            Shipped shipped, Map<String, List<JsonNode>> installed, Predicate<String> isNeeded) {
        return candidates(shipped, installed).stream()
                .map(policy -> weakness(
                        shipped, policy, installed.getOrDefault(shipped.kind() + "Binding", List.of()), isNeeded))
                .min(Comparator.comparing(Optional::isPresent))
                .orElse(Optional.of(MISSING));
    }

    private static List<JsonNode> candidates(Shipped shipped, Map<String, List<JsonNode>> installed) {
        Set<String> requests = requests(shipped.policy());
        return installed.getOrDefault(shipped.kind(), List.of()).stream()
                .filter(policy -> nameOf(policy).equals(nameOf(shipped.policy()))
                        || (requests(policy).containsAll(requests)
                                && !Collections.disjoint(rules(policy), rules(shipped.policy()))))
                .toList();
    }

    private static Optional<String> weakness(
            Shipped shipped, JsonNode policy, List<JsonNode> allBindings, Predicate<String> isNeeded) {
        List<JsonNode> bindings = allBindings.stream()
                .filter(binding -> binding.at("/spec/policyName").asText().equals(nameOf(policy)))
                .toList();
        if (bindings.isEmpty()) {
            return Optional.of("has no binding");
        }
        if (shipped.kind().equals(VALIDATING)
                && bindings.stream()
                        .flatMap(binding -> texts(binding.at("/spec/validationActions")))
                        .noneMatch("Deny"::equals)) {
            return Optional.of("has no binding with Deny");
        }
        if (ignoresFailures(policy) && !ignoresFailures(shipped.policy())) {
            return Optional.of("has failurePolicy: Ignore");
        }
        return rules(shipped.policy()).stream().filter(isNeeded).allMatch(rules(policy)::contains)
                ? Optional.empty()
                : Optional.of("lacks a rule of this release");
    }

    private static boolean ignoresFailures(JsonNode policy) {
        return policy.at("/spec/failurePolicy").asText().equals("Ignore");
    }

    /**
     * Returns the policy's expressions. Images and the controller's service account are in variables, so they do not
     * affect these.
     */
    private static Set<String> rules(JsonNode policy) {
        return Stream.of("/spec/validations", "/spec/mutations")
                .flatMap(path -> policy.at(path).findValuesAsText("expression").stream())
                .map(expression -> expression.replaceAll("\\s+", ""))
                .collect(Collectors.toSet());
    }

    /** Returns the matched requests, which distinguish policies with the same validation. */
    private static Set<String> requests(JsonNode policy) {
        return policy.at("/spec/matchConstraints/resourceRules")
                .valueStream()
                .flatMap(rule -> texts(rule.path("operations"))
                        .flatMap(
                                operation -> texts(rule.path("resources")).map(resource -> operation + " " + resource)))
                .collect(Collectors.toSet());
    }

    private static Stream<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText);
    }

    private static String nameOf(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    private static Stream<Shipped> load(String file) {
        try (InputStream yaml = Objects.requireNonNull(
                AdmissionPolicies.class.getResourceAsStream(file + ".yaml"),
                "the build has not copied config/" + file + ".yaml below this class's package")) {
            return Stream.of(new String(yaml.readAllBytes(), StandardCharsets.UTF_8).split("(?m)^---$"))
                    .map(document ->
                            new Shipped(file.substring(0, file.indexOf('/')), JSON.unmarshal(document, JsonNode.class)))
                    .filter(one -> !one.kind().endsWith("Binding"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
