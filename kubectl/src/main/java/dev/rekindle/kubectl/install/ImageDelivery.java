package dev.rekindle.kubectl.install;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.images.ImageException;
import dev.rekindle.kubectl.images.ImageName;
import dev.rekindle.kubectl.images.LocalImage;
import dev.rekindle.kubectl.images.NodeLoader;
import dev.rekindle.kubectl.images.RegistryAddress;
import dev.rekindle.kubectl.images.RegistryClient;
import dev.rekindle.kubectl.terminal.Invocation;
import io.fabric8.kubernetes.api.model.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Brings a release's images into a registry or onto the nodes. */
record ImageDelivery(ImageOptions options, ReleaseFiles release, Invocation invocation) {

    /** Returns the images that it delivered. */
    List<ImageName> run(boolean withNodes) throws IOException, InterruptedException {
        release.requireDigests();
        List<LocalImage> images = find(withNodes);
        Optional<RegistryAddress> registry = options.registry();
        List<Node> nodes = options.only && registry.isPresent()
                ? List.of()
                : invocation.cluster().client().nodes().list().getItems();
        checkArchitecture(images.getFirst().architecture(), nodes);
        try {
            if (registry.isPresent()) {
                push(images, registry.get());
            } else {
                load(images, NodeLoader.of(nodes, invocation.environment()));
            }
        } catch (ImageException e) {
            throw failure(ExitCode.ENVIRONMENT, "ImagesNotDelivered", e);
        }
        return images.stream().map(LocalImage::name).toList();
    }

    private List<LocalImage> find(boolean withNodes) throws IOException {
        try {
            var images = new ArrayList<>(LocalImage.findAll(
                    release.images(withNodes),
                    options.folder == null ? release.imageFolders() : List.of(options.folder)));

            LocalImage controller = images.get(release.images().indexOf(release.controllerImage()));
            if (!withNodes) {
                // A later install can then add the control plane without the archives.
                controller.sibling("cli").ifPresent(images::add);
            }
            if (options.only) {
                controller.sibling("console").ifPresent(images::add);
            }
            return images;
        } catch (ImageException e) {
            throw failure(ExitCode.USAGE, "ImagesNotFound", e);
        }
    }

    private void checkArchitecture(String architecture, List<Node> nodes) {
        List<String> others = nodes.stream()
                .map(node -> node.getMetadata().getLabels().getOrDefault("kubernetes.io/arch", architecture))
                .filter(other -> !other.equals(architecture))
                .toList();
        if (others.isEmpty()) {
            return;
        }
        String message = "the images are for " + architecture + ", and " + others.size() + " of " + nodes.size()
                + " nodes have " + others.getFirst();
        if (others.size() == nodes.size()) {
            throw new PluginException(
                    ExitCode.TARGET,
                    "WrongArchitecture",
                    message,
                    "use a release that was built on " + others.getFirst());
        }
        invocation
                .console()
                .progress("warning: " + message
                        + "; Rekindle's pods avoid them, and an etcd that runs there cannot be restored");
    }

    private void push(List<LocalImage> images, RegistryAddress registry) throws IOException, InterruptedException {
        try (var client = new RegistryClient(
                registry, options.plainHttp, Optional.ofNullable(options.ca), invocation.environment())) {
            for (LocalImage image : images) {
                invocation.console().progress("pushing " + registry + "/" + image.name());
                if (!client.push(image)) {
                    invocation.console().progress("  the registry already has it");
                }
            }
        }
    }

    private void load(List<LocalImage> images, NodeLoader loader) throws IOException, InterruptedException {
        for (Path archive : images.stream().map(LocalImage::archive).distinct().toList()) {
            invocation.console().progress("loading " + archive + " with " + loader);
            loader.load(archive);
        }
    }

    private static PluginException failure(ExitCode code, String reason, ImageException cause) {
        return new PluginException(code, reason, String.valueOf(cause.getMessage()), cause.next());
    }
}
