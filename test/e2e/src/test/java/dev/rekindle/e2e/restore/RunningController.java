package dev.rekindle.e2e.restore;

import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.etcd.PodMemberResolver;
import dev.rekindle.controller.kube.ApiClients;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.restore.RestoreModule;
import dev.rekindle.controller.restore.RestoreModule.DownloadTickets;
import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.preflight.Preflight;
import dev.rekindle.controller.restore.preflight.RunningEtcdProbe;
import dev.rekindle.controller.restore.replay.ReplayJobs;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.restore.state.MemberConnector.PodIpConnector;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.TestCache;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Installs the CRDs, policies and ServiceAccount, and runs the restore controller in this JVM with that account. */
final class RunningController implements AutoCloseable {
    private static final String NAMESPACE = "rekindle-system";
    private static final String ACCOUNT = "system:serviceaccount:" + NAMESPACE + ":rekindle-controller";
    private static final Path CONFIG = Path.of("..", "..", "config");
    private static final Duration SOON = Duration.ofSeconds(60);

    /** Avoids field manager conflicts if the same files are later applied by hand. */
    static final String FIELD_MANAGER = "kubectl";

    private final KubernetesClient client;
    private final RestoreModule restores;
    private final Operator operator;
    private final Destinations destinations;
    private final PodMemberResolver members;
    private final Path work;

    private RunningController(
            KubernetesClient client, String namespace, Install install, Optional<LocalizeImages> images) {
        this.client = client;
        this.destinations = new Destinations(client, install);
        this.members = new PodMemberResolver(client);
        this.work = install.directories().work();
        var sources = new SnapshotSources(client, destinations);
        var targets = new Targets(client);
        var connections = new PodIpConnector(members, work);
        var living = new RunningEtcdProbe(connections);
        var preflight = new Preflight(client, Optional.empty(), sources, targets, living, Clock.systemUTC());
        this.restores = new RestoreModule(
                client,
                images,
                preflight::run,
                new ReplayJobs(client, install, destinations, Clock.systemUTC()),
                new DownloadTickets(sources, targets::observe, living),
                connections,
                Clock.systemUTC());
        this.operator = new Operator(overrider -> overrider
                .withKubernetesClient(client)
                .withCloseClientOnStop(false)
                .checkingCRDAndValidateLocalModel(false));
        operator.register(restores.reconciler(), one -> {
            RestoreModule.configure(one);
            // Test classes run in parallel, each with its own controller.
            one.settingNamespace(namespace);
        });
        operator.start();
    }

    /** Installs what is missing, lets the namespace opt in, and starts the controller. */
    static RunningController install(KubernetesClient admin, String namespace, Path work) {
        for (String file : List.of("etcdbackups", "etcdrestores", "etcdbackupdestinations")) {
            apply(admin, read(CONFIG.resolve("crd").resolve("rekindle.dev_" + file + ".yaml")));
        }
        for (String file : List.of("restoreinjections", "bootstrapguards")) {
            apply(admin, read(CONFIG.resolve("crd").resolve("internal.rekindle.dev_" + file + ".yaml")));
        }
        Await.pollSlowly("definitions to be served", SOON, () -> admin.getApiGroup("internal.rekindle.dev") != null);
        apply(admin, read(CONFIG.resolve("manager").resolve("namespace.yaml")));
        apply(admin, rendered("rbac"));
        apply(admin, rendered("policy"));
        admin.load(stream(rendered("namespace"))).inNamespace(namespace).serverSideApply();
        admin.namespaces()
                .withName(namespace)
                .edit(one -> new NamespaceBuilder(one)
                        .editMetadata()
                        .addToLabels("rekindle.dev/restore", "enabled")
                        .endMetadata()
                        .build());
        return start(ApiClients.of(account(admin)), namespace, work);
    }

    /** Starts the controller on an existing installation. Takes ownership of the client. */
    static RunningController start(KubernetesClient client, String namespace, Path work) {
        return start(client, namespace, work, Optional.empty());
    }

    /** Starts a controller that has the images of {@code config/policy}, and so runs trial and archive pods. */
    static RunningController startWithImages(KubernetesClient admin, String namespace, Path work) {
        String image = "rekindle/localize:0.3.0-SNAPSHOT";
        return start(
                ApiClients.of(account(admin)),
                namespace,
                work,
                Optional.of(new LocalizeImages(image, image + "-root")));
    }

    private static RunningController start(
            KubernetesClient client, String namespace, Path work, Optional<LocalizeImages> images) {
        return new RunningController(
                client,
                namespace,
                new Install(
                        NAMESPACE,
                        new Install.Directories(work, work.resolve("none")),
                        Install.Pods.ofCluster(Optional.empty(), Map.of()),
                        AddressPolicy.Loopback.REFUSED,
                        List.of()),
                images);
    }

    /** Returns a client configuration for the controller's ServiceAccount. */
    static Config account(KubernetesClient admin) {
        return new ConfigBuilder(admin.getConfiguration())
                .withImpersonateUsername(ACCOUNT)
                .withImpersonateGroups(
                        "system:serviceaccounts", "system:serviceaccounts:" + NAMESPACE, "system:authenticated")
                .build();
    }

    Destinations destinations() {
        return destinations;
    }

    /** Derives the connection settings from a pod, as the controller does. */
    PodMemberResolver.MemberAccess access(Pod pod, PrivateFiles files) throws ProblemException {
        return members.resolve(pod, "etcd", null, null, files);
    }

    /** Returns a private directory for a connection's certificates. */
    PrivateFiles files() {
        return PrivateFiles.createIn(work);
    }

    @Override
    public void close() {
        operator.stop();
        restores.close();
        client.close();
    }

    private static void apply(KubernetesClient admin, String yaml) {
        admin.load(stream(yaml)).fieldManager(FIELD_MANAGER).forceConflicts().serverSideApply();
    }

    /** Renders a directory of {@code config} with kubectl. */
    private static String rendered(String directory) {
        return Command.of(
                        TestCache.binary("kube-api", "kubectl"),
                        "kustomize",
                        CONFIG.resolve(directory).toString())
                .run()
                .orFail()
                .out();
    }

    private static InputStream stream(String yaml) {
        return new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
