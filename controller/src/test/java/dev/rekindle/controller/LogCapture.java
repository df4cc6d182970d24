package dev.rekindle.controller;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** Captures all log output with arguments and stack traces. Rekindle's packages log at the finest level. */
final class LogCapture extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private static final String OURS = "dev.rekindle";

    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final JsonEncoder encoder = new JsonEncoder();
    private final LoggerContext loggers;

    private LogCapture(LoggerContext loggers) {
        this.loggers = loggers;
    }

    static LogCapture begin() {
        var recording = new LogCapture((LoggerContext) LoggerFactory.getILoggerFactory());
        recording.setContext(recording.loggers);
        recording.encoder.setContext(recording.loggers);
        recording.encoder.setWithArguments(true);
        recording.encoder.setWithFormattedMessage(true);
        recording.encoder.start();
        recording.start();
        recording.loggers.getLogger(OURS).setLevel(Level.TRACE);
        recording.root().addAppender(recording);
        return recording;
    }

    private Logger root() {
        return loggers.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }

    @Override
    protected void append(ILoggingEvent event) {
        lines.add(new String(encoder.encode(event), StandardCharsets.UTF_8));
    }

    String text() {
        return lines.stream().collect(Collectors.joining());
    }

    int count() {
        return lines.size();
    }

    @Override
    public void close() {
        root().detachAppender(this);
        loggers.getLogger(OURS).setLevel(null);
        stop();
    }
}
