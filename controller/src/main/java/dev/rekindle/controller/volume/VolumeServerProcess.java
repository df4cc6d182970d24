package dev.rekindle.controller.volume;

import dev.rekindle.controller.volume.VolumeServer.VolumeServerObjects;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.net.PemTls;
import dev.rekindle.objectstore.remote.SharedSecret;
import dev.rekindle.objectstore.remote.StoreServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main program of a volume server. It serves a directory of the mounted volume and never calls the API server.
 *
 * <ul>
 *   <li>{@code REKINDLE_VOLUME_PREFIX}: the directory on the volume. Default: its root.
 *   <li>{@code REKINDLE_VOLUME_SHARED}: {@code true} if several namespaces may write to it.
 *   <li>{@value #VOLUME}: where the volume is mounted; {@value #CREDENTIALS}: certificate, key and secret.
 * </ul>
 */
public final class VolumeServerProcess implements AutoCloseable {
    /** The container argument that selects this program. */
    public static final String ARGUMENT = "keep-volume";

    static final String PREFIX = "REKINDLE_VOLUME_PREFIX";
    static final String SHARED = "REKINDLE_VOLUME_SHARED";
    static final String VOLUME = "/var/lib/rekindle/volume";
    static final String CREDENTIALS = "/var/run/rekindle/credentials";

    private static final Logger LOG = LoggerFactory.getLogger(VolumeServerProcess.class);

    private final StoreServer server;

    private VolumeServerProcess(StoreServer server) {
        this.server = server;
    }

    /** Starts the server. Throws, with a message for users, if the volume is not writable or a mount is missing. */
    public static VolumeServerProcess start(Map<String, String> environment) throws IOException {

        String prefix = Optional.ofNullable(environment.get(PREFIX)).orElse("");
        return start(
                Path.of(VOLUME),
                prefix,
                Boolean.parseBoolean(environment.get(SHARED)),
                Path.of(CREDENTIALS),
                new InetSocketAddress(VolumeServerObjects.PORT));
    }

    /** Starts the server with other paths. Port 0 selects a free port. */
    static VolumeServerProcess start(
            Path volume, String prefix, boolean shared, Path credentials, InetSocketAddress address)
            throws IOException {
        Path directory = directory(volume, prefix);
        FileStore files = FileStore.open(directory);
        StoreServer server = StoreServer.start(
                address,
                shared ? new SharedVolume(files, directory) : files,
                PemTls.identity(
                        read(credentials, VolumeServerSecret.CERTIFICATE),
                        read(credentials, VolumeServerSecret.PRIVATE_KEY)),
                SharedSecret.parse(
                        read(credentials, VolumeServerSecret.REQUEST_SECRET).strip()),
                InstantSource.system());
        LOG.atInfo()
                .addKeyValue("directory", directory)
                .addKeyValue("port", server.address().getPort())
                .log("serving the volume");
        return new VolumeServerProcess(server);
    }

    private static Path directory(Path volume, String prefix) throws IOException {
        if (Files.notExists(volume)
                || !Files.readAttributes(volume, BasicFileAttributes.class).isDirectory()) {
            throw new IOException("no volume is mounted at " + volume);
        }
        Path directory = prefix.isEmpty() ? volume : volume.resolve(new ObjectPrefix(prefix).value());
        try {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException e) {
            throw notWritable(directory, e);
        }
        if (!Files.isWritable(directory)) {
            throw notWritable(directory, null);
        }
        return directory;
    }

    private static IOException notWritable(Path directory, @Nullable IOException cause) {
        return new IOException(
                "the directory " + directory
                        + " is not writable by user and group 65532; change its owner, or use a volume that supports fsGroup",
                cause);
    }

    private static String read(Path credentials, String name) throws IOException {
        return Files.readString(credentials.resolve(name));
    }

    /** Closes all connections and discards incomplete uploads. */
    @Override
    public void close() {
        server.close();
    }
}
