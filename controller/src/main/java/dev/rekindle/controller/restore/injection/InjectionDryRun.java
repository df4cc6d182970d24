package dev.rekindle.controller.restore.injection;

import dev.rekindle.api.internal.OrderedRole;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.controller.kube.ApiClients;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.target.ExpectedPod;
import dev.rekindle.controller.status.Problems.ApiUnreachable;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Creates a pod of the target in dry-run mode on every API server. This is the only way to know that they have started
 * or stopped applying an injection. Without it, up to one pod in twenty misses its injection.
 */
public final class InjectionDryRun {
    /** How often to connect to an address that may balance over several API servers. */
    private static final int FRESH_CONNECTIONS = 5;

    /** The policy that rejects pods without the init container while an injection exists. */
    private static final String GATE = "restore-gate.rekindle.dev";

    /** Extra time for API servers that cannot be checked individually. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final ApiServers servers;
    private final TemplateInjection template;

    public InjectionDryRun(KubernetesClient client, TemplateInjection template) {
        this.servers = new ApiServers(client);
        this.template = template;
    }

    /**
     * Checks that every new pod would be injected. Writes nothing.
     *
     * @param role the role of all pods under template injection
     * @return the problem, or empty if there is none
     */
    public Optional<String> check(RestoreContext context, RestoreInjection injection, OrderedRole role)
            throws InterruptedException {
        // The policy of an older release drops the options.
        Predicate<Pod> injected = pod -> InjectedPod.hasArguments(pod, context.options())
                && (role == OrderedRole.ROLLBACK
                        ? InjectedPod.isRollbackPod(pod, context.token())
                        : InjectedPod.hasToken(pod, context.token()));
        String probe = RestoreInjections.probePodName(context.target());
        return switch (context.injectionMethod()) {
            case ADMISSION -> check(context.target().expectedPod(), probe, injected);
            case TEMPLATE -> {
                try {
                    Pod templated = ExpectedPod.fromTemplate(template.dryRun(context.target(), injection, role), 0);
                    yield checkGate(context.target().expectedPod(), templated, probe, injected);
                } catch (KubernetesClientException e) {
                    yield Optional.of(TemplateInjection.rejection(e));
                }
            }
        };
    }

    /**
     * Checks that every reachable API server adds the init container.
     *
     * @param probe a pod name that the injection lists and no real pod has
     * @param injected recognizes an injected pod
     * @return the problem, or empty if there is none
     */
    private Optional<String> check(Pod shape, String probe, Predicate<Pod> injected) throws InterruptedException {
        Pod pod = probe(shape, probe);
        return check(servers.addresses(), server -> problem(server, pod, injected));
    }

    /**
     * Checks, for template injection, that every API server admits no pod without the init container, and admits
     * one with it.
     *
     * @param templated a pod from the template, with the init container
     * @return the problem, or empty if there is none
     */
    private Optional<String> checkGate(Pod shape, Pod templated, String probe, Predicate<Pod> injected)
            throws InterruptedException {
        Pod plain = probe(shape, probe);
        Pod pod = named(templated, probe);
        return check(servers.addresses(), server -> {
            // The mutating policies may have been installed since the preflight. Then the plain pod is injected.
            Optional<String> without = problem(server, plain, injected).filter(message -> !message.contains(GATE));
            return without.isPresent() ? without : problem(server, pod, injected);
        });
    }

    /** Returns what is wrong with one API server, or empty if nothing is. */
    private interface ServerCheck {
        Optional<String> check(KubernetesClient server) throws Unreachable;
    }

    /** Checks each address. If there is none, or one is unreachable, the default address stands in. */
    private Optional<String> check(List<String> addresses, ServerCheck serverCheck) throws InterruptedException {
        List<String> unreachable = new ArrayList<>();
        int checked = 0;
        for (String address : addresses) {
            try (KubernetesClient server = servers.connectTo(address)) {
                Optional<String> problem = serverCheck.check(server);
                checked++;
                if (problem.isPresent()) {
                    return problem;
                }
            } catch (Unreachable e) {
                unreachable.add(address);
            }
        }
        if (checked == 0 || !unreachable.isEmpty()) {
            for (int i = 0; i < FRESH_CONNECTIONS; i++) {
                try (KubernetesClient server = servers.connectToAny()) {
                    Optional<String> problem = serverCheck.check(server);
                    if (problem.isPresent()) {
                        return problem;
                    }
                } catch (Unreachable e) {
                    return Optional.of("the API server does not answer");
                }
            }
            Thread.sleep(PAUSE);
        }
        return Optional.empty();
    }

    /**
     * Checks that every API server has stopped applying the injection, so that a recreated pod matches its owner's spec.
     *
     * @return the problem, or empty if there is none
     */
    public Optional<String> checkGone(RestoreContext context) throws InterruptedException {
        Pod pod = probe(context.target().expectedPod(), RestoreInjections.probePodName(context.target()));
        List<String> addresses = servers.addresses();
        return check(addresses.isEmpty() ? List.of(servers.defaultAddress()) : addresses, server -> {
            Optional<String> problem =
                    problem(server, pod, admitted -> InjectedPod.hasToken(admitted, context.token()));
            return problem.isEmpty() || problem.get().contains(GATE)
                    ? Optional.of("an API server still applies the deleted RestoreInjection")
                    : Optional.empty();
        });
    }

