package dev.rekindle.controller.volume;

import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.NamespaceAccess;
import dev.rekindle.api.destination.PvcDestination;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * The volume server of one destination: a single-pod Deployment, a Service and a Secret. They share one name and are
 * owned by the destination.
 *
 * @param namespace the install namespace
 */
record Keeper(EtcdBackupDestination destination, PvcDestination volume, String namespace) {
    static final String LABEL = "rekindle.dev/volume-of";
    static final String APP = "rekindle-volume";
    private static final String PREFIX = "volume-";
    /** A Service name is a DNS label (RFC 1035). */
    private static final int LONGEST = 63;

    private static final int DIGITS = 10;

    /** Returns empty unless the destination is a volume. */
    static Optional<Keeper> of(EtcdBackupDestination destination, String namespace) {
        return Optional.ofNullable(destination.getSpec().pvc()).map(pvc -> new Keeper(destination, pvc, namespace));
    }

    /** Returns whether more than one namespace may use the volume. */
    boolean isShared() {
        NamespaceAccess access = destination.getSpec().namespaces();
        return access.from() != NamespaceAccess.From.NAMES || access.names().size() > 1;
    }

    String name() {
        return name(destination.getMetadata().getName());
    }

    /** Returns a valid Service name that is unique to the destination. */
    static String name(String destination) {
        String whole = PREFIX + destination;
        if (whole.length() <= LONGEST && !destination.contains(".")) {
            return whole;
        }
        String begin = whole.replace('.', '-').substring(0, Math.min(whole.length(), LONGEST - DIGITS - 1));
        return begin + "-" + digits(destination);
    }

    /** Returns the first ten hex digits of the text's SHA-256. */
    static String digits(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest).substring(0, DIGITS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is unavailable", e);
        }
    }

    Map<String, String> selector() {
        return Map.of("app.kubernetes.io/name", APP, LABEL, name());
    }

    /** Returns whether Rekindle created the object, for this destination or an earlier one with its name. */
    boolean made(HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels != null && name().equals(labels.get(LABEL));
    }

    /** Returns whether this destination owns the object, by UID. */
    boolean owns(HasMetadata object) {
        return object.getMetadata().getOwnerReferences().stream()
                .anyMatch(
                        owner -> owner.getUid().equals(destination.getMetadata().getUid()));
    }

    ObjectMeta metadata() {
        return new ObjectMetaBuilder()
                .withName(name())
                .withNamespace(namespace)
                .withLabels(selector())
                .addNewOwnerReference()
                .withApiVersion(destination.getApiVersion())
                .withKind(destination.getKind())
                .withName(destination.getMetadata().getName())
                .withUid(destination.getMetadata().getUid())
                .endOwnerReference()
                .build();
    }
}
