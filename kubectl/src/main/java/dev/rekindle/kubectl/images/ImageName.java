package dev.rekindle.kubectl.images;

import java.util.List;
import java.util.regex.Pattern;

/** An image of a release, without a registry: {@code rekindle/NAME:TAG@DIGEST}. */
public record ImageName(String name, String tag, String digest) {
    private static final Pattern PATTERN =
            Pattern.compile("(?<![\\w/.-])rekindle/([a-z]+):([\\w.-]+)@(sha256:[0-9a-f]{64})");

    /** Returns the images that a text names by digest, each once. */
    public static List<ImageName> findAll(String text) {
        return PATTERN.matcher(text)
                .results()
                .map(match -> new ImageName(match.group(1), match.group(2), match.group(3)))
                .distinct()
                .toList();
    }

    /** Puts the registry before every image that a text names. */
    public static String relocateAll(String text, RegistryAddress registry) {
        return PATTERN.matcher(text).replaceAll(registry + "/$0");
    }

    String repository() {
        return "rekindle/" + name;
    }

    @Override
    public String toString() {
        return repository() + ":" + tag;
    }
}
