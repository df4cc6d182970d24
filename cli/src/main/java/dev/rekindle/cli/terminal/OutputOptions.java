package dev.rekindle.cli.terminal;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Output options that all commands share. */
public final class OutputOptions {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            description = "Output format: ${COMPLETION-CANDIDATES} (default: text).")
    private @Nullable Format format;

    @Option(
            names = {"-w", "--write-out"},
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            hidden = true,
            converter = WriteOutConverter.class,
            description = "Alias for --output, as in etcdctl and etcdutl: simple, table, fields or json.")
    private @Nullable Format writeOut;

    @Option(names = "--no-progress", scope = ScopeType.INHERIT, description = "Do not show progress on stderr.")
    private boolean silent;

    @Option(
            names = {"-v", "--verbose"},
            scope = ScopeType.INHERIT,
            description = "Print all details.")
    private boolean verbose;

    public Format format() {
        return format != null ? format : writeOut != null ? writeOut : Format.TEXT;
    }

    public ProgressMode progress() {
        return silent ? ProgressMode.HIDDEN : ProgressMode.SHOWN;
    }

    public Detail detail() {
        return verbose ? Detail.FULL : Detail.DEFAULT;
    }

    /** The verbosity of the output. */
    public enum Detail {
        DEFAULT,
        FULL
    }

    /** Whether progress is shown on stderr. */
    public enum ProgressMode {
        HIDDEN,
        /** A bar on a terminal, a line every few seconds elsewhere. */
        SHOWN
    }
}
