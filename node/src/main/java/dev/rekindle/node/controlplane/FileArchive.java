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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

/**
 * Files of a node, in memory. As bytes they are a gzipped tar archive that {@code tar -C /} unpacks. It has no times and
 * no owners, so the same files give the same bytes.
 *
 * @param entries by absolute path
 * @param directories the modes of the directories above them, which may be all that protects a key
 */
public record FileArchive(SortedMap<String, Entry> entries, Map<String, Integer> directories) {
    private static final int TYPE_FILE = 0100000;
    /** Earlier releases stored this for every directory. */
    private static final int DEFAULT_DIRECTORY_MODE = 0755;

    private static final int MAX_DEPTH = 64;
    /** Holds the longest path and link target of Linux. */
    private static final int MAX_HEADER_BYTES = 16 << 10;

    public FileArchive(SortedMap<String, Entry> entries) {
        this(entries, Map.of());
    }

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

    /** How much may be read. */
    record Limit(int mebibytes, int files) {
        static final Limit ALL = new Limit(FilesScan.MAX_BYTES >> 21, Integer.MAX_VALUE);
    }

    /** There is more than a {@link Limit} allows. */
    static final class LimitException extends IOException {
        private static final long serialVersionUID = 1L;

        LimitException(String message) {
            super(message);
        }
    }

