package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.kubectl.operation.OperationState;
import dev.rekindle.kubectl.operation.ResourceFollower;
import dev.rekindle.kubectl.terminal.Text;
import java.time.Duration;
import java.util.function.Consumer;

/** Prints a line for each change, so that the output suits terminals and logs alike. */
final class ProgressPrinter implements ResourceFollower.Listener {

    private static final Duration CONTROLLER_TIMEOUT = Duration.ofSeconds(10);

    private final Consumer<String> output;
    private final Responder responder;
    private String last = "";

    ProgressPrinter(Consumer<String> output, Responder responder) {
        this.responder = responder;
        this.output = output;
    }

    @Override
    public void onState(OperationState state, Duration elapsed) {
        if (state.observed()) {
            print(
                    elapsed,
                    state.reason()
                            + state.percent()
                                    .map(percent -> " " + percent + "%")
                                    .orElse("") + ": " + state.message());
        } else if (elapsed.compareTo(CONTROLLER_TIMEOUT) >= 0) {
            print(
                    elapsed,
                    "No " + responder.name() + " has reacted yet. Check its pod in namespace " + responder.namespace()
                            + ".");
        }
    }

    @Override
    public void onUnreachable(Duration elapsed) {
        print(elapsed, "The API server does not answer; retrying.");
    }

    private void print(Duration elapsed, String text) {
        if (!text.equals(last)) {
            output.accept("%5s  %s".formatted(Text.age(elapsed), text));
            last = text;
        }
    }
}
