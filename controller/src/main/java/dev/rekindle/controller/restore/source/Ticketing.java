package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.backup.encoding.TicketValues;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.ReadTicket;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the ticket for {@code restore-localize}: a fresh URL for one object version, and the snapshot's metadata. Of
 * the store's credentials, only a customer key stays valid after the ticket expires.
 */
final class Ticketing {
    private final OpenDestination destination;
    private final Pinned pinned;

    Ticketing(OpenDestination destination, Pinned pinned) {
        this.destination = destination;
        this.pinned = pinned;
    }

    /** Issues a ticket that is valid for at most the given time. */
    IssuedTicket issue(Duration life, Optional<String> authority) throws ProblemException, IOException {
        Optional<Manifest> manifest = new ChosenManifest(destination, pinned.object(), pinned.snapshot()).read();
        var values = new TreeMap<String, String>();
        if (manifest.isPresent()) {
            values.putAll(TicketValues.of(manifest.get(), destination.dataKey(manifest.get())));
            values.putAll(expectations(manifest.get()));
        } else {
            values.putAll(unrecorded());
        }
        ReadTicket ticket = tried(destination, new ObjectKey(pinned.object().key()), pinned.version(), life);
        values.put("url", ticket.url().toString());
        ticket.headers().forEach((name, value) -> values.put("header." + name, value));
        authority.ifPresent(pem -> values.put("ca", pem));
        values.put("existing-data", pinned.existingData() == ExistingData.ARCHIVE ? "Archive" : "Refuse");
        values.put("bump-revision", String.valueOf(pinned.bump()));
        values.put("cluster-token", pinned.token());
        return new IssuedTicket(
                values,
                ticket.expires()
                        .map(end -> Duration.between(Instant.now(), end))
                        .orElse(life));
    }

    /** Returns the values for a snapshot without a manifest: its size, its digest if given, and its encoding. */
    private SortedMap<String, String> unrecorded() {
        var values = new TreeMap<String, String>();
        values.put("size", String.valueOf(pinned.snapshot().size()));
        boolean packed = pinned.snapshot().size() != pinned.object().size();
        if (packed) {
            values.put("encoding", "packed");
        }
        if (!pinned.object().sha256().equals(SnapshotFacts.UNKNOWN)) {
            values.put(packed ? "stored-sha256" : "sha256", pinned.object().sha256());
        }
        if (pinned.withoutHash()) {
            values.put("trailer", "Ignore");
        }
        return values;
    }

    /** Returns a store ticket, and fails if a pod on another node could not use it. */
    static ReadTicket tried(OpenDestination destination, ObjectKey key, ObjectVersion version, Duration life)
            throws ProblemException, IOException {
        ReadTicket ticket = destination.store().ticket(key, version, life);
        if ("file".equals(ticket.url().getScheme())) {
            throw new ProblemException(
                    Reason.STORE_UNSUITABLE,
                    "destination " + destination.name()
                            + " is a volume of Rekindle's own pod, which etcd's pods cannot read; copy the backup into a bucket (rekindle copy), and restore from there");
        }
        return ticket;
    }

    private static SortedMap<String, String> expectations(Manifest manifest) {
        var values = new TreeMap<String, String>();
        Manifest.Content content = manifest.snapshot();
        values.put("revision", String.valueOf(content.revision()));
        content.hashKv().ifPresent(hash -> {
            values.put("hash-kv", String.valueOf(Long.parseLong(hash.hash(), 16)));
            values.put("compact-revision", String.valueOf(hash.compactRevision()));
        });
        content.memberClusterId().ifPresent(id -> values.put("cluster-id", id));
        return values;
    }
}
