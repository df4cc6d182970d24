package dev.rekindle.controller.restore.source;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.HashCheck;
import dev.rekindle.backup.encoding.TicketValues;
import dev.rekindle.backup.etcd.Login;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.etcd.EtcdLogins;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.kube.Secrets.SecretValues;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotReports;
import dev.rekindle.controller.restore.source.SnapshotInspector.ChosenManifest;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.ReadTicket;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the ticket for {@code restore-localize}: a fresh URL for one object version, and the snapshot's metadata. Of
 * the store's credentials, only a customer key stays valid after the ticket expires.
 */
final class TicketIssuer {
    private static final String LOGIN_USER = "login-user";
    private static final String LOGIN_HASH = "login-hash";

    private final KubernetesClient client;
    private final Secrets secrets;

    TicketIssuer(KubernetesClient client) {
        this.client = client;
        this.secrets = new Secrets(client);
    }

    /** Issues a ticket that is valid for at most the given time. */
    IssuedTicket issue(EtcdRestore restore, PinnedSnapshot pinned, OpenDestination destination, Duration lifetime)
            throws ProblemException, IOException {
        Optional<Manifest> manifest = new ChosenManifest(destination, pinned.object(), pinned.snapshot()).read();
        var values = new TreeMap<String, String>();
        if (manifest.isPresent()) {
            values.putAll(TicketValues.of(manifest.get(), destination.dataKey(manifest.get())));
            values.putAll(expectations(manifest.get()));
        } else {
            values.putAll(valuesWithoutManifest(pinned));
        }
        ReadTicket ticket =
                remoteTicket(destination, new ObjectKey(pinned.object().key()), pinned.version(), lifetime);
        values.putAll(TicketValues.of(ticket));
        values.put("existing-data", pinned.existingData() == ExistingData.ARCHIVE ? "Archive" : "Refuse");
        values.put("bump-revision", String.valueOf(pinned.bump()));
        values.put("cluster-token", pinned.token());
        values.putAll(passwordReset(restore, pinned));
        return new IssuedTicket(
                values,
                ticket.expires()
                        .map(end -> Duration.between(Instant.now(), end))
                        .orElse(lifetime));
    }

    /** Returns the values for a snapshot without a manifest: its size, its digest if given, and its encoding. */
    private static SortedMap<String, String> valuesWithoutManifest(PinnedSnapshot pinned) {
        var values = new TreeMap<String, String>();
        values.put("size", String.valueOf(pinned.snapshot().size()));
        boolean packed = pinned.snapshot().size() != pinned.object().size();
        if (packed) {
            values.put("encoding", "packed");
        }
        if (!pinned.object().sha256().equals(SnapshotReports.UNKNOWN)) {
            values.put(packed ? "stored-sha256" : "sha256", pinned.object().sha256());
        }
        if (pinned.withoutHash()) {
            values.put("trailer", "Ignore");
        }
        return values;
    }

    /** Returns a store ticket, and fails if a pod on another node could not use it. */
    static ReadTicket remoteTicket(OpenDestination destination, ObjectKey key, ObjectVersion version, Duration lifetime)
            throws ProblemException, IOException {
        ReadTicket ticket = destination.store().ticket(key, version, lifetime);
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
        values.put("revision", String.valueOf(content.hashedRevision()));
        content.hashKv().ifPresent(hash -> {
            values.put("hash-kv", String.valueOf(Long.parseLong(hash.hash(), 16)));
            values.put("compact-revision", String.valueOf(hash.compactRevision()));
        });
        content.memberClusterId().ifPresent(id -> values.put("cluster-id", id));
        return values;
    }

    /** Returns the ticket files that reset a user's password in the restored data; empty without a reset. */
    private Map<String, String> passwordReset(EtcdRestore restore, PinnedSnapshot pinned) throws ProblemException {
        EtcdAuth auth = restore.getSpec().target().auth();
        if (auth == null
                || !Boolean.TRUE.equals(auth.reset())
                || Boolean.FALSE.equals(pinned.snapshot().authEnabled())) {
            return Map.of();
        }
        Optional<Map<String, String>> earlier = previousLogin(restore, pinned);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        Login login = EtcdLogins.of(secrets.secret(
                restore.getMetadata().getNamespace(), auth.secret().name()));
        return Map.of(LOGIN_USER, login.user(), LOGIN_HASH, EtcdPassword.hash(login.password(), pinned.token()));
    }

    /**
     * Returns the login from the previous ticket, which some members may already have. etcd does not compare users
     * between members, so a changed Secret would leave them with different passwords.
     */
    private Optional<Map<String, String>> previousLogin(EtcdRestore restore, PinnedSnapshot pinned) {
        Secret ticket = client.secrets()
                .inNamespace(restore.getMetadata().getNamespace())
                .withName(restore.getMetadata().getName() + "-ticket")
                .get();
        if (ticket == null) {
            return Optional.empty();
        }
        SecretValues before = SecretValues.of(ticket);
        Optional<String> user = text(before, LOGIN_USER);
        Optional<String> hash = text(before, LOGIN_HASH);
        return text(before, "cluster-token").equals(Optional.of(pinned.token())) && user.isPresent() && hash.isPresent()
                ? Optional.of(Map.of(LOGIN_USER, user.get(), LOGIN_HASH, hash.get()))
                : Optional.empty();
    }

    private static Optional<String> text(SecretValues values, String key) {
        return values.optional(key).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /**
     * The choices recorded in a restore's status. Every member must get the same values, whenever it starts.
     *
     * @param bump the amount added to the revision
     * @param withoutHash whether the trailing SHA-256 may be missing
     */
    record PinnedSnapshot(
            StoredObjectReport object,
            ObjectVersion version,
            SnapshotReport snapshot,
            String token,
            long bump,
            ExistingData existingData,
            boolean withoutHash) {

        static PinnedSnapshot of(EtcdRestore restore) throws ProblemException {
            EtcdRestoreStatus status = require(restore.getStatus(), "status");
            StoredObjectReport object = require(status.object(), "status.object");
            return new PinnedSnapshot(
                    object,
                    new ObjectVersion(require(object.version(), "status.object.version")),
                    require(status.snapshot(), "status.snapshot"),
                    require(status.token(), "status.token"),
                    require(
                            require(status.aftermath(), "status.aftermath").revisionBump(),
                            "status.aftermath.revisionBump"),
                    restore.getSpec().existingData(),
                    Optional.ofNullable(restore.getSpec().source().object())
                            .filter(named -> named.hashCheck() == HashCheck.SKIP)
                            .isPresent());
        }

        private static <T> T require(@Nullable T value, String field) throws ProblemException {
            if (value == null) {
                throw new ProblemException(
                        Reason.INTERNAL,
                        field + " is missing, so it is unknown what to restore; create another EtcdRestore");
            }
            return value;
        }
    }
}
