package dev.rekindle.backup.encoding;

import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.backup.manifest.StoredEncoding;
import dev.rekindle.objectstore.ReadTicket;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Entries of a {@code restore-localize} ticket, by file name. The operator and the command line both restore from them. */
public final class TicketValues {
    private static final String AES = "aes256-gcm-hkdf-1mb";

    private TicketValues() {}

    /**
     * Returns the object's URL and how to connect to it. The result is a secret.
     *
     * <p>Older init containers reject unknown files, so two settings are named like headers, which stores ignore.
     */
    public static SortedMap<String, String> of(ReadTicket ticket) {
        SortedMap<String, String> values = new TreeMap<>();
        values.put("url", ticket.url().toString());
        ticket.headers().forEach((name, value) -> values.put("header." + name, value));
        ticket.proxy().ifPresent(proxy -> {
            values.put("header.Rekindle-Proxy", proxy.address().toString());
            proxy.login().ifPresent(login -> values.put("proxy-login", login));
        });
        ticket.trust().ifPresent(trust -> {
            values.put("ca", trust.pem());
            if (trust.publicCas() == ReadTicket.PublicCas.TRUSTED) {
                values.put("header.Rekindle-Public-Cas", "Trusted");
            }
        });
        return values;
    }

    /**
     * Returns size, digest and decoding parameters. The result is a secret, because it contains the data key.
     *
     * @param key from {@link KeyCheck#dataKey}
     */
    public static SortedMap<String, String> of(Manifest manifest, Optional<DataKey> key) throws EncodingException {
        SortedMap<String, String> values = new TreeMap<>();
        values.put("size", String.valueOf(manifest.plain().size()));
        values.put("sha256", manifest.plain().sha256());
        if (manifest.encoding().isEmpty()) {
            return values;
        }
        StoredEncoding encoding = manifest.encoding().get();
        values.put("stored-size", String.valueOf(manifest.object().size()));
        values.put("stored-sha256", manifest.object().sha256());
        if (encoding.encryption().isEmpty()) {
            values.put("encoding", StoredEncoding.GZIP);
            return values;
        }
        DataKey present = key.orElseThrow(() -> new EncodingException(
                EncodingException.Reason.KEY_MISSING,
                manifest.object().key() + " is encrypted and cannot be restored without its key"));
        values.put("encoding", encoding.compression().isPresent() ? StoredEncoding.GZIP + ", " + AES : AES);
        values.put("associated-data", encoding.encryption().get().associatedData());
        values.put("data-key", present.hex());
        return values;
    }
}
