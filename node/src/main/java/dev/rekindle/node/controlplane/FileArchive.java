package dev.rekindle.node.controlplane;

import com.google.protobuf.ByteString;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.common.tls.PemCertificates;
import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.repository.verify.FilesScan;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Files of a node, in memory. As bytes they are a gzipped tar archive that {@code tar -C /} unpacks. It has no times and
 * no owners, so the same files give the same bytes.
 *
 * @param entries by absolute path
 */
public record FileArchive(SortedMap<String, Entry> entries) {
    private static final int TYPE_FILE = 0100000;

    /**
     * A regular file or a symbolic link.
     *
     * @param link the link's target, or empty for a file
     */
    public record Entry(ByteString content, int mode, String link) {
        /** Omits the content, which may be a key. */
        @Override
        public String toString() {
            return "Entry[" + content.size() + " bytes]";
        }
    }

    /** Reads files and directories, and what links among them lead to. Missing paths are left out. */
    static FileArchive read(NodeRoot root, List<String> paths, Predicate<String> excluded) throws IOException {
        var disk = new PosixDisk();
        SortedMap<String, Entry> entries = new TreeMap<>();
        Set<String> seen = new HashSet<>();
        var pending = new ArrayDeque<>(paths);
        long bytes = 0;
        while (!pending.isEmpty()) {
            Path path = root.resolve(pending.remove());
            String name = root.nameOf(path);
            Optional<DiskEntry> found = !excluded.test(name) && seen.add(name) ? disk.stat(path) : Optional.empty();
            if (found.isEmpty()) {
                continue;
            }
            if (found.get().isDirectory()) {
                disk.list(path).forEach(child -> pending.add(name + "/" + child));
            } else if (Files.isSymbolicLink(path)) {
                Path target = Files.readSymbolicLink(path);
                entries.put(name, new Entry(ByteString.EMPTY, 0777, target.toString()));
                pending.add(Path.of(name).resolveSibling(target).toString());
            } else if (found.get().kind() == DiskEntry.Kind.FILE) {
                bytes += found.get().size();
                if (bytes > FilesScan.MAX_BYTES / 2) {
                    throw new IOException("the control plane's files are larger than 16 MiB, of which " + name + " has "
                            + ByteSize.of(found.get().size())
                            + "; move what is no configuration out of their directories");
                }
                entries.put(
                        name,
                        new Entry(
                                ByteString.copyFrom(Files.readAllBytes(path)),
                                found.get().mode() & 0777,
                                ""));
            }
        }
        // A file below a linked directory is already there under its real name.
        entries.keySet()
                .removeAll(entries.keySet().stream()
                        .filter(name -> isBelowEntry(entries, name))
                        .toList());
        return new FileArchive(entries);
    }

    private static boolean isBelowEntry(Map<String, Entry> entries, String name) {
        return IntStream.range(1, name.length())
                .anyMatch(end -> name.charAt(end) == '/' && entries.containsKey(name.substring(0, end)));
    }

