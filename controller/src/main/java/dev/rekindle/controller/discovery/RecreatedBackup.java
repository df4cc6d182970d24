package dev.rekindle.controller.discovery;

import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.BackupSource.EndpointsSource;
import dev.rekindle.api.backup.BackupSource.StatefulSetSource;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.Execution;
import dev.rekindle.api.backup.MemberComparison;
import dev.rekindle.api.backup.MemberDiscovery;
import dev.rekindle.controller.backup.DiscoveredStatusTransitions;
import dev.rekindle.controller.backup.DiscoveryLabels;
import dev.rekindle.controller.status.Problems.ApiRejection;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.manifest.Manifest;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The desired EtcdBackup for a discovered object. It depends only on the object and its manifest, so every controller
 * derives the same one.
 *
 * @param warning to show in its status
 */
record RecreatedBackup(String destination, ObjectKey key, Manifest manifest, Optional<String> warning) {
    private static final int MAX_NAME_LENGTH = 63;
    private static final int MAX_SUBDOMAIN_LENGTH = 253;

    /** RFC 1123, as Kubernetes applies it to names. */
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

    private static final Pattern SUBDOMAIN =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");

    private static final int HASH_DIGITS = 8;

    /** Tolerated between the store and the manifest's writer. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);

    /** The CRD's defaults. No attempt ever runs. */
    private static final int ATTEMPTS = 3;

    private static final String TIMEOUT = "1h";

    /** Returns why no EtcdBackup can be created, if so. */
    Optional<String> skipReason() {
        if (manifest.controlPlane().isPresent()) {
            return Optional.of("it is a backup of a control plane; restore it with rekindle node restore");
        }
        if (manifest.salvage().isPresent()) {
            // An EtcdBackup has no label, so it could become the latest.
            return Optional.of("it is " + manifest.salvage().get().describe() + "; restore it with source.object");
        }
        Manifest.Subject subject = manifest.backup();
        if (subject.name().isEmpty()
                || subject.namespace().isEmpty()
                || subject.uid().isEmpty()
                || subject.cluster().isEmpty()) {
            return Optional.of(
                    "its manifest names no EtcdBackup, so another tool created it; restore it with source.object");
        }
        String namespace = subject.namespace().get();
        String cluster = subject.cluster().get();
        if (!LABEL.matcher(namespace).matches()
                || !isName(cluster)
                || !isName(subject.name().get())) {
            return Optional.of("the namespace, etcd or EtcdBackup in its manifest is not a valid Kubernetes name");
        }
        return key.value().startsWith(namespace + "/" + cluster + "/")
                ? Optional.empty()
                : Optional.of("its manifest names etcd " + cluster + " in namespace " + namespace
                        + ", but it is not stored under " + namespace + "/" + cluster + "/");
    }

    private static boolean isName(String text) {
        return text.length() <= MAX_SUBDOMAIN_LENGTH && SUBDOMAIN.matcher(text).matches();
    }

    /**
     * Rejects a completion time long after the object was stored. Such a backup would remain the {@code latest}
     * forever.
     */
    Optional<String> skipReason(Instant stored, Instant now) {
        Instant finished = manifest.time().finished();
        Instant known = stored.isBefore(now) ? stored : now;
        return finished.isAfter(known.plus(MAX_CLOCK_SKEW))
                ? Optional.of(
                        "its manifest has the completion time " + finished + ", but it was already stored at " + known)
                : Optional.empty();
    }

    String namespace() {
        return manifest.backup().namespace().orElseThrow();
    }

    /** Returns the UID of the original EtcdBackup. */
    String writer() {
        return manifest.backup().uid().orElseThrow();
    }

