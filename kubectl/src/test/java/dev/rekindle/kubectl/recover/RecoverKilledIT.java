package dev.rekindle.kubectl.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.kubectl.KubectlRekindle;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills the plugin's process after a write whose answer it has not seen, and runs the command again. */
@Slow
class RecoverKilledIT extends RecoverFixture {
    private static final int APPLICATIONS = 4;

    @Test
    void continuesAfterTwoKills() throws IOException {
        killAfter(IntStream.of(4, 17));
    }

    @Test
    @Tag("soak")
    void continuesAfterTwentyKills() throws IOException {
        killAfter(IntStream.rangeClosed(1, 20));
    }

    /** A whole run has 26 writes, of which up to four are under way. */
    private void killAfter(IntStream writes) throws IOException {
        var owners = new LinkedHashMap<String, String>();
        for (int i = 0; i < APPLICATIONS; i++) {
            String owner = apply("apps/v1/statefulsets/db" + i, WORKLOAD);
            owners.put(create("v1/secrets/db" + i, SECRET + ", " + ownedBy(owner, false)), owner);
            owners.put(
                    create("v1/persistentvolumeclaims/db" + i, "spec: {" + CLAIM + "}, " + ownedBy(owner, true)),
                    owner);
        }
        String[] all = Stream.of(owners.keySet(), owners.values(), List.of(account(), home()))
                .flatMap(Collection::stream)
                .distinct()
                .toArray(String[]::new);
        List<String> before = withoutUids(all);
        backUp();
        for (int moment : writes.toArray()) {
            delete(all);
            kill(moment);

            CommandResult continued = recover(0, "--apply", "-o", "json");

            assertThat(continued.json().at("/states/missing").asInt()).isPositive();
            assertThat(withoutUids(all)).as("after write %d", moment).isEqualTo(before);
            owners.forEach((owned, owner) -> {
                assertThat(text(owned, "/metadata/ownerReferences/0/uid")).isEqualTo(text(owner, "/metadata/uid"));
                assertThat(get(owner).findValuesAsText("manager")).containsExactly("git");
            });
        }
    }

    private void kill(int moment) throws IOException {
        var process = new CompletableFuture<Process>();
        try (var relay = new WriteRelay(this, write -> {
                    if (write == moment) {
                        process.join().destroyForcibly().onExit().join();
                    }
                });
                RunningCommand running = Command.java()
                        .with(List.of(
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                KubectlRekindle.class.getName()))
                        .with(List.of(arguments("--apply", relay.flag())))
                        .start()) {
            process.complete(running.process());
            checked(137, running.await(TIMEOUT));
        }
    }

    private List<String> withoutUids(String... paths) {
        return Stream.of(paths)
                .map(path -> contents(path).toString().replaceAll("\"uid\":\"[^\"]*\"", ""))
                .toList();
    }
}
