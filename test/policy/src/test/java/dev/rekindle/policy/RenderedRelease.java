package dev.rekindle.policy;

import dev.rekindle.testing.Command;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A copy of {@code config/} with a version and digests as in a release, and the files that are rendered from it. */
record RenderedRelease(Path directory, String version) {
    static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    static final String DIGEST = "@sha256:" + "0123456789abcdef".repeat(4);

    static RenderedRelease create(Path parent, String version) throws IOException {
        var release = new RenderedRelease(Files.createDirectory(parent.resolve(version)), version);
        release.run("""
        cp -R "$ROOT"/{config,hack,pom.xml,LICENSE} .
        grep -rlF %1$s config pom.xml | xargs sed -i s/%1$s/%2$s/
        sed -i 's|: rekindle/.*|&%3$s|' config/policy/values.yaml
        hack/release.d/manifests .
        """.formatted(projectVersion(), version, DIGEST));
        return release;
    }

    static String projectVersion() throws IOException {
        return Files.readString(ROOT.resolve("pom.xml")).split("</?revision>", -1)[1];
    }

    /** Returns the first code block below a heading of a how-to, for this release. */
    String documented(String page, String heading) throws IOException {
        return Files.readString(ROOT.resolve("docs/how-to/" + page + ".md"))
                .split("\n## " + heading + "\n", 2)[1]
                .split("```\\w*\n", -1)[1]
                .replace("VERSION", version)
                .replace("REPOSITORY", "file://" + directory);
    }

    String run(String script) {
        return shell(script).run().orFail().out();
    }

    /** Returns a script that runs in the directory, with helm, kubectl and $CHART, and without the user's cluster. */
    Command shell(String script) {
        return Command.of(Path.of("bash"), "-ec", "cd \"$0\"\n" + script, directory.toString())
                .environment(
                        "PATH",
                        TestCache.binary("helm", "helm").getParent() + ":"
                                + TestCache.binary("kube-api", "kubectl").getParent() + ":" + System.getenv("PATH"))
                .environment("ROOT", ROOT.toString())
                .environment("CHART", "rekindle-" + version + ".tgz")
                .environment(
                        "KUBECONFIG", directory.resolveSibling("kubeconfig").toString())
                .environment("KUBECACHEDIR", directory.resolveSibling("cache").toString())
                .environment("GIT_CONFIG_GLOBAL", "/dev/null")
                .within(Duration.ofMinutes(5));
    }

    /** Points the scripts of all releases in the parent directory to an API server. */
    void connect(KubernetesApi api) throws IOException {
        Files.createSymbolicLink(
                directory.resolveSibling("kubeconfig"), api.server().kubeconfig(api.admin()));
    }
}
