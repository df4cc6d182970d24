package dev.rekindle.controller;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.LoopbackPort;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;

/** An admission policy that rejects some backup statuses until it is closed. */
final class RefusedStatus implements AutoCloseable {
    /** The rejection message. */
    static final String MESSAGE = "nobody has thought of this";

    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String GROUP = "admissionregistration.k8s.io/v1";
    private static final String PROBE = "probe";

    private final ApiFixture site;
    private final LoopbackPort silent = LoopbackPort.reserve();

    private RefusedStatus(ApiFixture site) {
        this.site = site;
    }

    /**
     * Returns once it is in force.
     *
     * @param accepted CEL, by which a status {@code Completed} of a backup called {@value #PROBE} has to be refused
     */
    static RefusedStatus of(ApiFixture site, String accepted) {
        site.apply("""
                apiVersion: %1$s
                kind: ValidatingAdmissionPolicy
                metadata: {name: %2$s}
                spec:
                  failurePolicy: Fail
                  matchConstraints:
                    resourceRules:
                    - {apiGroups: [rekindle.dev], apiVersions: ["*"], operations: [UPDATE], resources: [etcdbackups/status]}
                  validations:
                  - {expression: "%3$s", message: "%4$s", reason: Invalid}
                ---
                apiVersion: %1$s
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: %2$s}
                spec:
                  policyName: %2$s
                  validationActions: [Deny]
                  matchResources:
                    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %2$s}}
                """.formatted(GROUP, site.namespace(), accepted, MESSAGE));
        var refused = new RefusedStatus(site);
        site.backup(PROBE, "nowhere", "http://" + refused.silent);
        site.awaitEnd(PROBE);
        Await.until("the policy to be in force", SOON, refused::isInForce);
        return refused;
    }

    private boolean isInForce() {
        try {
            site.client()
                    .resources(EtcdBackup.class)
                    .inNamespace(site.namespace())
                    .withName(PROBE)
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"phase\": \"Completed\"}}");
            return false;
        } catch (KubernetesClientException e) {
            return String.valueOf(e.getMessage()).contains(MESSAGE);
        }
    }

    @Override
    public void close() {
        for (String kind : new String[] {"ValidatingAdmissionPolicyBinding", "ValidatingAdmissionPolicy"}) {
            site.client()
                    .genericKubernetesResources(GROUP, kind)
                    .withName(site.namespace())
                    .delete();
        }
        silent.close();
    }
}
