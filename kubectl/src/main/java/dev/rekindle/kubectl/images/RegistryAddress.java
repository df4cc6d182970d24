package dev.rekindle.kubectl.images;

import java.net.URI;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A registry, such as {@code registry.example:5000/team}.
 *
 * @param path empty, or starts with a slash
 */
public record RegistryAddress(String host, String path) {
    private static final String LABEL = "[a-z0-9](?:[a-z0-9-]*[a-z0-9])?";
    private static final Pattern PATTERN = Pattern.compile(
            "(" + LABEL + "(?:\\." + LABEL + ")*(?::[0-9]{1,5})?)((?:/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*)/?");
    private static final int MAX_PORT = 65_535;

    /** Parses strictly, because the address becomes part of YAML and CEL. */
    public static Optional<RegistryAddress> parse(String text) {
        Matcher match = PATTERN.matcher(text);
        if (!match.matches()) {
            return Optional.empty();
        }
        String host = match.group(1);
        URI uri = URI.create("https://" + host);
        // Container runtimes take a single word for an account on Docker Hub.
        boolean isHost = host.contains(".") || host.contains(":") || host.equals("localhost");
        return isHost && uri.getHost() != null && uri.getPort() <= MAX_PORT
                ? Optional.of(new RegistryAddress(host, match.group(2)))
                : Optional.empty();
    }

    String repository(ImageName image) {
        return (path + "/" + image.repository()).substring(1);
    }

    @Override
    public String toString() {
        return host + path;
    }
}
