package dev.rekindle.testing.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.StubScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which cluster a test gets that is run by hand. No request is sent. */
@Slow
class RunningClusterIT {
    @TempDir
    Path directory;

    @Test
    void ignoresTheExportedKubeconfig() throws IOException {
        assertThat(find("").out().strip()).isEqualTo("ours");
    }

    @Test
    void usesAndNamesTheContextThatIsAskedFor() throws IOException {
        CommandResult result = find(kubeconfig("staging"));

        assertThat(result.out().strip()).isEqualTo("staging");
        assertThat(result.err()).contains("using the context staging of " + directory);
    }

    private CommandResult find(String askedFor) throws IOException {
        StubScript.program(directory.resolve("hack/cluster"), "echo export KUBECONFIG=" + kubeconfig("ours"));
        return Command.java()
                .with(List.of("-cp", System.getProperty("java.class.path"), PrintContext.class.getName()))
                .under(List.of("env", "-C", directory.toString()))
                .environment("KUBECONFIG", kubeconfig("production"))
                .environment("REKINDLE_TEST_KUBECONFIG", askedFor)
                .run()
                .orFail();
    }

    private String kubeconfig(String context) throws IOException {
        return Files.writeString(directory.resolve(context), """
                current-context: %1$s
                contexts: [{name: %1$s, context: {cluster: c}}]
                clusters: [{name: c, cluster: {server: 'http://127.0.0.1:9'}}]
                """.formatted(context))
                .toString();
    }

    static final class PrintContext {
        private PrintContext() {}

        public static void main(String[] args) {
            try (RunningCluster cluster = RunningCluster.find()) {
                System.out.println(
                        cluster.client().getConfiguration().getCurrentContext().getName());
            }
        }
    }
}
