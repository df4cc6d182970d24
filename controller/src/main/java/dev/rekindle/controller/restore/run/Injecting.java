package dev.rekindle.controller.restore.run;

import dev.rekindle.api.internal.OrderedRole;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.controller.restore.run.Handshake.Answer;
import dev.rekindle.controller.restore.target.PodShape;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.function.Predicate;

/** Gets the init container into the pods by the method that the preflight chose: admission policy or pod template. */
final class Injecting {
    private static final int UNPROCESSABLE = 422;

    private final Handshake handshake;
    private final TemplateInjection template;

    Injecting(Handshake handshake, TemplateInjection template) {
        this.handshake = handshake;
        this.template = template;
    }

    /**
     * Checks that every new pod would be injected. Writes nothing.
     *
     * @param role the role of all pods under template injection
     * @return the problem, or empty if there is none
     */
    Answer ask(Run run, RestoreInjection order, OrderedRole role) throws InterruptedException {
        Predicate<Pod> injected = role == OrderedRole.ROLLBACK
                ? pod -> InjectedPod.isForWayBack(pod, run.token())
                : pod -> InjectedPod.bears(pod, run.token());
        String probe = InjectionOrder.probe(run.target());
        return switch (run.way()) {
            case ADMISSION -> handshake.ask(run.target().shape(), probe, injected);
            case TEMPLATE -> {
                try {
                    Pod templated = PodShape.templated(template.tried(run.target(), order, role), 0);
                    yield handshake.askGate(run.target().shape(), templated, probe, injected);
                } catch (KubernetesClientException e) {
                    if (e.getCode() != HttpURLConnection.HTTP_CONFLICT && e.getCode() != UNPROCESSABLE) {
                        throw e;
                    }
                    yield new Answer.Not(String.valueOf(e.getMessage()));
                }
            }
        };
    }

    /** Returns whether the template is up to date. Admission injection needs no template change. */
    boolean stands(Run run, RestoreInjection order, OrderedRole role) {
        return run.way() == InjectionWay.ADMISSION || template.stands(run.target(), order, role);
    }

    /** Patches the template if the restore uses template injection. */
    void apply(Run run, RestoreInjection order, OrderedRole role) {
        if (run.way() == InjectionWay.TEMPLATE) {
            template.apply(run.target(), order, role);
        }
    }
}
