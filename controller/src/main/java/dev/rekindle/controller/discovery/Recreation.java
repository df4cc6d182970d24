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
import dev.rekindle.backup.catalogue.CatalogueEntry;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.controller.backup.Discovered;
import dev.rekindle.controller.backup.DiscoveredStory;
import dev.rekindle.controller.status.Refusal;
import dev.rekindle.objectstore.ObjectKey;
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
record Recreation(String destination, ObjectKey key, Manifest manifest, Optional<String> warning) {
    private static final int LONGEST_NAME = 63;
    private static final int LONGEST_SUBDOMAIN = 253;

    /** RFC 1123, as Kubernetes applies it to names. */
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

    private static final Pattern SUBDOMAIN =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");

    private static final int TOLD = 8;

    /** Tolerated between the store and the manifest's writer. */
    private static final Duration CLOCKS = Duration.ofDays(1);

    /** The CRD's defaults. No attempt ever runs. */
    private static final int ATTEMPTS = 3;

    private static final String TIMEOUT = "1h";

    /** Returns why no EtcdBackup can be created, if so. */
    Optional<String> obstacle() {
        Manifest.Subject taken = manifest.backup();
        if (taken.name().isEmpty()
                || taken.namespace().isEmpty()
                || taken.uid().isEmpty()
                || taken.cluster().isEmpty()) {
            return Optional.of(
                    "its manifest names no EtcdBackup, so another tool created it; restore it with source.object");
        }
        String namespace = taken.namespace().get();
        String cluster = taken.cluster().get();
        if (!LABEL.matcher(namespace).matches()
                || !isName(cluster)
                || !isName(taken.name().get())) {
            return Optional.of("the namespace, etcd or EtcdBackup in its manifest is not a valid Kubernetes name");
        }
        return key.value().startsWith(namespace + "/" + cluster + "/")
                ? Optional.empty()
                : Optional.of("its manifest names etcd " + cluster + " in namespace " + namespace
                        + ", but it is not stored under " + namespace + "/" + cluster + "/");
    }

    private static boolean isName(String text) {
        return text.length() <= LONGEST_SUBDOMAIN && SUBDOMAIN.matcher(text).matches();
    }

    /**
     * Rejects a completion time long after the object was stored. Such a backup would remain the {@code latest}
     * forever.
     */
    Optional<String> obstacle(Instant stored, Instant now) {
        Instant finished = manifest.time().finished();
        Instant known = stored.isBefore(now) ? stored : now;
        return finished.isAfter(known.plus(CLOCKS))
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
        String suffix = "-" + digest(writer() + " " + key.value()).substring(0, TOLD);
        String head = name.substring(0, Math.min(name.length(), LONGEST_NAME - suffix.length()))
                .replaceAll("[-.]+$", "");
        return List.of(name, head + suffix);
    }

    /** Returns whether the EtcdBackup wrote this object or was discovered for it. */
    boolean isMadeAs(EtcdBackup found) {
        return Discovered.key(found, destination).equals(Optional.of(key))
                || Discovered.awaitsStatus(found, writer())
                || (!Discovered.isRefuted(found) && Discovered.writer(found).equals(writer()));
    }

    /** Returns whether the EtcdBackup was created for a copy in another destination and still awaits its status. */
    boolean isOfAnother(EtcdBackup found) {
        return Discovered.awaitsStatus(found)
                && Discovered.key(found, destination).isEmpty();
    }

    /** Builds the EtcdBackup. Deleting it keeps the object, unless a user changes the policy. */
    EtcdBackup resource(String name) {
        var backup = new EtcdBackup();
        backup.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace())
                .withName(name)
                .addToLabels(Discovered.LABEL, destination)
                .addToAnnotations(Discovered.KEY, key.value())
                .addToAnnotations(Discovered.WRITER, writer())
                .addToAnnotations(
                        Discovered.BY_URLS,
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
    static final class Backups {
        /** The status follows the creation within moments, unless the controller died in between. */
        private static final Duration ABANDONED = Duration.ofMinutes(1);

        private final KubernetesClient client;
        private final InstantSource clock;

        Backups(KubernetesClient client, InstantSource clock) {
            this.client = client;
            this.clock = clock;
        }

        sealed interface Made {
            record Created() implements Made {}

            record There() implements Made {}

            record Refused(String why) implements Made {}
        }

        /** Ensures that the object has an EtcdBackup with a status. Throws only if the API server is unavailable. */
        Made make(Recreation wanted, CatalogueEntry entry) {
            for (String name : wanted.names()) {
                Optional<EtcdBackup> found = live(wanted, name).filter(wanted::isMadeAs);
                if (found.filter(wanted::isOfAnother).filter(this::isAbandoned).isPresent()) {
                    remove(found.get());
                } else if (found.isPresent()) {
                    return settled(wanted, found.get(), entry, new Made.There());
                }
            }
            for (String name : wanted.names()) {
                try {
                    EtcdBackup created = client.resource(wanted.resource(name)).create();
                    return settled(wanted, created, entry, new Made.Created());
                } catch (KubernetesClientException e) {
                    if (isOfThisOne(e)) {
                        return new Made.Refused("the API server rejected its EtcdBackup: " + Refusal.said(e));
                    }
                    if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                        throw e;
                    }
                    Optional<EtcdBackup> faster = live(wanted, name).filter(wanted::isMadeAs);
                    if (faster.isPresent()) {
                        return settled(wanted, faster.get(), entry, new Made.There());
                    }
                }
            }
            return new Made.Refused(
                    "the names " + String.join(" and ", wanted.names()) + " are taken by other EtcdBackups");
        }

        /** Returns whether the error concerns this object or its namespace rather than the API server. */
        private static boolean isOfThisOne(KubernetesClientException failure) {
            return Refusal.isForAPerson(failure) || failure.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
        }

        /** Returns whether the status is overdue. The other store may be lost, or its discovery disabled. */
        private boolean isAbandoned(EtcdBackup mark) {
            return Instant.parse(mark.getMetadata().getCreationTimestamp())
                    .isBefore(clock.instant().minus(ABANDONED));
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
        private Made settled(Recreation wanted, EtcdBackup made, CatalogueEntry entry, Made good) {
            if (!Discovered.awaitsStatus(made) || wanted.isOfAnother(made)) {
                return good;
            }
            try {
                client.resource(new DiscoveredStory(made, clock.instant())
                                .found(wanted.destination(), entry, wanted.warning()))
                        .updateStatus();
                return good;
            } catch (KubernetesClientException e) {
                if (isOfThisOne(e)) {
                    remove(made);
                    return new Made.Refused("the API server rejected the status of its EtcdBackup: " + Refusal.said(e));
                }
                Optional<EtcdBackup> now = live(wanted, made.getMetadata().getName());
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT
                        || now.filter(Discovered::awaitsStatus).isPresent()) {
                    throw e;
                }
                return good;
            }
        }

        private Optional<EtcdBackup> live(Recreation wanted, String name) {
            return Optional.ofNullable(client.resources(EtcdBackup.class)
                    .inNamespace(wanted.namespace())
                    .withName(name)
                    .get());
        }
    }
}