    /**
     * Reads files and directories, and what links among them lead to. Missing paths are left out. A path that leads through a
     * link to another disk keeps its name, since the next machine may have other disks.
     */
    static FileArchive read(NodeRoot root, List<String> paths, Predicate<String> excluded, Limit limit)
            throws IOException {
        var disk = new PosixDisk();
        SortedMap<String, Entry> entries = new TreeMap<>();
        Set<String> seen = new HashSet<>();
        var pending = new ArrayDeque<>(paths);
        long bytes = 0;
        while (!pending.isEmpty()) {
            String name = normalize(pending.remove());
            boolean isTop = paths.contains(name) && parents(name).stream().noneMatch(paths::contains);
            Path path = isTop && Files.isDirectory(root.resolve(name))
                    ? root.resolve(name).toRealPath()
                    : root.locate(name);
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
                if (bytes > (long) limit.mebibytes() << 20 || seen.size() > limit.files()) {
                    throw new LimitException("the control plane's files are larger than " + limit.mebibytes()
                            + " MiB, of which " + name + " has "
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
        Map<String, Integer> directories = new HashMap<>();
        for (String name : entries.keySet()) {
            for (String parent : parents(name)) {
                directories.put(parent, modeOf(root.resolve(parent)) & 01777);
            }
        }
        return new FileArchive(entries, directories);
    }

    /** Follows a link. */
    private static int modeOf(Path directory) throws IOException {
        return (int) Files.getAttribute(directory, "unix:mode") & 07777;
    }

    /** Returns the directories above a name, from the top and without the root. */
    private static List<String> parents(String name) {
        return IntStream.range(1, name.length())
                .filter(end -> name.charAt(end) == '/')
                .mapToObj(end -> name.substring(0, end))
                .toList();
    }

    private int savedMode(String directory) {
        return directories.getOrDefault(directory, DEFAULT_DIRECTORY_MODE);
    }

    private static boolean isBelowEntry(Map<String, Entry> entries, String name) {
        return parents(name).stream().anyMatch(entries::containsKey);
    }

    /** Parses an archive. It refuses names that would lead out of the directory in which it is unpacked. */
    public static FileArchive parse(byte[] archive) throws IOException {
        SortedMap<String, Entry> entries = new TreeMap<>();
        Map<String, Integer> directories = new HashMap<>();
        int left = FilesScan.MAX_BYTES;
        try (var unzipped = new HeaderLimit(archive);
                var tar = new TarArchiveInputStream(unzipped, "UTF-8")) {
            for (TarArchiveEntry entry = unzipped.next(tar); entry != null; entry = unzipped.next(tar)) {
                byte[] content = tar.readNBytes(Math.max(left, 0) + 1);
                int names = entry.getName().length() + entry.getLinkName().length();
                left -= content.length + Math.max(names, TarConstants.DEFAULT_RCDSIZE);
                if (left < 0) {
                    throw new IOException("the control plane's files unpack to more than 32 MiB; use another backup");
                }
                if (entry.isDirectory()) {
                    directories.put(normalize(entry.getName()), entry.getMode() & 01777);
                } else {
                    entries.put(
                            normalize(entry.getName()),
                            new Entry(
                                    ByteString.copyFrom(content),
                                    entry.getMode() & 0777,
                                    entry.isSymbolicLink() ? entry.getLinkName() : ""));
                }
            }
        } catch (RuntimeException e) {
            // The library reports some damage like this.
            throw new IOException("the control plane's files are not a valid tar archive; use another backup", e);
        }
        for (String name : entries.keySet()) {
            if (name.equals("/") || isBelowEntry(entries, name)) {
                throw new IOException(
                        "the control plane's files have " + name + " below a link or a file; use another backup");
            }
        }
        return new FileArchive(entries, directories);
    }

    /** The library holds extended headers in memory at any size, and recurses for each one that follows another. */
    private static final class HeaderLimit extends GZIPInputStream {
        private long left;

        HeaderLimit(byte[] archive) throws IOException {
            super(new ByteArrayInputStream(archive));
        }

        @Nullable TarArchiveEntry next(TarArchiveInputStream tar) throws IOException {
            left = MAX_HEADER_BYTES;
            TarArchiveEntry entry = tar.getNextEntry();
            left = Long.MAX_VALUE;
            // Global headers would pile up from one entry to the next.
            if (entry != null
                    && (entry.isSparse()
                            || !entry.getExtraPaxHeaders().isEmpty()
                            || (entry.getName() + entry.getLinkName()).contains("\0"))) {
                throw new IOException(
                        "the control plane's files have a tar header that no backup writes; use another backup");
            }
            return entry;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = super.read(target, offset, length);
            left -= Math.max(count, 0);
            if (left < 0) {
                throw new IOException(
                        "the control plane's files have a tar header of more than 16 KiB; use another backup");
            }
            return count;
        }
    }

    /** These are a Linux node's paths, which {@link Path} would rewrite or refuse on Windows. */
    private static String normalize(String name) throws IOException {
        var segments = new ArrayDeque<String>();
        for (String segment : name.split("/", -1)) {
            switch (segment) {
                case "", "." -> {}
                case ".." -> segments.pollLast();
                default -> segments.add(segment);
            }
        }
        if (segments.size() > MAX_DEPTH) {
            throw new IOException("the control plane's files have a path of more than " + MAX_DEPTH + " levels below /"
                    + segments.getFirst() + "; move it away on the node, and take another backup");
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
            Set<String> written = new HashSet<>();
            for (var named : entries.entrySet()) {
                String name = named.getKey().substring(1);
                // k0s unpacks no file whose directory has no entry.
                for (String parent : parents(named.getKey())) {
                    if (written.add(parent)) {
                        start(tar, new TarArchiveEntry(parent.substring(1) + "/"), savedMode(parent), 0);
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

    /** Returns the entries that get a new path. The directories above each keep their modes, counted from the entry. */
    public FileArchive renamed(Function<String, Optional<String>> newPath) {
        SortedMap<String, Entry> kept = new TreeMap<>();
        Map<String, Integer> modes = new HashMap<>();
        entries.forEach((name, entry) -> newPath.apply(name).ifPresent(path -> {
            kept.put(path, entry);
            List<String> from = parents(name).reversed();
            List<String> to = parents(path).reversed();
            for (int i = 0; i < Math.min(from.size(), to.size()); i++) {
                modes.put(to.get(i), savedMode(from.get(i)));
            }
        }));
        return new FileArchive(kept, modes);
    }

    /** Returns the entries of both. Those of this archive win. */
    FileArchive and(FileArchive other) {
        SortedMap<String, Entry> both = new TreeMap<>(entries);
        other.entries.forEach((name, entry) -> {
            if (!isBelowEntry(entries, name)
                    && entries.subMap(name + "/", name + "0").isEmpty()) {
                both.putIfAbsent(name, entry);
            }
        });
        Map<String, Integer> modes = new HashMap<>(other.directories);
        modes.putAll(directories);
        return new FileArchive(both, modes);
    }

    /** Returns a copy with a file added or replaced. */
    public FileArchive with(String name, ByteString content, int mode) {
        return with(name, new Entry(content, mode, ""));
    }

    /** Returns a copy with a link added or replaced. */
    public FileArchive withLink(String name, String target) {
        return with(name, new Entry(ByteString.EMPTY, 0777, target));
    }

    private FileArchive with(String name, Entry entry) {
        SortedMap<String, Entry> copy = new TreeMap<>(entries);
        copy.put(name, entry);
        return new FileArchive(copy, directories);
    }

    /** Returns a copy in which each text file is replaced by what a function of its name and text gives. */
    public FileArchive edited(BinaryOperator<String> edit) {
        SortedMap<String, Entry> copy = new TreeMap<>(entries);
        copy.replaceAll((name, entry) -> {
            String text = entry.content().toString(StandardCharsets.ISO_8859_1);
            return text.contains("\0")
                    ? entry
                    : new Entry(
                            ByteString.copyFrom(edit.apply(name, text), StandardCharsets.ISO_8859_1),
                            entry.mode(),
                            entry.link());
        });
        return new FileArchive(copy, directories);
    }

    /** Returns the entries that another archive lacks or has otherwise. */
    public FileArchive changedSince(FileArchive before) {
        return renamed(
                name -> Optional.of(name).filter(_ -> !Objects.equals(entries.get(name), before.entries.get(name))));
    }

    /** Returns the bytes of all files. */
    long size() {
        return entries.values().stream()
                .mapToLong(entry -> entry.content().size())
                .sum();
    }

    /** Writes the files below a root, replacing those that exist. */
    public void unpack(NodeRoot root) throws IOException {
        for (var named : entries.entrySet()) {
            for (String parent : parents(named.getKey())) {
                restrict(root.resolve(parent), savedMode(parent));
            }
            Path path = root.locate(named.getKey());
            Entry entry = named.getValue();
            if (entry.link().isEmpty()) {
                DurableFiles.write(path, entry.content().toByteArray(), entry.mode());
            } else {
                Files.createDirectories(Objects.requireNonNull(path.getParent()));
                if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                    // A package has created it. The kubelet ignores the new name.
                    Files.move(path, path.resolveSibling("." + path.getFileName() + ".replaced"));
                }
                Files.deleteIfExists(path);
                Files.createSymbolicLink(
                        path, entry.link().startsWith("/") ? root.locate(entry.link()) : Path.of(entry.link()));
            }
        }
    }

    /** Creates a directory if needed, and closes it to those who could not read the saved one. It opens none. */
    private static void restrict(Path directory, int saved) throws IOException {
        int mode = modeOf(Files.isDirectory(directory) ? directory : Files.createDirectories(directory));
        if ((mode & ~saved & 055) != 0) {
            new PosixDisk().setMode(directory, mode & (saved | 07700));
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
        return certificate(pem.toByteArray())
                .map(certificate -> certificate.getNotAfter().toInstant());
    }

    static Optional<X509Certificate> certificate(byte[] pem) {
        try {
            return PemCertificates.parse(pem).stream().findFirst();
        } catch (CertificateException _) {
            return Optional.empty();
        }
    }
}
