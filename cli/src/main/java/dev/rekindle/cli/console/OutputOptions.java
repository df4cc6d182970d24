package dev.rekindle.cli.console;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that every verb has. Filled by picocli while it parses, read afterwards. */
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

    /** The form of stdout. */
    public Format format() {
        return format != null ? format : writeOut != null ? writeOut : Format.TEXT;
    }

    /** Whether progress is shown. */
    public ProgressMode progress() {
        return silent ? ProgressMode.HIDDEN : ProgressMode.SHOWN;
    }

    /** How much is printed. */
    public Detail detail() {
        return verbose ? Detail.FULL : Detail.USUAL;
    }

    /** How much is printed of what was found out. */
    public enum Detail {
        /** What is usually wanted. */
        USUAL,
        /** Everything. */
        FULL
    }

    /** Whether progress is shown on stderr. */
    public enum ProgressMode {
        /** Not at all. */
        HIDDEN,
        /** A bar on a terminal, a line every few seconds elsewhere. */
        SHOWN
    }
}
