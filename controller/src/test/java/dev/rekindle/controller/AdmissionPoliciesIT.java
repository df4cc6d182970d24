package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which changes to the installed policies count as defects. */
@ApiServer
@Slow
class AdmissionPoliciesIT {
    private static final String POLICY = "validatingadmissionpolicy";
    private static final String ACCESS = "restore-access.rekindle.dev";

    private Installation installation;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        installation = Installation.of(api, namespace);
    }

    @AfterEach
    void mend() {
        installation
                .shell("kubectl apply --server-side --force-conflicts -k config/policy")
                .orFail();
        assertThat(defects()).isEmpty();
    }

    @Test
    void everyShippedPolicyThatRefusesOrChangesIsChecked() {
        List<String> shipped = installation
                .kubectl("kustomize", "../config/policy")
                .lines()
                .filter(line -> line.startsWith("  policyName: ") && !line.contains("warning"))
                .map(line -> line.replaceAll(".* |\\.rekindle\\.dev", ""))
                .toList();

        assertThat(AdmissionPolicies.read(installation.admin()))
                .filteredOn(state -> state.directory().equals("policy"))
                .extracting(AdmissionPolicies.State::name)
                .containsExactlyInAnyOrderElementsOf(shipped);
    }

    @Test
    void eachWeakeningIsNoticed() {
        patch(POLICY, "{op: remove, path: /spec/validations/1}");
        assertThat(defects()).containsExactly("restore-access lacks a rule of this release");
        patch(POLICY, "{op: replace, path: /spec/failurePolicy, value: Ignore}");
        assertThat(defects()).containsExactly("restore-access has failurePolicy: Ignore");
        patch(POLICY + "binding", "{op: replace, path: /spec/validationActions, value: [Warn]}");
        assertThat(defects()).containsExactly("restore-access has no binding with Deny");
        patch(POLICY + "binding", "{op: replace, path: /spec/validationActions, value: [Deny]}");
        installation.kubectl("delete", POLICY, ACCESS, "controller-only.rekindle.dev");
        assertThat(defects()).containsExactly("restore-access is missing", "controller-only is missing");
    }

    @Test
    void upgradeOfKubernetesIsNamed() {
        installation.kubectl("delete", "mutatingadmissionpolicies,mutatingadmissionpolicybindings", "--all");

        assertThat(AdmissionPolicies.describe(AdmissionPolicies.read(installation.admin())))
                .get()
                .asString()
                .contains("upgrade to Kubernetes 1.36", "only StatefulSets without an owner", "repeat the install");
    }

    @Test
    void otherNamesImagesAndAddedRulesAreNoDefect() {
        String own =
                "kubectl kustomize config/policy | sed -E 's/(ame: )(.*)[.]rekindle[.]dev$/\\1acme-\\2/; s|rekindle/localize|acme/localize|' | kubectl %s -f -";
        try {
            installation
                    .shell(own.formatted("create") + " && kubectl delete --wait=false -k config/policy")
                    .orFail();
            installation.kubectl(
                    "patch",
                    POLICY,
                    "acme-restore-access",
                    "--type=json",
                    "-p",
                    "- {op: add, path: /spec/validations/0, value: {expression: 'true'}}");

            assertThat(defects()).isEmpty();
        } finally {
            installation
                    .shell("kubectl apply --server-side -k config/policy && " + own.formatted("delete --wait=false"))
                    .orFail();
        }
    }

    @Test
    void policiesThatTheControllerMayNotListCountAsMissing(KubernetesApi api) {
        assertThatThrownBy(() -> AdmissionPolicies.requireAccessChecked(
                        installation.as(api.user("without-rights")), "source.object"))
                .hasMessageContaining("-k config/rbac");
    }

    @Test
    void missingDrillPolicyStopsDrillsButNoRestore() throws ProblemException {
        AdmissionPolicies.requireDrillAccessChecked(installation.admin());
        installation.kubectl("delete", POLICY, "drill-access.rekindle.dev");

        assertThatThrownBy(() -> AdmissionPolicies.requireDrillAccessChecked(installation.admin()))
                .hasMessageContaining("drill-access");
        AdmissionPolicies.requireAccessChecked(installation.admin(), "source.object");
    }

    private void patch(String kind, String operation) {
        installation.kubectl("patch", kind, ACCESS, "--type=json", "-p", "- " + operation);
    }

    private List<String> defects() {
        return AdmissionPolicies.read(installation.admin()).stream()
                .filter(state -> state.directory().equals("policy"))
                .flatMap(state -> state.defect().map(defect -> state.name() + " " + defect).stream())
                .toList();
    }
}
