package dev.rekindle.repository.log;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import dev.rekindle.objectstore.KeySyntax;
import dev.rekindle.repository.encoding.EncodedBytes;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.manifest.SignatureCheck;
import dev.rekindle.repository.manifest.StoredEncoding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** The bytes of a segment: a line of JSON, a line with its signature or nothing, and the body (docs/reference/change-log.md). */
public final class SegmentFile {

    /** The size limit of a segment, stored or decoded. One revision can exceed the size at which a recorder seals. */
    public static final int MAX_BYTES = 96 << 20;

    /** The size limit of the two lines before the body. Earlier releases put the marks of a day without a store into one header. */
    static final int MAX_HEADER_BYTES = 16 << 20;
    /** Enough for that many marks. Shorter values would take more memory. */
    private static final int MAX_HEADER_TOKENS = 2_000_000;
    /** Each change takes more heap than its few bytes in the body. */
    private static final int MAX_CHANGES = 1 << 20;

    private static final int FORMAT = 1;
    private static final ByteString NEWLINE = ByteString.copyFromUtf8("\n");
    private static final ObjectMapper JSON = ManifestJson.newMapper().disable(SerializationFeature.INDENT_OUTPUT);

    static {
        JSON.getFactory()
                .setStreamReadConstraints(StreamReadConstraints.builder()
                        .maxTokenCount(MAX_HEADER_TOKENS)
                        .build());
    }

    record Line(int format, SegmentHeader segment, Body body) {}

    record Format(int format) {}

    record Body(int size, String sha256, int plainSize, boolean gzip, List<StoredEncoding.Recipient> recipients) {}

    private final ByteString bytes;
    private final Body body;
    private final StoredSegment stored;

    private SegmentFile(ByteString bytes, Line line, ByteString text) {
        this.bytes = bytes;
        this.body = line.body();
        this.stored = new StoredSegment(line.segment(), sha256(text));
    }

    /** Encodes the revisions that the header names. Keep the result for a retry: encryption never gives the same bytes again. */
    public static SegmentFile seal(
            SegmentHeader header,
            List<LoggedRevision> revisions,
            ObjectEncoding encoding,
            Optional<ManifestSigner> signer) {
        if (!Arrays.equals(
                revisions.stream().mapToLong(LoggedRevision::number).toArray(),
                LongStream.rangeClosed(header.afterRevision() + 1, header.lastRevision())
                        .toArray())) {
            throw new IllegalArgumentException("a segment needs exactly the revisions that its header names");
        }
        try {
            var encoded = EncodedBytes.encode(
                    serialize(revisions),
                    revisions.isEmpty() ? ObjectEncoding.PLAIN : encoding,
                    header.clusterId(),
                    header.end(),
                    header.id().path());
            var line = new Line(
                    FORMAT,
                    header,
                    new Body(
                            encoded.stored().size(),
                            sha256(encoded.stored()),
                            encoded.plainSize(),
                            encoded.gzip(),
                            encoded.recipients()));
            ByteString text = ByteString.copyFrom(JSON.writeValueAsBytes(line));
            return new SegmentFile(join(text, signer, encoded.stored()), line, text);
        } catch (IOException e) {
            throw new IllegalStateException("encoding in memory failed", e);
        }
    }

    private static ByteString join(ByteString text, Optional<ManifestSigner> signer, ByteString body) {
        ByteString signature = signer.map(
                        key -> ByteString.copyFrom(key.sign(text.toByteArray()).write()))
                .orElse(NEWLINE);
        return text.concat(NEWLINE).concat(signature).concat(body);
    }

    private static byte[] serialize(List<LoggedRevision> revisions) throws IOException {
        int size = 0;
        for (LoggedRevision revision : revisions) {
            size += CodedOutputStream.computeUInt32SizeNoTag(revision.changes().size());
            for (Change change : revision.changes()) {
                size += 1 + CodedOutputStream.computeBytesSizeNoTag(change.row());
            }
        }
        var plain = new byte[size];
        var out = CodedOutputStream.newInstance(plain);
        for (LoggedRevision revision : revisions) {
            out.writeUInt32NoTag(revision.changes().size());
            for (Change change : revision.changes()) {
                out.writeBoolNoTag(change.deletion());
                out.writeBytesNoTag(change.row());
            }
        }
        return plain;
    }

    /** Returns whether the start of a segment is long enough for {@link #parse}. */
    static boolean hasHeader(ByteString start) {
        return lineEnd(start, lineEnd(start, 0) + 1) < start.size();
    }

