package dev.rekindle.cli.terminal;

import java.io.PrintStream;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Shows progress on stderr. It draws from its own thread so that stalls are visible, and stays silent for the first two
 * seconds because most work finishes by then. Thread-safe.
 */
public final class ProgressBar implements AutoCloseable {
    private static final Duration INITIAL_DELAY = Duration.ofSeconds(2);
    private static final Duration REDRAW = Duration.ofMillis(250);
    private static final Duration LINE_INTERVAL = Duration.ofSeconds(5);
    private static final String ERASE_LINE = "\r\u001b[K";

    private final ProgressStyle style;
    private final PrintStream err;
    private final LongSupplier nanoClock;
    private final long started;
    private final CountDownLatch closed = new CountDownLatch(1);
    private ProgressLine line;
    private boolean drawn;

    ProgressBar(String label, ProgressStyle style, PrintStream err, LongSupplier nanoClock) {
        this.style = style;
        this.err = err;
        this.nanoClock = nanoClock;
        this.started = nanoClock.getAsLong();
        this.line = new ProgressLine(label, started);
    }

    /** Starts the drawing thread, unless progress is hidden. */
    ProgressBar start() {
        Duration pause = switch (style) {
            case HIDDEN -> Duration.ZERO;
            case BAR -> REDRAW;
            case LINES -> LINE_INTERVAL;
        };
        if (pause.isPositive()) {
            Thread.ofPlatform().name("progress").daemon().start(() -> drawEvery(pause));
        }
        return this;
    }

    /** Sets the bytes done and the total, if known. */
    public synchronized void update(long bytes, OptionalLong total) {
        line.update(nanoClock.getAsLong(), bytes, total);
    }

    /** Starts a new phase that counts from zero. */
    public synchronized void startPhase(String label) {
        line = new ProgressLine(label, nanoClock.getAsLong());
    }

    /** Erases the bar. Plain lines remain. */
    @Override
    public void close() {
        closed.countDown();
        erase();
    }

    synchronized void draw() {
        boolean over = closed.getCount() == 0;
        long now = nanoClock.getAsLong();
        if (over || now - started < INITIAL_DELAY.toNanos()) {
            return;
        }
        drawn = true;
        String text = line.text(now, style);
        err.print(style == ProgressStyle.BAR ? ERASE_LINE + text : text + "\n");
        err.flush();
    }

    private synchronized void erase() {
        if (drawn && style == ProgressStyle.BAR) {
            err.print(ERASE_LINE);
            err.flush();
        }
        drawn = false;
    }

    private void drawEvery(Duration pause) {
        try {
            boolean over = closed.await(INITIAL_DELAY.toMillis(), TimeUnit.MILLISECONDS);
            while (!over) {
                draw();
                over = closed.await(pause.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** How progress is displayed. */
    enum ProgressStyle {
        /** Not shown. */
        HIDDEN,
        /** One terminal line that is redrawn. */
        BAR,
        /** A new line every few seconds. */
        LINES
    }
}
