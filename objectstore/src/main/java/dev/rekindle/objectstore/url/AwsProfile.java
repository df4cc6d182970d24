package dev.rekindle.objectstore.url;

import dev.rekindle.objectstore.net.EndpointUrl;
import dev.rekindle.objectstore.s3.S3Connection;
import dev.rekindle.objectstore.s3.S3Connection.Addressing;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;

/** The connection settings of one profile in the shared AWS files. A profile that does not exist has none. */
final class AwsProfile {
    private final String name;
    private final ProfileFile files;

    private AwsProfile(String name, ProfileFile files) {
        this.name = name;
        this.files = files;
    }

    /** Reads the profile with this name, else that of {@code AWS_PROFILE}, else the default one. */
    static AwsProfile read(Optional<String> name, StoreEnvironment variables) {
        ProfileFile.Aggregator files = ProfileFile.aggregator();
        file(variables, "AWS_SHARED_CREDENTIALS_FILE", ProfileFileLocation::credentialsFilePath)
                .ifPresent(file -> files.addFile(parse(file, ProfileFile.Type.CREDENTIALS)));
        file(variables, "AWS_CONFIG_FILE", ProfileFileLocation::configurationFilePath)
                .ifPresent(file -> files.addFile(parse(file, ProfileFile.Type.CONFIGURATION)));
        return new AwsProfile(
                name.or(() -> variables.first(Function.identity(), "AWS_PROFILE"))
                        .orElse("default"),
                files.build());
    }

    Optional<String> region() {
        return setting("region", S3Connection::requireRegion);
    }

    /** Prefers the endpoint for S3 in the profile's {@code services} section to that for all services. */
    Optional<URI> endpoint() {
        if (isTrue("ignore_configured_endpoint_urls")) {
            return Optional.empty();
        }
        Optional<Profile> services =
                setting("services", Function.identity()).flatMap(section -> files.getSection("services", section));
        return setting(services, "s3.endpoint_url", EndpointUrl::parse)
                .or(() -> setting("endpoint_url", EndpointUrl::parse));
    }

    Optional<Addressing> addressing() {
        return setting("s3.addressing_style", Function.identity()).flatMap(style -> switch (style) {
            case "path" -> Optional.of(Addressing.PATH);
            case "virtual" -> Optional.of(Addressing.VIRTUAL_HOST);
            default -> Optional.empty();
        });
    }

    /** Skips a file that cannot be read, because the store may not need it. */
    Optional<Path> caBundle() {
        return setting("ca_bundle", AwsProfile::expandHome).filter(Files::isReadable);
    }

    private boolean isTrue(String key) {
        return setting(key, Boolean::parseBoolean).orElse(false);
    }

    private <T> Optional<T> setting(String key, Function<String, T> reader) {
        return setting(files.profile(name), key, reader);
    }

    private <T> Optional<T> setting(Optional<Profile> section, String key, Function<String, T> reader) {
        try {
            return section.flatMap(found -> found.property(key))
                    .filter(value -> !value.isBlank())
                    .map(reader);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    key + " of the AWS profile " + name + " is invalid: " + e.getMessage(), e);
        }
    }

    private static Optional<Path> file(StoreEnvironment variables, String variable, Supplier<Path> standard) {
        return Optional.of(variables.first(AwsProfile::expandHome, variable).orElseGet(standard))
                .filter(file -> Files.isRegularFile(file) && Files.isReadable(file));
    }

    private static ProfileFile parse(Path file, ProfileFile.Type type) {
        try {
            return ProfileFile.builder().content(file).type(type).build();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the AWS profiles in " + file + " are invalid: " + e.getMessage(), e);
        }
    }

    private static Path expandHome(String path) {
        return path.startsWith("~/")
                ? Path.of(Optional.ofNullable(System.getenv("HOME")).orElse(System.getProperty("user.home")))
                        .resolve(path.substring(2))
                : Path.of(path);
    }
}
