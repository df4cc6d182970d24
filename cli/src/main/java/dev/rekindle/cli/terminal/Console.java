package dev.rekindle.cli.terminal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.PrettyPrinter;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import dev.rekindle.cli.terminal.OutputOptions.Detail;
import dev.rekindle.cli.terminal.OutputOptions.ProgressMode;
import dev.rekindle.cli.terminal.ProgressBar.ProgressStyle;
import dev.rekindle.common.text.UserInput;
import dev.rekindle.source.Caller;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * A command's input and output: the result on stdout, notes and progress on stderr. Not thread-safe, except for {@link
 * #progress}.
 */
public final class Console implements Caller {
    private final Streams streams;
    private final OutputOptions options;
    private final PrintStream err;
    private StdoutStream out;
    private Writer text;
    private boolean inputTaken;

    /** Creates a console. The options may be parsed later. */
    public Console(Streams streams, OutputOptions options) {
        this.streams = streams;
        this.options = options;
        this.out = new StdoutStream(streams.out());
        this.text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        this.err = new PrintStream(streams.err(), true, StandardCharsets.UTF_8);
    }

    /** Returns stdin, or empty if it was already taken for something else. */
    public Optional<InputStream> takeIn() {
        boolean taken = inputTaken;
        inputTaken = true;
        return taken ? Optional.empty() : Optional.of(streams.in());
    }

    /** Returns stdout for data. From now on, the result and errors in JSON go to stderr. */
    public OutputStream takeOut() {
        out = new StdoutStream(streams.err());
        text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        return streams.out();
    }

    @Override
    public Map<String, String> environment() {
        return streams.environment();
    }

    /** Asks on stderr, and returns a line of stdin, which is empty if there is none. */
    public String ask(String question) throws IOException {
        note(question);
        String line = new BufferedReader(
                        new InputStreamReader(takeIn().orElseGet(InputStream::nullInputStream), StandardCharsets.UTF_8))
                .readLine();
        return line == null ? "" : UserInput.value(line);
    }

    /** Prompts for a password. Returns empty if there is no terminal. */
    public Optional<String> promptPassword(String question) {
        return streams.prompt().ask(question);
    }

    public Format format() {
        return options.format();
    }

    public Detail detail() {
        return options.detail();
    }

    /**
     * Writes the result to stdout.
     *
     * @throws OutputClosedException if the reader has closed stdout
     */
    public void result(CommandOutput result) throws IOException {
        switch (options.format()) {
            case TEXT -> result.writeText(new TextOutput(text));
            case JSON -> writeJson(result::writeJson);
        }
        text.flush();
    }

    /**
     * Writes and flushes one event of a long-running command, as a line of text or JSON.
     *
     * @throws OutputClosedException if the reader has closed stdout
     */
    public void event(CommandOutput result) throws IOException {
        switch (options.format()) {
            case TEXT -> result.writeText(new TextOutput(text));
            case JSON -> write(result::writeJson, new MinimalPrettyPrinter(""));
        }
        text.flush();
    }

    /** Writes raw bytes to stdout. */
    public void rawResult(byte[] bytes) throws IOException {
        out.write(bytes);
        out.flush();
    }

    /** Returns a buffered writer to stdout. Call {@link #flush} afterwards. */
    public Writer writer() {
        return text;
    }

    /**
     * Flushes stdout.
     *
     * @throws OutputClosedException if the reader has closed stdout
     */
    public void flush() throws IOException {
        text.flush();
    }

    /**
     * Prints an error to stderr. With JSON output, also prints it to stdout if nothing was written there yet. Write
     * failures are not thrown.
     */
    public void error(String message, JsonContent content) {
        err.print(Printable.sanitize(message));
        if (options.format() == Format.JSON && !out.written()) {
            try {
                writeJson(content);
            } catch (IOException e) {
                err.print("error: " + e.getMessage() + "\n");
            }
        }
    }

    /** Writes one JSON object. */
    public interface JsonContent {
        void writeTo(JsonGenerator json) throws IOException;
    }

    /** Prints one line to stderr. An active progress bar is redrawn below it. */
    @Override
    public void note(String text) {
        err.print(Printable.sanitize(text) + "\n");
    }

    /** Starts a progress display that any thread may update. The caller closes it. */
    public ProgressBar progress(String what) {
        ProgressStyle style = options.progress() == ProgressMode.HIDDEN
                ? ProgressStyle.HIDDEN
                : switch (streams.errorScreen()) {
                    case TERMINAL -> ProgressStyle.BAR;
                    case PLAIN -> ProgressStyle.LINES;
                };
        return new ProgressBar(Printable.sanitize(what), style, err, System::nanoTime).start();
    }

    private void writeJson(JsonContent result) throws IOException {
        var indenter = new DefaultIndenter("  ", "\n");
        var separators = Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER);
        write(
                result,
                new DefaultPrettyPrinter(separators)
                        .withObjectIndenter(indenter)
                        .withArrayIndenter(indenter));
    }

    private void write(JsonContent result, PrettyPrinter printer) throws IOException {
        try (JsonGenerator json = new JsonFactory()
                .createGenerator(out)
                .configure(JsonGenerator.Feature.AUTO_CLOSE_TARGET, false)
                .configure(StreamWriteFeature.AUTO_CLOSE_CONTENT.mappedFeature(), false)
                .setPrettyPrinter(printer)) {
            result.writeTo(json);
        }
        out.write('\n');
        out.flush();
    }

    /** Wraps stdout to track whether anything was written and to distinguish a closed pipe from other failures. */
    static final class StdoutStream extends FilterOutputStream {
        private boolean written;

        StdoutStream(OutputStream target) {
            super(target);
        }

        boolean written() {
            return written;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                out.write(bytes, offset, length);
                written = true;
            } catch (IOException e) {
                throw OutputClosedException.translate(e);
            }
        }

        @Override
        public void flush() throws IOException {
            try {
                out.flush();
            } catch (IOException e) {
                throw OutputClosedException.translate(e);
            }
        }
    }
}
