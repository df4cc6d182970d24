package dev.rekindle.cli.terminal;

import dev.rekindle.common.text.UserInput;
import dev.rekindle.objectstore.url.StoreUrl;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a path. Rejects an empty one, which Java treats as the working directory but usually comes from an unset
 * variable.
 */
public final class PathConverter implements ITypeConverter<Path> {
    @Override
    public Path convert(String typed) {
        String text = UserInput.withoutLineEnd(typed);
        if (text.isEmpty()) {
            throw new TypeConversionException("the path is empty; check for an unset variable");
        }
        if (StoreUrl.isStoreUrl(text)) {
            return ofFile(text);
        }
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new TypeConversionException("invalid path: " + e.getReason());
        }
    }

    /** Converts a file URL to a path. */
    private static Path ofFile(String url) {
        try {
            StoreUrl parsed = StoreUrl.parse(url);
            if (parsed.scheme() == StoreUrl.Scheme.FILE) {
                return Path.of(parsed.path());
            }
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(String.valueOf(e.getMessage()));
        }
        throw new TypeConversionException("expected a file, not a store URL");
    }
}
