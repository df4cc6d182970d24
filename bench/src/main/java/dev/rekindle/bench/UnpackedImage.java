package dev.rekindle.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The root file system of a container image.
 *
 * @param entrypoint runs the image in a chroot, with its own user and environment
 */
record UnpackedImage(Path root, Invocation entrypoint) {
    static UnpackedImage unpack(Path tar, Path directory) throws IOException, InterruptedException {
        Path root = Files.createDirectories(directory.resolve("root"));
        Invocation.of("tar", "-xf", tar, "-C", directory).run();
        var json = new ObjectMapper();
        JsonNode manifest =
                json.readTree(directory.resolve("manifest.json").toFile()).path(0);
        for (JsonNode layer : manifest.path("Layers")) {
            Invocation.of("tar", "-xf", directory.resolve(layer.asText()), "-C", root)
                    .run();
        }
        mountSystemDirectories(root);
        JsonNode config = json.readTree(
                        directory.resolve(manifest.path("Config").asText()).toFile())
                .path("config");
        return new UnpackedImage(
                root,
                Invocation.of("env", "-i", "PATH=/usr/sbin:/usr/bin")
                        .wrap(words(config.path("Env")))
                        .wrap(Invocation.of(
                                "chroot", "--userspec=" + config.path("User").asText(), root))
                        .wrap(words(config.path("Entrypoint"))));
    }

    /** The mounts end with the private mount namespace that {@code hack/bench} creates. */
    private static void mountSystemDirectories(Path root) throws IOException, InterruptedException {
        Invocation.of("mount", "--bind", root, root).run();
        Invocation.of("mount", "-t", "proc", "none", Files.createDirectories(root.resolve("proc")))
                .run();
        Path devices = Files.createDirectories(root.resolve("dev"));
        for (String device : List.of("null", "random", "urandom")) {
            Invocation.of("mount", "--bind", "/dev/" + device, Files.createFile(devices.resolve(device)))
                    .run();
        }
    }

    private static Invocation words(JsonNode array) {
        return new Invocation(array.valueStream().map(JsonNode::asText).toList());
    }
}