    /** Parses an archive. It refuses names that would lead out of the directory in which it is unpacked. */
    public static FileArchive parse(byte[] archive) throws IOException {
        SortedMap<String, Entry> entries = new TreeMap<>();
        int left = FilesScan.MAX_BYTES;
        try (var tar = new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(archive)), "UTF-8")) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                byte[] content = tar.readNBytes(Math.max(left, 0) + 1);
                left -= content.length + TarConstants.DEFAULT_RCDSIZE;
                if (left < 0) {
                    throw new IOException("the control plane's files unpack to more than 32 MiB; use another backup");
                }
                if (!entry.isDirectory()) {
                    entries.put(
                            normalize(entry.getName()),
                            new Entry(
                                    ByteString.copyFrom(content),
                                    entry.getMode() & 0777,
                                    entry.isSymbolicLink() ? entry.getLinkName() : ""));
                }
            }
        }
        for (String name : entries.keySet()) {
            if (name.equals("/") || isBelowEntry(entries, name)) {
                throw new IOException(
                        "the control plane's files have " + name + " below a link or a file; use another backup");
            }
        }
        return new FileArchive(entries);
    }

    /** These are a Linux node's paths, which {@link Path} would rewrite or refuse on Windows. */
    private static String normalize(String name) {
        var segments = new ArrayDeque<String>();
        for (String segment : name.split("/", -1)) {
            switch (segment) {
                case "", "." -> {}
                case ".." -> segments.pollLast();
                default -> segments.add(segment);
            }
        }
        return "/" + String.join("/", segments);
    }

    public byte[] toBytes() throws IOException {
        var bytes = new ByteArrayOutputStream();
        writeTo(bytes, Map.of());
        return bytes.toByteArray();
    }

    /** Writes the archive, with these large files from the disk at its end, and closes the stream. */
    public void writeTo(OutputStream out, Map<String, Path> large) throws IOException {
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(out), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            Set<String> directories = new HashSet<>();
            for (var named : entries.entrySet()) {
                String name = named.getKey().substring(1);
                // k0s unpacks no file whose directory has no entry.
                for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
                    if (directories.add(name.substring(0, slash))) {
                        start(tar, new TarArchiveEntry(name.substring(0, slash + 1)), 0755, 0);
                        tar.closeArchiveEntry();
                    }
                }
                Entry entry = named.getValue();
                var header = new TarArchiveEntry(
                        name, entry.link().isEmpty() ? TarConstants.LF_NORMAL : TarConstants.LF_SYMLINK);
                header.setLinkName(entry.link());
                start(tar, header, TYPE_FILE | entry.mode(), entry.content().size());
                entry.content().writeTo(tar);
                tar.closeArchiveEntry();
            }
            for (var named : large.entrySet()) {
                start(
                        tar,
                        new TarArchiveEntry(named.getKey()),
                        TYPE_FILE | DurableFiles.PRIVATE,
                        Files.size(named.getValue()));
                Files.copy(named.getValue(), tar);
                tar.closeArchiveEntry();
            }
        }
    }

    private static void start(TarArchiveOutputStream tar, TarArchiveEntry header, int mode, long size)
            throws IOException {
        header.setMode(mode);
        header.setSize(size);
        header.setModTime(0);
        header.setUserName("");
        tar.putArchiveEntry(header);
    }

    /** Returns the entries that get a new path. */
    public FileArchive renamed(Function<String, Optional<String>> newPath) {
        SortedMap<String, Entry> kept = new TreeMap<>();
        entries.forEach((name, entry) -> newPath.apply(name).ifPresent(path -> kept.put(path, entry)));
        return new FileArchive(kept);
    }

    /** Writes the files below a root, replacing those that exist. */
    public void unpack(NodeRoot root) throws IOException {
        for (var named : entries.entrySet()) {
            Path path = root.resolve(named.getKey());
            Entry entry = named.getValue();
            if (entry.link().isEmpty()) {
                DurableFiles.write(path, entry.content().toByteArray(), entry.mode());
            } else {
                Files.createDirectories(Objects.requireNonNull(path.getParent()));
                Files.deleteIfExists(path);
                Files.createSymbolicLink(
                        path, entry.link().startsWith("/") ? root.resolve(entry.link()) : Path.of(entry.link()));
            }
        }
    }

    /** Returns when the first certificate expires. It skips the bundles of CAs and the kubelet's earlier certificates, which may have expired long ago. */
    public Optional<Instant> certificatesExpire() {
        return entries.entrySet().stream()
                .filter(named -> named.getKey().matches(".*\\.(crt|pem)")
                        && !named.getKey().matches("/var/lib/kubelet/.*|.*bundle.*"))
                .flatMap(named -> expiry(named.getValue().content()).stream())
                .min(Comparator.naturalOrder());
    }

    /** Returns when the first certificate of a PEM file expires, or empty if it has none. */
    public static Optional<Instant> expiry(ByteString pem) {
        try {
            return PemCertificates.parse(pem.toByteArray()).stream()
                    .findFirst()
                    .map(certificate -> certificate.getNotAfter().toInstant());
        } catch (CertificateException _) {
            return Optional.empty();
        }
    }
}