    /** Parses a segment of this size, or its start, and checks all but the body's content. */
    static SegmentFile parse(SegmentId id, ByteString bytes, long size, Optional<ManifestVerifier> verifier)
            throws LogException {
        ByteString start = bytes.substring(0, Math.min(bytes.size(), MAX_HEADER_BYTES));
        int first = lineEnd(start, 0);
        int second = lineEnd(start, first + 1);
        if (second >= start.size()) {
            throw LogException.damaged(
                    id,
                    size > MAX_HEADER_BYTES
                            ? "its header has more than " + MAX_HEADER_BYTES + " bytes"
                            : "its header is unreadable");
        }
        ByteString text = bytes.substring(0, first);
        Optional<byte[]> signature =
                Optional.of(bytes.substring(first + 1, second).toByteArray()).filter(found -> found.length > 0);
        if (verifier.isPresent()
                && verifier.get().check(text.toByteArray(), signature, "it")
                        instanceof SignatureCheck.BadSignature bad) {
            throw LogException.damaged(id, bad.reason());
        }
        Line line = parseLine(id, text);
        if (second + 1L + line.body().size() != size) {
            throw LogException.damaged(id, "it does not have the size that its header gives");
        }
        if (!line.segment().id().equals(id)) {
            throw LogException.damaged(
                    id,
                    "it was written as " + KeySyntax.quoted(line.segment().id().path()));
        }
        return new SegmentFile(bytes, line, text);
    }

    /** Builds no tree, which would take many times the memory of the text. */
    private static Line parseLine(SegmentId id, ByteString text) throws LogException {
        int format;
        try {
            format = Optional.ofNullable(JSON.readValue(text.newInput(), Format.class))
                    .map(Format::format)
                    .orElse(0);
            if (format == FORMAT) {
                return JSON.readValue(text.newInput(), Line.class);
            }
        } catch (IOException | IllegalArgumentException _) {
            format = 0;
        }
        throw format > FORMAT
                ? LogException.laterFormat(id, format, FORMAT)
                : LogException.damaged(id, "its header is unreadable");
    }

    private static int lineEnd(ByteString bytes, int from) {
        int end = from;
        while (end < bytes.size() && bytes.byteAt(end) != '\n') {
            end++;
        }
        return end;
    }

    /** Returns the header and its digest. */
    public StoredSegment stored() {
        return stored;
    }

    /** Returns what a store keeps. */
    public ByteString bytes() {
        return bytes;
    }

    /** Returns whether reading the changes takes a private key. */
    public boolean isEncrypted() {
        return !body.recipients().isEmpty();
    }

    boolean isSigned() {
        return bytes.byteAt(lineEnd(bytes, 0) + 1) != '\n';
    }

    /** Returns whether this key has signed it. Ed25519 gives the same signature each time. */
    public boolean isSignedBy(ManifestSigner signer) {
        return signedBy(signer).bytes.equals(bytes);
    }

    /** Returns the same segment with another signature, which leaves the chain intact. */
    SegmentFile signedBy(ManifestSigner signer) {
        ByteString text = bytes.substring(0, lineEnd(bytes, 0));
        return new SegmentFile(
                join(text, Optional.of(signer), bodyBytes()), new Line(FORMAT, stored.header(), body), text);
    }

    void verifyBody() throws LogException {
        if (!sha256(bodyBytes()).equals(body.sha256()) || body.plainSize() < 0 || body.plainSize() > MAX_BYTES) {
            throw LogException.damaged(stored.header().id(), "its changes are not those that its header describes");
        }
    }

    private ByteString bodyBytes() {
        return bytes.substring(bytes.size() - body.size());
    }

    /** Decodes the revisions. Their rows share one array. */
    Segment decode(List<PrivateKeys> keys) throws IOException {
        SegmentHeader header = stored.header();
        CodedInputStream in = new EncodedBytes(bodyBytes(), body.gzip(), body.recipients(), body.plainSize())
                .decode(keys, header.clusterId(), header.end(), header.id().path())
                .newCodedInput();
        in.enableAliasing(true);
        var revisions = new ArrayList<LoggedRevision>();
        long total = 0;
        try {
            while (!in.isAtEnd()) {
                var changes = new ArrayList<Change>();
                int count = in.readUInt32();
                total += Math.max(1, count);
                if (total > MAX_CHANGES) {
                    throw new IOException("too many changes");
                }
                for (; count > 0; count--) {
                    changes.add(new Change(in.readBool(), in.readBytes()));
                }
                revisions.add(new LoggedRevision(header.afterRevision() + revisions.size() + 1, changes));
            }
        } catch (IOException | IllegalArgumentException _) {
            throw LogException.damaged(header.id(), "its changes are unreadable");
        }
        if (header.afterRevision() + revisions.size() != header.lastRevision()) {
            throw LogException.damaged(header.id(), "it does not have the revisions that its header names");
        }
        return new Segment(stored, revisions);
    }

    private static String sha256(ByteString bytes) {
        var digest = new Sha256();
        bytes.asReadOnlyByteBufferList().forEach(digest::update);
        return digest.hex();
    }
}
