package dev.rekindle.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A server's temporary directory and reserved loopback ports.
 *
 * @param name used in messages and in the directory name
 * @param ports clients connect to the first
 * @param externalFiles files outside the directory that a killed server leaves; deleted on close
 */
public record ServerHome(String name, TemporaryDirectory directory, List<LoopbackPort> ports, List<Path> externalFiles)
        implements AutoCloseable {
    public ServerHome {
        ports = List.copyOf(ports);
        externalFiles = List.copyOf(externalFiles);
    }

    /** Returns a new directory and one port. */
    public static ServerHome reserve(String name) {
        return reserve(name, 1);
    }

    /** Returns a new directory and some ports. */
    public static ServerHome reserve(String name, int ports) {
        return new ServerHome(
                name,
                TemporaryDirectory.create(name),
                Stream.generate(LoopbackPort::reserve).limit(ports).toList(),
                List.of());
    }

    /** Adds files outside the directory to delete on close. */
    public ServerHome withExternalFiles(List<Path> files) {
        return new ServerHome(name, directory, ports, files);
    }

    /** Returns the client URL, such as {@code http://127.0.0.1:20815}. */
    public URI http() {
        return URI.create("http://" + ports.getFirst());
    }

    public URI https() {
        return URI.create("https://" + ports.getFirst());
    }

    /** Returns the number of the n-th port, from zero. */
    public int port(int n) {
        return ports.get(n).number();
    }

    /** Returns a subdirectory. */
    public String folder(String folder) {
        return directory.directory(folder).toString();
    }

    @Override
    public void close() {
        directory.close();
        try {
            for (Path file : externalFiles) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ports.forEach(LoopbackPort::close);
    }

    /** Such as {@code minio on 127.0.0.1:20815}. */
    @Override
    public String toString() {
        return name + " on " + ports.getFirst();
    }
}
