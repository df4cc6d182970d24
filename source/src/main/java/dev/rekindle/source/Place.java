package dev.rekindle.source;

import dev.rekindle.common.text.ShellWord;
import dev.rekindle.common.text.UserInput;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.source.HttpSource;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** Where backups are, with the keys that read them: a file, a directory, a store URL or an HTTP URL. */
public final class Place {
    private final String typed;
    private final Optional<StoreUrl> url;
    private final KeyFiles keys;

    private Place(String typed, Optional<StoreUrl> url, KeyFiles keys) {
        this.typed = typed;
        this.url = url;
        this.keys = keys;
    }

    /** Wraps a URL that no user has typed. Advice omits its parameters. */
    public static Place of(StoreUrl url, KeyFiles keys) {
        return new Place(url.toString(), Optional.of(url), keys);
    }

    /** Returns the location of the recovery file, if the keys are from one. */
    public static Optional<Place> ofRecovery(KeyFiles keys) throws CommandFailedException {
        return keys.recovery().isEmpty()
                ? Optional.empty()
                : Optional.of(of(Stores.parse(keys.recovery().get().location()).resolve(""), keys));
    }

    /** Parses a path, which must exist, or a URL. Within a recovery file's location, its parameters are the default. */
    public static Place parse(String typed, KeyFiles keys) throws CommandFailedException {
        String text = UserInput.withoutLineEnd(typed);
        if (Stores.isHttp(text)) {
            return new Place(text, Optional.empty(), keys);
        }
        StoreUrl url = isUrl(text) ? Stores.parse(text) : ofPath(text);
        Optional<Place> home = ofRecovery(keys);
        if (url.scheme() == StoreUrl.Scheme.FILE) {
            url = Files.isDirectory(url.localPath()) ? url.resolve("") : url;
        } else if (home.isPresent() && Stores.inherits(text, home.get().url())) {
            url = new StoreUrl(
                    url.scheme(), url.bucket(), url.path(), home.get().url().parameters());
        }
        return new Place(text, Optional.of(url), keys);
    }

    /** A mistyped URL may contain a secret, so it must not be reported as a missing file. */
    public static boolean isUrl(String text) {
        return text.isBlank() || text.matches("(?is).*://.*|\\s*(s3|gs|file|https?):.*");
    }

    private static StoreUrl ofPath(String text) throws CommandFailedException {
        try {
            Path path = Path.of(text);
            if (text.matches("-|/dev/(std|fd/).*") && !Files.isRegularFile(path)) {
                throw ErrorReport.usage(
                                "expected a store URL, not a pipe: " + text,
                                "for a pipe, use rekindle snapshot save, restore, verify or status")
                        .asException();
            }
            return Stores.urlOf(path.toRealPath());
        } catch (InvalidPathException e) {
            throw ErrorReport.usage("invalid path: " + e.getReason(), "check the path")
                    .asException();
        } catch (IOException e) {
            throw ErrorReports.ofFile(text, e).asException();
        }
    }

    public KeyFiles keys() {
        return keys;
    }

    /** Returns the store URL, which every place but an HTTP URL has. */
    public StoreUrl url() throws CommandFailedException {
        return url.isPresent() ? url.get() : Stores.parse(typed);
    }

    public boolean isDirectory() {
        return url.filter(StoreUrl::isDirectory).isPresent();
    }

    /** Takes the place for a directory, even without a final slash. */
    public Place asDirectory() throws CommandFailedException {
        if (!isStored() && file().isPresent()) {
            throw ErrorReport.usage(
                            "expected a directory, not a file: " + typed,
                            "pass its directory, or use rekindle snapshot verify, status, ls or restore")
                    .asException();
        }
        return new Place(typed, Optional.of(url().resolve("")), keys);
    }

    /** Returns whether it was given as a store URL. */
    public boolean isStored() {
        return url.isPresent() && isUrl(typed);
    }

    /** Returns the local file, if it is one. */
    public Optional<Path> file() {
        return url.filter(one -> one.scheme() == StoreUrl.Scheme.FILE && !one.isDirectory())
                .map(StoreUrl::localPath);
    }

    Optional<HttpSource> http() throws UsageException {
        return url.isPresent() ? Optional.empty() : Optional.of(Stores.http(typed));
    }

    /** Quotes something in this place for a shell, with the parameters that were typed. Credentials become placeholders. */
    public String argument(String found) {
        String query = isUrl(typed) && typed.contains("?")
                ? typed.substring(typed.indexOf('?')).strip()
                : "";
        return ShellWord.quote(found
                + (url.isEmpty()
                        ? query.replaceFirst(".+", "?QUERY")
                        : query.replaceAll("([?&]proxy=)[^&]*(@|%40)", "$1http://USER:PASSWORD@")));
    }

    /** Omits parameters and credentials. */
    @Override
    public String toString() {
        return url.map(StoreUrl::toString).orElseGet(() -> typed.replaceAll("(?s)(?<=//)[^/]*@|[?#].*", ""));
    }
}
