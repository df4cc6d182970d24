package dev.rekindle.controller.restore.run;

import dev.rekindle.api.internal.OrderedRole;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.internal.RestoreInjectionSpec;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.target.TargetFacts;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;

/** Checks by dry run whether the API server accepts the init container in a StatefulSet's template. Thread-safe. */
public final class TemplateTrial {

    private final TemplateInjection template;
    private final boolean possible;

    /**
     * Creates the check. The caller keeps ownership of the client.
     *
     * @param images empty if none are configured
     */
    public TemplateTrial(KubernetesClient client, Optional<LocalizeImages> images) {
        this.template = new TemplateInjection(client, images);
        this.possible = images.isPresent();
    }

    /** Returns whether the init container images are configured. */
    public boolean hasImages() {
        return possible;
    }

    /**
     * Returns the API server's rejection, or empty if it accepts the patch.
     *
     * @param target a StatefulSet with an etcd container
     */
    public Optional<String> refusal(EtcdRestore restore, TargetFacts target) {
        var order = new RestoreInjection();
        order.setSpec(new RestoreInjectionSpec(
                restore.getMetadata().getName(),
                "preflight",
                target.container(),
                List.of(InjectionOrder.probe(target)),
                List.of(),
                target.podOwner(),
                TicketSecret.nameOf(restore),
                List.of()));
        try {
            template.tried(target, order, OrderedRole.MEMBER);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(TemplateInjection.rejection(e));
        }
    }
}
