package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.common.net.ProxyUrl;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.source.HttpSource;
import dev.rekindle.objectstore.net.ProxyVariable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The proxy for a snapshot at an HTTP or HTTPS URL. */
final class ProxyOption {
    @Option(
            names = "--proxy",
            paramLabel = "URL",
            description =
                    "The proxy for a snapshot URL: http://[user:password@]host:port. HTTPS_PROXY and HTTP_PROXY are not used.")
    private @Nullable String proxy;

    /** Adds the proxy. Without one, names a variable that other tools would follow. */
    HttpSource applyTo(HttpSource source, Console console) throws UsageException {
        if (proxy == null) {
            ProxyVariable.find(console.environment(), source.url())
                    .ifPresent(variable -> console.note("note: " + variable.name()
                            + " is set, but not used: to use a proxy, add --proxy " + variable.proxy()));
            return source;
        }
        try {
            return source.through(ProxyUrl.parse(proxy));
        } catch (IllegalArgumentException e) {
            throw new UsageException("--proxy: " + e.getMessage());
        }
    }
}
