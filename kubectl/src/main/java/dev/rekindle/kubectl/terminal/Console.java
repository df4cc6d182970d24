package dev.rekindle.kubectl.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.kubectl.failure.PluginException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prints results to stdout, and everything else to stderr. It escapes control characters. */
public final class Console {
    private static final Pattern KUBECTL = Pattern.compile("\\bkubectl( rekindle( [a-z]+)?| config)?(?= |$)");

    private final GlobalOptions options;
    private final Streams streams;
    private final PrintStream out;
    private final PrintStream err;
    private final BufferedReader in;
    private boolean printedDocument;

    Console(GlobalOptions options, Streams streams) {
        this.options = options;
        this.streams = streams;
        this.out = new PrintStream(streams.out(), true, UTF_8);
        this.err = new PrintStream(streams.err(), true, UTF_8);
        this.in = new BufferedReader(new InputStreamReader(streams.in(), UTF_8));
    }

    /** Returns whether {@code -o} asks for JSON or YAML. */
    public boolean isStructured() {
        return options.format() != Format.TEXT;
    }

    /** Prints a line of the result. With JSON or YAML it goes to stderr, so that stdout stays parseable. */
    public void line(String text) {
        (isStructured() ? err : out).println(Text.printable(text));
    }

    /** Prints progress or a warning. */
    public void progress(String text) {
        err.println(Text.printable(text));
    }

    /** Prints the next command. The user's {@code --context}, {@code --kubeconfig} and {@code --as} are added to it. */
    public void next(String command) {
        progress("next: " + withConnection(command));
    }

    /** Keeps a pasted command in the cluster that the user chose, which may not be the current context. */
    public String withConnection(String text) {
        return KUBECTL.matcher(text)
                .replaceAll(command -> Matcher.quoteReplacement(command.group()
                        + (command.group().endsWith(" config")
                                ? options.kubeconfigFlag()
                                : options.connectionFlags())));
    }

    /** Prints a resource, record or map: as JSON with {@code -o json}, and otherwise as YAML. */
    public void document(Object value) {
        var serialization = new KubernetesSerialization();
        out.println(
                options.format() == Format.JSON
                        ? Text.printable(serialization
                                .convertValue(value, JsonNode.class)
                                .toPrettyString())
                        : Text.printable(serialization.asYaml(value).stripTrailing()));
        printedDocument = true;
    }

    /** Asks a question, and returns the answer. Returns empty if there is no terminal or no more input. */
    public Optional<String> ask(String question) throws IOException {
        if (!streams.interactive()) {
            return Optional.empty();
        }
        err.print(Text.printable(question) + " ");
        err.flush();
        return Optional.ofNullable(in.readLine()).map(String::strip);
    }

    /** Prints a failure. With JSON or YAML it is also the document, unless the command has printed one. */
    public void error(PluginException failure) {
        progress("error: " + failure.getMessage());
        next(failure.next());
        if (isStructured() && !printedDocument) {
            document(Map.of(
                    "error",
                    new ErrorDocument(
                            failure.reason(),
                            failure.exitCode().status(),
                            failure.getMessage(),
                            withConnection(failure.next()))));
        }
    }

    record ErrorDocument(String reason, int exitCode, String message, String next) {}
}
