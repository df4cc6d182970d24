package dev.rekindle.localize;

import dev.rekindle.common.ticket.OutputLine;
import dev.rekindle.common.ticket.OutputLine.NumberField;
import dev.rekindle.common.ticket.OutputLine.TextField;
import dev.rekindle.localize.request.Progress;
import java.io.PrintStream;
import java.util.OptionalLong;

/** Prints progress as JSON lines. Times are milliseconds since the start, so they do not depend on the wall clock. */
final class JsonProgressPrinter implements Progress {
    private static final long INTERVAL_NANOS = 2_000_000_000L;

    private final PrintStream out;
    private final long start = System.nanoTime();
    private long lastRead = start;

    JsonProgressPrinter(PrintStream out) {
        this.out = out;
    }

    @Override
    public void entered(Step step) {
        print(event("step").put(TextField.STEP, step.name()));
    }

    @Override
    public void read(long bytes, OptionalLong total) {
        long now = System.nanoTime();
        boolean last = total.isPresent() && bytes == total.getAsLong();
        if (last || now - lastRead > INTERVAL_NANOS) {
            lastRead = now;
            OutputLine.Builder line = event("progress").put(NumberField.BYTES, bytes);
            total.ifPresent(all -> line.put(NumberField.TOTAL, all));
            print(line);
        }
    }

    @Override
    public void notice(String message) {
        print(event("notice").put(TextField.MESSAGE, message));
    }

    long elapsedMillis() {
        return (System.nanoTime() - start) / 1_000_000;
    }

    /** Prints a preformatted line. */
    void print(String line) {
        out.println(line);
        out.flush();
    }

    private void print(OutputLine.Builder line) {
        print(line.build().toString());
    }

    private OutputLine.Builder event(String name) {
        return OutputLine.builder().put(TextField.EVENT, name).put(NumberField.ELAPSED_MS, elapsedMillis());
    }
}
