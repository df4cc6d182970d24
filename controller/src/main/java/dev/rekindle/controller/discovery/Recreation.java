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
 * The EtcdBackup that is made for one object. A function of the object and its manifest, so that whoever makes it, and however often, comes to the same.
 *
 * @param destination name of the EtcdBackupDestination
 * @param key of the object
 * @param manifest that describes it
 * @param warning for its status
 */
record Recreation(String destination, ObjectKey key, Manifest manifest, Optional<String> warning) {
    private static final int LONGEST_NAME = 63;
    private static final int LONGEST_SUBDOMAIN = 253;

    /** RFC 1123, as Kubernetes takes it for names. */
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

    private static final Pattern SUBDOMAIN =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");

    private static final int TOLD = 8;

    /** How far a clock may be off, in a store or beside an etcd. */
    private static final Duration CLOCKS = Duration.ofDays(1);

    /** As the definition has them; nobody will make an attempt. */
    private static final int ATTEMPTS = 3;

    private static final String TIMEOUT = "1h";

    /** Why no EtcdBackup can be made; empty where one can. */
    Optional<String> obstacle() {
        Manifest.Subject taken = manifest.backup();
        if (taken.name().isEmpty()
                || taken.namespace().isEmpty()
                || taken.uid().isEmpty()
                || taken.cluster().isEmpty()) {
            return Optional.of(
                    "its manifest names no EtcdBackup, so another tool has taken it; restore it by source.object");
        }
        String namespace = taken.namespace().get();
        String cluster = taken.cluster().get();
        if (!LABEL.matcher(namespace).matches()
                || !isName(cluster)
                || !isName(taken.name().get())) {
            return Optional.of(
                    "its manifest has names of a namespace, an etcd or an EtcdBackup that nothing in Kubernetes can have");
        }
        return key.value().startsWith(namespace + "/" + cluster + "/")
                ? Optional.empty()
                : Optional.of("its manifest says that it is of etcd " + cluster + " in namespace " + namespace
                        + ", but it does not lie below " + namespace + "/" + cluster + "/");
    }

    private static boolean isName(String text) {
        return text.length() <= LONGEST_SUBDOMAIN && SUBDOMAIN.matcher(text).matches();
    }

    /**
     * Why its manifest cannot be true of an object of this age; empty where it can. Who claims to be the newest for ever would be what {@code latest} means.
     */
    Optional<String> obstacle(Instant stored, Instant now) {
        Instant finished = manifest.time().finished();
        Instant known = stored.isBefore(now) ? stored : now;
        return finished.isAfter(known.plus(CLOCKS))
                ? Optional.of("its manifest says that it was complete at " + finished + ", but it was in the store at "
                        + known + " already")
                : Optional.empty();
    }

    /** In which namespace. */
    String namespace() {
        return manifest.backup().namespace().orElseThrow();
    }

    /** Uid of the EtcdBackup that took it. */
    String writer() {
        return manifest.backup().uid().orElseThrow();
    }

    /** Its name as it was; and one that follows from uid and key, for where that is another's. */
    List<String> names() {
        String name = manifest.backup().name().orElseThrow();
        String suffix = "-" + digest(writer() + " " + key.value()).substring(0, TOLD);
        String head = name.substring(0, Math.min(name.length(), LONGEST_NAME - suffix.length()))
                .replaceAll("[-.]+$", "");
        return List.of(name, head + suffix);
    }

    /** Whether an EtcdBackup stands for this object: the one that took it, or one that was made for it. */
    boolean isMadeAs(EtcdBackup found) {
        return Discovered.key(found, destination).equals(Optional.of(key))
                || Discovered.awaitsStatus(found, writer())
                || (!Discovered.isRefuted(found) && Discovered.writer(found).equals(writer()));
    }

    /** Whether it was made for a copy of this object in another destination, whose look has yet to say what it found. */
    boolean isOfAnother(EtcdBackup found) {
        return Discovered.awaitsStatus(found)
                && Discovered.key(found, destination).isEmpty();
    }

    /** To be created under one of its names. Deleting it never deletes the object, unless somebody changes the policy. */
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

    /** The manifest tells the name of the cluster and the URL that was read, and not what that was named by. Only a StatefulSet's name may have dots. */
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
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
