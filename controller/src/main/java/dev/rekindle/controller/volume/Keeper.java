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
 * What serves the volume of one destination: a Deployment of one pod, a Service and a Secret, all of one name, which go with the destination.
 *
 * @param namespace that Rekindle is installed in
 */
record Keeper(EtcdBackupDestination destination, PvcDestination volume, String namespace) {
    static final String LABEL = "rekindle.dev/volume-of";
    static final String APP = "rekindle-volume";
    private static final String PREFIX = "volume-";
    /** Of a Service's name, which is a DNS label (RFC 1035). */
    private static final int LONGEST = 63;

    private static final int DIGITS = 10;

    /** Of a destination that lies on a volume; empty for others. */
    static Optional<Keeper> of(EtcdBackupDestination destination, String namespace) {
        return Optional.ofNullable(destination.getSpec().pvc()).map(pvc -> new Keeper(destination, pvc, namespace));
    }

    /** Whether more than one namespace may use the volume. */
    boolean isShared() {
        NamespaceAccess access = destination.getSpec().namespaces();
        return access.from() != NamespaceAccess.From.NAMES || access.names().size() > 1;
    }

    /** Of its objects. */
    String name() {
        return name(destination.getMetadata().getName());
    }

    /** For a destination of this name; two destinations never have one. */
    static String name(String destination) {
        String whole = PREFIX + destination;
        if (whole.length() <= LONGEST && !destination.contains(".")) {
            return whole;
        }
        String begin = whole.replace('.', '-').substring(0, Math.min(whole.length(), LONGEST - DIGITS - 1));
        return begin + "-" + digits(destination);
    }

    /** Ten hex digits of a text's SHA-256. */
    static String digits(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest).substring(0, DIGITS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** What its pod, and no other, is found by. */
    Map<String, String> selector() {
        return Map.of("app.kubernetes.io/name", APP, LABEL, name());
    }

    /** Whether an object of its name is a keeper's, of this destination or of an earlier one of its name. */
    boolean made(HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels != null && name().equals(labels.get(LABEL));
    }

    /** Whether it goes with this very destination, and not with an earlier one of its name. */
    boolean owns(HasMetadata object) {
        return object.getMetadata().getOwnerReferences().stream()
                .anyMatch(
                        owner -> owner.getUid().equals(destination.getMetadata().getUid()));
    }

    /** Of its objects. */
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
