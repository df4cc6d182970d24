package dev.rekindle.kubectl.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;

/** Reads a tar file with an OCI image layout. */
final class OciArchive implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final TarFile tar;

    OciArchive(Path file) throws IOException {
        tar = new TarFile(file);
    }

    /** Returns the digest of the image with this tag. */
    Optional<String> digestOf(String tag) throws IOException {
        return json("index.json")
                .path("manifests")
                .valueStream()
                .filter(entry -> entry.at("/annotations/org.opencontainers.image.ref.name")
                        .asText()
                        .equals(tag))
                .map(entry -> entry.path("digest").asText())
                .findFirst();
    }

    /** Returns the digests of an image's layers and configuration. */
    List<String> blobsOf(ImageName image) throws IOException {
        JsonNode manifest = json(path(image.digest()));
        return Stream.concat(manifest.path("layers").valueStream(), Stream.of(manifest.path("config")))
                .map(blob -> blob.path("digest").asText())
                .toList();
    }

    String architectureOf(ImageName image) throws IOException {
        return json(path(blobsOf(image).getLast())).path("architecture").asText();
    }

    long size(String digest) throws IOException {
        return entry(path(digest)).getSize();
    }

    InputStream open(String digest) throws IOException {
        return tar.getInputStream(entry(path(digest)));
    }

    /** Checks every byte of an image against its digest. */
    void verify(ImageName image) throws IOException {
        verifyBlob(image.digest());
        for (String blob : blobsOf(image)) {
            verifyBlob(blob);
        }
    }

    private void verifyBlob(String digest) throws IOException {
        try (var in = new DigestInputStream(open(digest), MessageDigest.getInstance("SHA-256"))) {
            in.transferTo(OutputStream.nullOutputStream());
            if (!digest.equals(
                    "sha256:" + HexFormat.of().formatHex(in.getMessageDigest().digest()))) {
                throw new IOException(path(digest) + " is damaged");
            }
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private JsonNode json(String name) throws IOException {
        try (InputStream in = tar.getInputStream(entry(name))) {
            return JSON.readTree(in);
        }
    }

    private TarArchiveEntry entry(String name) throws IOException {
        return tar.getEntries().stream()
                .filter(entry -> entry.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException(name + " is missing"));
    }

    private static String path(String digest) {
        return "blobs/" + digest.replace(':', '/');
    }

    @Override
    public void close() throws IOException {
        tar.close();
    }
}
