package dev.rekindle.cli.console;

import dev.rekindle.objectstore.text.TypedText;
import dev.rekindle.objectstore.url.StoreUrl;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A path as people write it. An empty one is refused: it means the working directory to Java, and a variable that is not set to everybody else. */
public final class PathConverter implements ITypeConverter<Path> {
    @Override
    public Path convert(String typed) {
        String text = TypedText.withoutLineEnd(typed);
        if (text.isEmpty()) {
            throw new TypeConversionException("the path is empty; check for an unset variable");
        }
        if (StoreUrl.isOne(text)) {
            return ofFile(text);
        }
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new TypeConversionException("invalid path: " + e.getReason());
        }
    }

    /** A file's URL names it as well as its path. */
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
