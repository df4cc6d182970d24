package dev.rekindle.source;

import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.source.HttpSource;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/** Opens the stores that users name. An invalid parameter is a usage error. */
public final class Stores {
    private static final String FORMS = "use s3://bucket/path/, gs://bucket/path/ or file:///path/";

    private Stores() {}

    /** Parses a store URL. A symbolic link to a file stands for that file. */
    public static StoreUrl parse(String text) throws CommandFailedException {
        try {
            return followLink(StoreUrl.parse(text));
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage(String.valueOf(e.getMessage()), FORMS).asException();
        }
    }

    /** A store follows no links, but this one was named by the user. Its manifest is next to its target. */
    private static StoreUrl followLink(StoreUrl url) throws CommandFailedException {
        if (url.scheme() != StoreUrl.Scheme.FILE || url.isDirectory()) {
            return url;
        }
        Path path = url.localPath();
        try {
            return Files.isSymbolicLink(path) && !Files.isDirectory(path)
                    ? new StoreUrl(url.scheme(), url.bucket(), StoreUrl.pathOf(path.toRealPath()), url.parameters())
                    : url;
        } catch (NoSuchFileException _) {
            return url; // the store reports the broken link
        } catch (IOException e) {
            throw ErrorReports.ofFile(path.toString(), e).asException();
        }
    }

    /** Returns the URL of a local directory or file. */
    public static StoreUrl urlOf(Path local) {
        Path path = local.toAbsolutePath().normalize();
        return Files.isDirectory(path)
                ? StoreUrl.of(path)
                : StoreUrl.of(path.resolveSibling("")).resolve(String.valueOf(path.getFileName()));
    }

    /** Returns whether a URL is in a directory and has no parameters, so that those of the directory apply. */
    public static boolean inherits(String url, StoreUrl directory) {
        return !url.contains("?") && StoreUrl.parse(url).toString().startsWith(directory.toString());
    }

    /** Returns whether the source is an HTTP or HTTPS URL. */
    public static boolean isHttp(String source) {
        String lower = source.toLowerCase(Locale.ROOT);
        return lower.startsWith("http://") || lower.startsWith("https://");
    }

    /** Parses an HTTP or HTTPS URL. The error omits it, because it may be signed. */
    public static HttpSource http(String url) throws UsageException {
        try {
            return HttpSource.of(new URI(url), Map.of());
        } catch (URISyntaxException | IllegalArgumentException _) {
            throw new UsageException(
                    "the snapshot URL is malformed; use https://host/path, in shell quotes and without user or password");
        }
    }

    /** Opens the URL as a directory. The caller closes the store. */
    public static ObjectStore openDirectory(StoreUrl url, Caller caller) throws CommandFailedException, IOException {
        try {
            return url.openDirectory(caller.environment());
        } catch (IllegalArgumentException e) {
            throw invalidUrl(url, e);
        }
    }

    /** Opens the directory that contains an object. The caller closes the store. */
    public static StoreUrl.Opened openObject(StoreUrl url, Caller caller) throws CommandFailedException, IOException {
        try {
            return url.openObject(caller.environment());
        } catch (IllegalArgumentException e) {
            throw invalidUrl(url, e);
        }
    }

    static CommandFailedException invalidUrl(StoreUrl url, IllegalArgumentException e) {
        return ErrorReport.usage(url + ": " + e.getMessage(), "see docs/how-to/stores.md for all parameters")
                .asException();
    }
}
