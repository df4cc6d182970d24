package dev.rekindle.repository.encoding;

import dev.rekindle.common.ticket.TicketContent;
import dev.rekindle.common.ticket.TicketFile;
import dev.rekindle.objectstore.ReadTicket;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.StoredEncoding;
import java.util.Optional;

/** Entries of a {@code restore-localize} ticket. The operator and the command line both restore from them. */
public final class TicketValues {

    private TicketValues() {}

    /** Returns the object's URL and how to connect to it. The result is a secret. */
    public static TicketContent of(ReadTicket ticket) {
        var values = new TicketContent();
        values.put(TicketFile.URL, ticket.url().toString());
        ticket.headers().forEach(values::putHeader);
        ticket.proxy().ifPresent(proxy -> {
            values.put(TicketFile.PROXY, proxy.address().toString());
            proxy.login().ifPresent(login -> values.put(TicketFile.PROXY_LOGIN, login));
        });
        ticket.trust().ifPresent(trust -> {
            values.put(TicketFile.CA, trust.pem());
            if (trust.publicCas() == ReadTicket.PublicCas.TRUSTED) {
                values.put(TicketFile.PUBLIC_CAS, TicketFile.TRUSTED);
            }
        });
        return values;
    }

    /**
     * Returns size, digest and decoding parameters. The result is a secret, because it contains the data key.
     *
     * @param key from {@link KeyCheck#dataKey}
     */
    public static TicketContent of(Manifest manifest, Optional<DataKey> key) throws EncodingException {
        var values = new TicketContent();
        values.put(TicketFile.SIZE, manifest.plain().size());
        values.put(TicketFile.SHA256, manifest.plain().sha256());
        if (manifest.encoding().isEmpty()) {
            return values;
        }
        StoredEncoding encoding = manifest.encoding().get();
        values.put(TicketFile.STORED_SIZE, manifest.object().size());
        values.put(TicketFile.STORED_SHA256, manifest.object().sha256());
        if (encoding.encryption().isEmpty()) {
            values.put(TicketFile.ENCODING, TicketFile.GZIP);
            return values;
        }
        DataKey present = key.orElseThrow(() -> new EncodingException(
                EncodingException.Reason.KEY_MISSING,
                manifest.object().key() + " is encrypted and cannot be restored without its key"));
        values.put(TicketFile.ENCODING, encoding.compression().isPresent() ? TicketFile.GZIP_THEN_AES : TicketFile.AES);
        values.put(TicketFile.ASSOCIATED_DATA, encoding.encryption().get().associatedData());
        values.put(TicketFile.DATA_KEY, present.hex());
        return values;
    }

    /** Returns what a manifest promises about the snapshot, which a restore checks. */
    public static TicketContent expectations(Manifest manifest) {
        Manifest.Content content = manifest.snapshot();
        var values = new TicketContent()
                .put(TicketFile.SIZE, manifest.plain().size())
                .put(TicketFile.SHA256, manifest.plain().sha256())
                .put(TicketFile.REVISION, content.hashedRevision());
        content.hashKv()
                .ifPresent(hash -> values.put(TicketFile.HASH_KV, Long.parseLong(hash.hash(), 16))
                        .put(TicketFile.COMPACT_REVISION, hash.compactRevision()));
        content.memberClusterId().ifPresent(id -> values.put(TicketFile.CLUSTER_ID, id));
        return values;
    }
}
