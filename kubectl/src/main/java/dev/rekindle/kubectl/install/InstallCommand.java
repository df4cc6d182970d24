package dev.rekindle.kubectl.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.images.ImageName;
import dev.rekindle.kubectl.images.RegistryAddress;
import dev.rekindle.kubectl.terminal.Console;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kubectl rekindle install}. */
@Command(
        name = "install",
        sortOptions = false,
        description = {
            "Install or upgrade the operator.",
            "An upgrade keeps the pull secret, and your policy, destinations and claims."
        },
        footer = {
            "",
            "Examples:",
            "  kubectl rekindle install --registry registry.example.com/team --protect",
            "  kubectl rekindle install --load --protect"
        })
public final class InstallCommand implements Subcommand {
    private static final Pattern OPTIONAL_NAME = Pattern.compile("([a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?)?");

    @Mixin
    private ImageOptions images = new ImageOptions();

    @Option(
            names = "--protect",
            order = 3,
            description =
                    "Back up every etcd hourly to a volume. The controller may then read Secrets in every namespace.")
    private boolean protect;

    @Option(
            names = "--storage-class",
            paramLabel = "NAME",
            order = 4,
            description = "The StorageClass of that volume, if it is new. Default: the cluster's.")
    private String storageClass = "";

    @Option(
            names = "--pull-secret",
            paramLabel = "NAME",
            order = 5,
            description = "The Secret in rekindle-system with which nodes pull the images.")
    private @Nullable String pullSecret;

    @Option(
            names = "--dry-run",
            arity = "0..1",
            fallbackValue = "client",
            paramLabel = "client",
            order = 20,
            description = "Print the manifests for this cluster, and change nothing.")
    private String dryRun = "none";

    @Option(
            names = "--wait",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "false",
            order = 21,
            description = "Wait until the controller is ready. Default: true.")
    private boolean waitUntilReady = true;

    @Option(names = "--timeout", paramLabel = "TIME", order = 22, description = "Limit for each wait. Default: 3m.")
    private Duration timeout = Duration.ofMinutes(3);

    record Result(String version, List<String> images) {}

    @Override
    public void run(Invocation invocation) throws IOException, InterruptedException {
        validate(invocation);
        ReleaseFiles release = ReleaseFiles.locate();
        if (images.only) {
            deliverOnly(release, invocation);
        } else {
            install(release, invocation);
        }
    }

    private void validate(Invocation invocation) {
        images.validate();
        ImageOptions.reject(!Set.of("none", "client").contains(dryRun), "install supports only --dry-run=client");
        ImageOptions.reject(
                images.only && (protect || pullSecret != null || isDryRun()),
                "--images-only excludes --protect, --pull-secret and --dry-run");
        ImageOptions.reject(!protect && !storageClass.isEmpty(), "--storage-class needs --protect");
        ImageOptions.reject(
                pullSecret != null && !OPTIONAL_NAME.matcher(pullSecret).matches(),
                "--pull-secret takes the name of a Secret");
        ImageOptions.reject(
                !invocation.explicitNamespace().orElse(Cluster.SYSTEM_NAMESPACE).equals(Cluster.SYSTEM_NAMESPACE),
                "Rekindle is always installed in rekindle-system; omit --namespace");
    }

    private boolean isDryRun() {
        return dryRun.equals("client");
    }

    private void deliverOnly(ReleaseFiles release, Invocation invocation) throws IOException, InterruptedException {
        Result result = result(release, new ImageDelivery(images, release, invocation).run(), images.registry());
        Console console = invocation.console();
        if (console.isStructured()) {
            console.document(result);
        } else {
            result.images().forEach(console::line);
        }
        console.next("install with Helm or kustomize, or run: kubectl rekindle install --skip-images"
                + images.registry().map(registry -> " --registry " + registry).orElse(""));
    }

    private void install(ReleaseFiles release, Invocation invocation) throws IOException, InterruptedException {
        Console console = invocation.console();
        var api = new ApiObjects(invocation.cluster().client());
        InstallPlan plan = InstallPlan.create(
                api, release, new InstallPlan.Request(images, Optional.ofNullable(pullSecret), protect, storageClass));
        if (isDryRun()) {
            console.document(new ObjectList(
                    "v1", "List", plan.objects().stream().map(ApiObject::json).toList()));
            return;
        }
        ImageOptions.reject(
                !plan.hasImages() && !images.skip && !images.delivers(),
                "the cluster needs this release's images: add --registry REGISTRY, or --load for a test cluster");
        if (images.delivers()) {
            new ImageDelivery(images, release, invocation).run();
        }
        console.progress("applying " + plan.objects().size() + " objects in context '"
                + invocation.cluster().context() + "'");
        var poller = new Poller(console, timeout);
        new Installer(api, poller).install(plan.objects());
        plan.notes().forEach(console::progress);
        Rollout.retryPull(api);
        if (waitUntilReady) {
            poller.await(() -> Rollout.check(api));
        }
        report(console, api, result(release, release.images(), plan.registry()));
    }

    record ObjectList(String apiVersion, String kind, List<ObjectNode> items) {}

    private void report(Console console, ApiObjects api, Result result) {
        if (console.isStructured()) {
            console.document(result);
        }
        console.line("Rekindle " + result.version() + (waitUntilReady ? " is running in " : " is applied to ")
                + Cluster.SYSTEM_NAMESPACE + ".");
        if (protect) {
            console.line("The EtcdBackupPolicy default backs up each etcd that it finds.");
        }
        if (api.all(ObjectKind.POLICY).isEmpty() && api.all(ObjectKind.SCHEDULE).isEmpty()) {
            console.line("No backup is scheduled yet. The next command backs up every etcd, now and hourly.");
            console.line("To choose the store and the etcds yourself, start with: kubectl rekindle destinations");
            console.next("kubectl rekindle install --protect");
        } else {
            console.next("kubectl rekindle status");
        }
    }

    private static Result result(ReleaseFiles release, List<ImageName> names, Optional<RegistryAddress> registry)
            throws IOException {
        String prefix = registry.map(address -> address + "/").orElse("");
        return new Result(
                release.controllerImage().tag(),
                names.stream().map(name -> prefix + name + "@" + name.digest()).toList());
    }
}
