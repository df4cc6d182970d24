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
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.controller.backup.Discovered;
import dev.rekindle.objectstore.ObjectKey;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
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
}
