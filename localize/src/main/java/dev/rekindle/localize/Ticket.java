package dev.rekindle.localize;

import dev.rekindle.localize.request.Acceptance;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.Expectations;

import dev.rekindle.localize.decode.DecodedSource;
import dev.rekindle.localize.decode.Encoding;
import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.materialize.PasswordReset;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.localize.source.HttpSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.SourceProxy;
import dev.rekindle.localize.source.SourceTrustStore;
import dev.rekindle.localize.source.TicketRenewalSource;
import dev.rekindle.snapshot.EtcdMinor;
import dev.rekindle.snapshot.TrailerPolicy;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Describes what to restore, as a directory of small files with one value each (a mounted Secret):
 *
 * <pre>
 *  url               http(s), usually presigned, or file:///absolute/path
 *  header.NAME       a header to send with every request
 *  ca                CA certificates in PEM, trusted instead of the JDK's
 *  header.Rekindle-Public-Cas   Trusted: the JDK's CAs are trusted as well as ca
 *  header.Rekindle-Proxy        http://host:port       proxy-login       user:password for that proxy
 *  size              bytes                        sha256            64 hexadecimal digits
 *  revision          of the store                 cluster-id        hexadecimal
 *  hash-kv           etcd's HashKV at revision    compact-revision  -1: never compacted
 *  existing-data     Refuse (default) or Archive  bump-revision     0: none
 *  cluster-token     fresh for every restore      target-version    of the etcd that will start, such as 3.6
 *  empty-keyspace    Refuse (default) or Allow
 *  trailer           Require (default), or Ignore if the SHA-256 at the snapshot's end is missing, as in a copied db
 *
 *  login-user        the etcd user who gets a new password in the restored data
 *  login-hash        that password as a bcrypt hash, such as $2a$10$… (60 characters)
 *
 *  encoding          of the object at url, in the order applied: gzip, aes256-gcm-hkdf-1mb, or both, comma-separated
 *                    or packed: compressed by another tool, detected from the first bytes
 *  stored-size       bytes of the object          stored-sha256     of the object; size and sha256 are the snapshot's
 *  data-key          64 hexadecimal digits        associated-data   that the object is bound to
 * </pre>
 *
 * Only {@code url} is required, and a {@link Role#JOINER} does not need that either. Unknown files are rejected,
 * because a misspelled expectation would go unchecked. No message quotes the content of {@code url}, of a header, of
 * {@code proxy-login}, of {@code data-key} or of {@code login-hash}.
 *
 * <p>The two settings that are named like headers are not sent. An older init container, which would reject any other
 * name, sends them to the store, which ignores them. It rejects {@code proxy-login}, so no store receives that.
 *
 * <p>If the store refuses {@code url} in the middle of a download, it and the headers are read again until they change.
 *
 * <p>{@code login-user} and {@code login-hash} must be set together. The user must be in the snapshot, and keeps its
 * roles; all other users keep their passwords, and authentication stays on or off as it was. Every member of the
 * cluster has to get the same two values: etcd does not copy users between members, and each checks passwords by
 * itself.
 *
 * @param source the snapshot
 * @param expectations what is known about it
 * @param existingData what to do with other data in the target
 * @param bumpRevision by how much to raise the revision
 * @param clusterToken for the ids of the new cluster
 * @param targetVersion the etcd that will start
 * @param trailer whether the snapshot needs its SHA-256
 * @param emptyKeyspace whether a store without keys may be restored
 * @param password a new password for one etcd user
 */
public record Ticket(
        Optional<SnapshotSource> source,
        Expectations expectations,
        ExistingData existingData,
        OptionalLong bumpRevision,
        Optional<String> clusterToken,
        Optional<EtcdMinor> targetVersion,
        TrailerPolicy trailer,
        Acceptance.EmptyKeyspace emptyKeyspace,
        Optional<PasswordReset> password) {
    /** The kubelet takes up to 90 seconds to update a mounted Secret. */
    private static final Duration RENEWAL_TIMEOUT = Duration.ofMinutes(3);

    private static final String PROXY = "header.Rekindle-Proxy";
    private static final String PUBLIC_CAS = "header.Rekindle-Public-Cas";
    private static final String GZIP = "gzip";
    private static final String PACKED = "packed";
    private static final String AES = "aes256-gcm-hkdf-1mb";
    private static final String URL_FORM = "an absolute URL: http, https, or file:///path";

    /**
     * Reads a ticket directory.
     *
     * @throws UsageException if the directory or a file cannot be read, or a value is invalid; the message names the
     *     file
     */
    public static Ticket read(Path directory) throws UsageException {
        TicketFiles files = TicketFiles.read(directory);
        Expectations expectations;
        try {
            expectations = new Expectations(
                    files.number("size"),
                    files.text("sha256"),
                    files.number("revision"),
                    files.number("hash-kv"),
                    files.number("compact-revision"),
                    files.hex("cluster-id"));
        } catch (IllegalArgumentException e) {
            throw new UsageException("ticket " + directory + ": " + e.getMessage());
        }
        OptionalLong bump = files.number("bump-revision");
        if (bump.isPresent() && bump.getAsLong() < 0) {
            throw files.invalid("bump-revision", "0 or a positive whole number");
        }
        Ticket ticket = new Ticket(
                decoded(files, source(files, new TicketRenewalSource(() -> rereadSource(directory), RENEWAL_TIMEOUT))),
                expectations,
                existingData(files),
                bump.orElse(0) == 0 ? OptionalLong.empty() : bump,
                files.text("cluster-token"),
                targetVersion(files),
                trailer(files),
                emptyKeyspace(files),
                password(files));
        files.rejectUnknown();
        return ticket;
    }

    /**
     * Creates the source that a ticket's values describe, for a caller that needs no files.
     *
     * @throws IllegalArgumentException if a value is invalid
     */
    public static SnapshotSource sourceOf(Map<String, String> values, TicketRenewalSource renewal) {
        TicketFiles files = TicketFiles.of(values);
        try {
            return decoded(files, source(files, renewal)).orElseThrow(() -> files.missing("url"));
        } catch (UsageException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Rereads only the URL and headers, because the expected values never change during a download. */
    private static Optional<HttpSource> rereadSource(Path directory) {
        try {
            return source(TicketFiles.read(directory), TicketRenewalSource.NONE)
                    .filter(HttpSource.class::isInstance)
                    .map(HttpSource.class::cast);
        } catch (UsageException _) {
            return Optional.empty(); // the kubelet may be replacing the files
        }
    }

    private static Optional<SnapshotSource> source(TicketFiles files, TicketRenewalSource renewal)
            throws UsageException {
        Optional<String> url = files.text("url");
        Optional<String> proxy = files.text(PROXY);
        if (proxy.isEmpty()) {
            files.rejectWithout(PROXY, "proxy-login");
        }
        Optional<String> proxyLogin = files.text("proxy-login");
        Optional<String> publicCas = files.text(PUBLIC_CAS);
        if (!publicCas.orElse("Trusted").equals("Trusted")) {
            throw files.invalid(PUBLIC_CAS, "Trusted");
        }
        Map<String, String> headers = files.headers();
        Optional<String> caPem = files.text("ca");
        if (url.isEmpty()) {
            return Optional.empty();
        }
        URI uri = uri(files, url.get());
        if ("file".equalsIgnoreCase(uri.getScheme())) {
            return Optional.of(new FileSource(path(files, uri)));
        }
        try {
            HttpSource source = HttpSource.of(uri, headers).renewedBy(renewal);
            if (proxy.isPresent()) {
                SourceProxy address = SourceProxy.parse(proxy.get());
                source = source.through(proxyLogin.isPresent() ? address.withLogin(proxyLogin.get()) : address);
            }
            if (caPem.isPresent()) {
                SourceTrustStore own = SourceTrustStore.of(caPem.get());
                source = source.trusting(publicCas.isPresent() ? own.andPublicCas() : own);
            }
            return Optional.of(source);
        } catch (IllegalArgumentException e) {
            throw new UsageException("ticket: " + e.getMessage());
        }
    }

    private static Optional<SnapshotSource> decoded(TicketFiles files, Optional<SnapshotSource> stored)
            throws UsageException {
        Optional<String> layers = files.text("encoding");
        if (layers.isEmpty()) {
            files.rejectWithout("encoding", "stored-size", "stored-sha256", "data-key", "associated-data");
            return stored;
        }
        if (layers.get().equals(PACKED)) {
            files.rejectWithout(AES + " in encoding", "data-key", "associated-data", "stored-size");
            Optional<String> digest = files.text("stored-sha256").map(digits -> digits.toLowerCase(Locale.ROOT));
            return stored.map(source -> new UnpackedSource(source, digest));
        }
        boolean compressed = layers.get().equals(GZIP) || layers.get().equals(GZIP + ", " + AES);
        boolean encrypted = layers.get().equals(AES) || layers.get().equals(GZIP + ", " + AES);
        if (!compressed && !encrypted) {
            throw files.invalid("encoding", GZIP + ", or " + AES + ", or \"" + GZIP + ", " + AES + "\"");
        }
        if (!encrypted) {
            files.rejectWithout(AES + " in encoding", "data-key", "associated-data");
        }
        try {
            Encoding encoding = new Encoding(
                    compressed ? Encoding.Compression.GZIP : Encoding.Compression.NONE,
                    encrypted
                            ? Optional.of(Encoding.Encryption.of(
                                    files.required("data-key"), files.required("associated-data")))
                            : Optional.empty(),
                    files.number("stored-size"),
                    files.text("stored-sha256"),
                    files.number("size").orElseThrow(() -> files.missing("size")));
            return stored.map(source -> new DecodedSource(source, encoding));
        } catch (IllegalArgumentException e) {
            throw new UsageException("ticket: " + e.getMessage());
        }
    }

    /** Parses the URL. Drops the JDK's exception, because it quotes the URL, which may contain a signature. */
    private static URI uri(TicketFiles files, String url) throws UsageException {
        try {
            return new URI(url);
        } catch (URISyntaxException _) {
            throw files.invalid("url", URL_FORM);
        }
    }

    private static Path path(TicketFiles files, URI uri) throws UsageException {
        try {
            return Path.of(uri);
        } catch (IllegalArgumentException _) {
            throw files.invalid("url", URL_FORM);
        }
    }

    private static ExistingData existingData(TicketFiles files) throws UsageException {
        return switch (files.text("existing-data").orElse("Refuse")) {
            case "Refuse" -> ExistingData.REFUSE;
            case "Archive" -> ExistingData.ARCHIVE;
            default -> throw files.invalid("existing-data", "Refuse or Archive");
        };
    }

    private static TrailerPolicy trailer(TicketFiles files) throws UsageException {
        return switch (files.text("trailer").orElse("Require")) {
            case "Require" -> TrailerPolicy.REQUIRED;
            case "Ignore" -> TrailerPolicy.IGNORED;
            default -> throw files.invalid("trailer", "Require or Ignore");
        };
    }

    private static Acceptance.EmptyKeyspace emptyKeyspace(TicketFiles files) throws UsageException {
        return switch (files.text("empty-keyspace").orElse("Refuse")) {
            case "Refuse" -> Acceptance.EmptyKeyspace.REFUSED;
            case "Allow" -> Acceptance.EmptyKeyspace.ALLOWED;
            default -> throw files.invalid("empty-keyspace", "Refuse or Allow");
        };
    }

    private static Optional<PasswordReset> password(TicketFiles files) throws UsageException {
        Optional<String> user = files.text("login-user");
        if (user.isEmpty()) {
            files.rejectWithout("login-user", "login-hash");
            return Optional.empty();
        }
        try {
            return Optional.of(new PasswordReset(user.get(), files.required("login-hash")));
        } catch (IllegalArgumentException e) {
            throw new UsageException("ticket: " + e.getMessage());
        }
    }

    private static Optional<EtcdMinor> targetVersion(TicketFiles files) throws UsageException {
        Optional<String> text = files.text("target-version");
        Optional<EtcdMinor> version = text.flatMap(EtcdMinor::parse);
        if (text.isPresent() && version.isEmpty()) {
            throw files.invalid("target-version", "a version such as 3.6");
        }
        return version;
    }
}