    /** Returns the original name, and a fallback derived from UID and key. */
    List<String> names() {
        String name = manifest.backup().name().orElseThrow();
        String suffix = "-" + digest(writer() + " " + key.value()).substring(0, HASH_DIGITS);
        String head = name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH - suffix.length()))
                .replaceAll("[-.]+$", "");
        return List.of(name, head + suffix);
    }

    /** Returns whether the EtcdBackup wrote this object or was discovered for it. */
    boolean matches(EtcdBackup found) {
        return DiscoveryLabels.key(found, destination).equals(Optional.of(key))
                || DiscoveryLabels.awaitsStatus(found, writer())
                || (!DiscoveryLabels.hasFailedVerification(found)
                        && DiscoveryLabels.writer(found).equals(writer()));
    }

    /** Returns whether the EtcdBackup was created for a copy in another destination and still awaits its status. */
    boolean isPendingElsewhere(EtcdBackup found) {
        return DiscoveryLabels.awaitsStatus(found)
                && DiscoveryLabels.key(found, destination).isEmpty();
    }

    /** Builds the EtcdBackup. Deleting it keeps the object, unless a user changes the policy. */
    EtcdBackup resource(String name) {
        var backup = new EtcdBackup();
        backup.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace())
                .withName(name)
                .addToLabels(DiscoveryLabels.LABEL, destination)
                .addToAnnotations(DiscoveryLabels.KEY, key.value())
                .addToAnnotations(DiscoveryLabels.WRITER, writer())
                .addToAnnotations(
                        DiscoveryLabels.BY_URLS,
                        String.valueOf(manifest.backup().clusterUid().isEmpty()))
                .build());
        backup.setSpec(new EtcdBackupSpec(
                source(),
                new DestinationReference(destination),
                List.of(),
                DeletionPolicy.RETAIN,
                MemberComparison.COMPARE,
                Execution.IN_PROCESS,
                ATTEMPTS,
                TIMEOUT));
        return backup;
    }

    /**
     * Approximates the source, since the manifest records only the cluster name and a URL. Only a StatefulSet source
     * allows dots in its name.
     */
    private BackupSource source() {
        String cluster = manifest.backup().cluster().orElseThrow();
        return cluster.contains(".")
                ? new BackupSource(null, new StatefulSetSource(cluster, "etcd"), null, null, null)
                : new BackupSource(
                        null,
                        null,
                        new EndpointsSource(cluster, List.of(manifest.source().endpoint()), MemberDiscovery.NAMED_ONLY),
                        null,
                        null);
    }

    private static String digest(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is unavailable", e);
        }
    }

    /** Creates EtcdBackups for discovered objects. Idempotent, even with concurrent or killed controllers. */
    static final class EtcdBackupCreator {
        /** The status follows the creation within moments, unless the controller died in between. */
        private static final Duration STATUS_TIMEOUT = Duration.ofMinutes(1);

        private final KubernetesClient client;
        private final InstantSource clock;

        EtcdBackupCreator(KubernetesClient client, InstantSource clock) {
            this.client = client;
            this.clock = clock;
        }

        sealed interface Result {
            record Created() implements Result {}

            record Existing() implements Result {}

            record Rejected(String why) implements Result {}
        }

        /** Ensures that the object has an EtcdBackup with a status. Throws only if the API server is unavailable. */
        Result ensure(RecreatedBackup desired, CatalogueEntry entry) {
            for (String name : desired.names()) {
                Optional<EtcdBackup> found = live(desired, name).filter(desired::matches);
                if (found.filter(desired::isPendingElsewhere)
                        .filter(this::isAbandoned)
                        .isPresent()) {
                    remove(found.get());
                } else if (found.isPresent()) {
                    return writeStatus(desired, found.get(), entry, new Result.Existing());
                }
            }
            for (String name : desired.names()) {
                try {
                    EtcdBackup created = client.resource(desired.resource(name)).create();
                    return writeStatus(desired, created, entry, new Result.Created());
                } catch (KubernetesClientException e) {
                    if (isObjectError(e)) {
                        return new Result.Rejected(
                                "the API server rejected its EtcdBackup: " + ApiRejection.message(e));
                    }
                    if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                        throw e;
                    }
                    Optional<EtcdBackup> faster = live(desired, name).filter(desired::matches);
                    if (faster.isPresent()) {
                        return writeStatus(desired, faster.get(), entry, new Result.Existing());
                    }
                }
            }
            return new Result.Rejected(
                    "the names " + String.join(" and ", desired.names()) + " are taken by other EtcdBackups");
        }

        /** Returns whether the error concerns this object or its namespace rather than the API server. */
        private static boolean isObjectError(KubernetesClientException failure) {
            return ApiRejection.needsUserAction(failure) || failure.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
        }

        /** Returns whether the status is overdue. The other store may be lost, or its discovery disabled. */
        private boolean isAbandoned(EtcdBackup backup) {
            return Instant.parse(backup.getMetadata().getCreationTimestamp())
                    .isBefore(clock.instant().minus(STATUS_TIMEOUT));
        }

        /** Deletes the EtcdBackup unless it has changed since it was read; the next run then handles it. */
        void remove(EtcdBackup read) {
            try {
                client.resource(read)
                        .lockResourceVersion(read.getMetadata().getResourceVersion())
                        .delete();
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND && e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
            }
        }

        /** Writes the initial status if it is missing. Deletes the EtcdBackup if the status is rejected. */
        private Result writeStatus(RecreatedBackup desired, EtcdBackup backup, CatalogueEntry entry, Result success) {
            if (!DiscoveryLabels.awaitsStatus(backup) || desired.isPendingElsewhere(backup)) {
                return success;
            }
            try {
                client.resource(new DiscoveredStatusTransitions(backup, clock.instant())
                                .found(desired.destination(), entry, desired.warning()))
                        .updateStatus();
                return success;
            } catch (KubernetesClientException e) {
                if (isObjectError(e)) {
                    remove(backup);
                    return new Result.Rejected(
                            "the API server rejected the status of its EtcdBackup: " + ApiRejection.message(e));
                }
                Optional<EtcdBackup> now = live(desired, backup.getMetadata().getName());
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT
                        || now.filter(DiscoveryLabels::awaitsStatus).isPresent()) {
                    throw e;
                }
                return success;
            }
        }

        private Optional<EtcdBackup> live(RecreatedBackup desired, String name) {
            return Optional.ofNullable(client.resources(EtcdBackup.class)
                    .inNamespace(desired.namespace())
                    .withName(name)
                    .get());
        }
    }
}