    /** Returns why the pod would not get the init container, or empty if it would. */
    private static Optional<String> problem(KubernetesClient server, Pod pod, Predicate<Pod> injected)
            throws Unreachable {
        try {
            Pod admitted = server.pods()
                    .inNamespace(pod.getMetadata().getNamespace())
                    .resource(pod)
                    .dryRun()
                    .create();
            return injected.test(admitted)
                    ? Optional.empty()
                    : Optional.of("a pod of the target would be created without " + InjectedPod.LOCALIZE
                            + " instead of being rejected; is config/policy installed, and is the namespace labelled?");
        } catch (KubernetesClientException e) {
            if (ApiUnreachable.is(e)) {
                throw new Unreachable(e);
            }
            return Optional.of(
                    e.getStatus() == null
                            ? "HTTP status " + e.getCode()
                            : e.getStatus().getMessage());
        }
    }

    /** Copies the pod under another name, without its node and without what an earlier restore added. */
    private static Pod probe(Pod shape, String name) {
        return new PodBuilder(named(shape, name))
                .editSpec()
                .removeMatchingFromInitContainers(one -> InjectedPod.LOCALIZE.equals(one.getName()))
                .removeMatchingFromVolumes(one -> LocalizeContainer.TICKET.equals(one.getName()))
                .endSpec()
                .build();
    }

    private static Pod named(Pod shape, String name) {
        return new PodBuilder()
                .withMetadata(new ObjectMetaBuilder()
                        .withName(name)
                        .withNamespace(shape.getMetadata().getNamespace())
                        .withLabels(shape.getMetadata().getLabels())
                        .withAnnotations(shape.getMetadata().getAnnotations())
                        .withOwnerReferences(shape.getMetadata().getOwnerReferences().stream()
                                .map(InjectionDryRun::withoutBlockOwnerDeletion)
                                .toList())
                        .build())
                .withSpec(shape.getSpec())
                .editSpec()
                .withNodeName(null)
                .endSpec()
                .build();
    }

    /**
     * With OwnerReferencesPermissionEnforcement, as on OpenShift, blockOwnerDeletion requires a permission on the
     * owner.
     */
    private static OwnerReference withoutBlockOwnerDeletion(OwnerReference owner) {
        return new OwnerReferenceBuilder(owner).withBlockOwnerDeletion(null).build();
    }

    /** The server did not respond, so its behaviour is unknown. */
    private static final class Unreachable extends Exception {
        private static final long serialVersionUID = 1L;

        Unreachable(KubernetesClientException cause) {
            super(cause);
        }
    }

    /**
     * Opens clients to the individual API servers. Their caches can differ, and any of them may be asked to create a pod.
     */
    public static final class ApiServers {
        private static final String LABEL = "kubernetes.io/service-name";
        private static final String SERVICE = "kubernetes";
        private static final String NAMESPACE = "default";
        private static final int TIMEOUT_MILLIS = 3_000;

        private final KubernetesClient client;

        public ApiServers(KubernetesClient client) {
            this.client = client;
        }

        /** Opens a client with its own connections to the default address. The caller closes it. */
        KubernetesClient connectToAny() {
            return connectTo(defaultAddress());
        }

        String defaultAddress() {
            return client.getConfiguration().getMasterUrl();
        }

        /** Returns the addresses that the API servers publish, such as {@code https://10.0.0.1:6443/}. May be empty. */
        List<String> addresses() {
            try {
                return client
                        .discovery()
                        .v1()
                        .endpointSlices()
                        .inNamespace(NAMESPACE)
                        .withLabel(LABEL, SERVICE)
                        .list()
                        .getItems()
                        .stream()
                        .flatMap(ApiServers::urls)
                        .distinct()
                        .toList();
            } catch (KubernetesClientException e) {
                return List.of();
            }
        }

        /** Opens a client to one address. The caller closes it. */
        public KubernetesClient connectTo(String url) {
            Config config = new ConfigBuilder(client.getConfiguration())
                    .withConnectionTimeout(TIMEOUT_MILLIS)
                    .withRequestTimeout(TIMEOUT_MILLIS)
                    .withRequestRetryBackoffLimit(0)
                    .build();
            return ApiClients.ofServer(config, url);
        }

        private static Stream<String> urls(EndpointSlice slice) {
            int port = Optional.ofNullable(slice.getPorts()).orElse(List.of()).stream()
                    .filter(one -> "https".equals(one.getName()))
                    .map(one -> one.getPort())
                    .findFirst()
                    .orElse(443);
            return Optional.ofNullable(slice.getEndpoints()).orElse(List.of()).stream()
                    .map(Endpoint::getAddresses)
                    .flatMap(List::stream)
                    .map(address ->
                            "https://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + port + "/");
        }
    }
}
