package dev.rekindle.controller.restore.source;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.HashCheck;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.common.ticket.TicketContent;
import dev.rekindle.common.ticket.TicketFile;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.etcd.EtcdLogins;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.kube.Secrets.SecretValues;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotReports;
import dev.rekindle.controller.restore.source.SnapshotInspector.ChosenManifest;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.Login;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.ReadTicket;
import dev.rekindle.repository.encoding.TicketValues;
import dev.rekindle.repository.manifest.Manifest;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the ticket for {@code restore-localize}: a fresh URL for one object version, and the snapshot's metadata. Of
 * the store's credentials, only a customer key stays valid after the ticket expires.
 */
final class TicketIssuer {
    private final KubernetesClient client;
    private final Secrets secrets;

    TicketIssuer(KubernetesClient client) {
        this.client = client;
        this.secrets = new Secrets(client);
    }

    /** Issues a ticket that is valid for at most the given time. */
    IssuedTicket issue(SourceRequest request, PinnedSnapshot pinned, OpenDestination destination, Duration lifetime)
            throws ProblemException, IOException {
        Optional<Manifest> manifest = new ChosenManifest(destination, pinned.object(), pinned.snapshot()).read();
        var values = new TicketContent();
        if (manifest.isPresent()) {
            values.putAll(TicketValues.of(manifest.get(), destination.dataKey(manifest.get())));
            values.putAll(TicketValues.expectations(manifest.get()));
        } else {
            values.putAll(valuesWithoutManifest(pinned));
        }
        ReadTicket ticket =
                remoteTicket(destination, new ObjectKey(pinned.object().key()), pinned.version(), lifetime);
        values.putAll(TicketValues.of(ticket));
        values.put(
                TicketFile.EXISTING_DATA,
                pinned.existingData() == ExistingData.ARCHIVE ? TicketFile.ARCHIVE : TicketFile.REFUSE);
        values.put(TicketFile.BUMP_REVISION, pinned.bump());
        values.put(TicketFile.CLUSTER_TOKEN, pinned.token());
        values.putAll(passwordReset(request, pinned));
        return new IssuedTicket(
                values.files(),
                ticket.expires()
                        .map(end -> Duration.between(Instant.now(), end))
                        .orElse(lifetime));
    }

    /** Returns the values for a snapshot without a manifest: its size, its digest if given, and its encoding. */
    private static TicketContent valuesWithoutManifest(PinnedSnapshot pinned) {
        var values = new TicketContent();
        values.put(TicketFile.SIZE, pinned.snapshot().size());
        boolean packed = pinned.snapshot().size() != pinned.object().size();
        if (packed) {
            values.put(TicketFile.ENCODING, TicketFile.PACKED);
        }
        if (!pinned.object().sha256().equals(SnapshotReports.UNKNOWN)) {
            values.put(
                    packed ? TicketFile.STORED_SHA256 : TicketFile.SHA256,
                    pinned.object().sha256());
        }
        if (pinned.withoutHash()) {
            values.put(TicketFile.TRAILER, TicketFile.IGNORE);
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

    /** Returns the ticket files that reset a user's password in the restored data; empty without a reset. */
    private TicketContent passwordReset(SourceRequest request, PinnedSnapshot pinned) throws ProblemException {
        EtcdAuth auth = request.target().map(RestoreTarget::auth).orElse(null);
        if (auth == null
                || !Boolean.TRUE.equals(auth.reset())
                || Boolean.FALSE.equals(pinned.snapshot().authEnabled())) {
            return new TicketContent();
        }
        Optional<TicketContent> earlier = previousLogin(request, pinned);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        Login login =
                EtcdLogins.of(secrets.secret(request.namespace(), auth.secret().name()));
        return login(login.user(), EtcdPassword.hash(login.password(), pinned.token()));
    }

    /**
     * Returns the login from the previous ticket, which some members may already have. etcd does not compare users
     * between members, so a changed Secret would leave them with different passwords.
     */
    private Optional<TicketContent> previousLogin(SourceRequest request, PinnedSnapshot pinned) {
        Secret ticket = client.secrets()
                .inNamespace(request.namespace())
                .withName(request.name() + "-ticket")
                .get();
        if (ticket == null) {
            return Optional.empty();
        }
        SecretValues before = SecretValues.of(ticket);
        Optional<String> user = text(before, TicketFile.LOGIN_USER);
        Optional<String> hash = text(before, TicketFile.LOGIN_HASH);
        return text(before, TicketFile.CLUSTER_TOKEN).equals(Optional.of(pinned.token()))
                        && user.isPresent()
                        && hash.isPresent()
                ? Optional.of(login(user.get(), hash.get()))
                : Optional.empty();
    }

    private static TicketContent login(String user, String hash) {
        return new TicketContent().put(TicketFile.LOGIN_USER, user).put(TicketFile.LOGIN_HASH, hash);
    }

    private static Optional<String> text(SecretValues values, TicketFile file) {
        return values.optional(file.fileName()).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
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

        static PinnedSnapshot of(SourceRequest request, long bump, ExistingData existingData) throws ProblemException {
            StoredObjectReport object = require(request.object(), "status.object");
            return new PinnedSnapshot(
                    object,
                    new ObjectVersion(require(object.version(), "status.object.version")),
                    require(request.snapshot(), "status.snapshot"),
                    require(request.token(), "status.token"),
                    bump,
                    existingData,
                    Optional.ofNullable(request.source().object())
                            .filter(named -> named.hashCheck() == HashCheck.SKIP)
                            .isPresent());
        }

        static <T> T require(@Nullable T value, String field) throws ProblemException {
            if (value == null) {
                throw new ProblemException(
                        Reason.INTERNAL,
                        field + " is missing, so it is unknown what to restore; create another EtcdRestore or drill");
            }
            return value;
        }
    }
}
