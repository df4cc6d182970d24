package dev.rekindle.controller.restore.source;

import dev.rekindle.api.destination.CertificateAuthority;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationSpec;
import dev.rekindle.api.destination.GcsDestination;
import dev.rekindle.api.destination.S3Destination;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.volume.KeeperAccess;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Whose certificates a pod has to trust that reads from a destination's store. */
final class StoreAuthority {
    private final KubernetesClient client;
    private final Secrets secrets;
    private final String namespace;

    /**
     * Reads what a destination names.
     *
     * @param namespace that Rekindle is installed in
     */
    StoreAuthority(KubernetesClient client, String namespace) {
        this.client = client;
        this.secrets = new Secrets(client);
        this.namespace = namespace;
    }

    /** Returns the PEM certificates that a pod must trust to read from the store; empty for the system's CAs. */
    Optional<String> of(String destination) throws ProblemException {
        Optional<EtcdBackupDestinationSpec> spec = Optional.ofNullable(client.resources(EtcdBackupDestination.class)
                        .withName(destination)
                        .get())
                .map(EtcdBackupDestination::getSpec);
        if (spec.filter(found -> found.pvc() != null).isPresent()) {
            return Optional.of(KeeperAccess.of(destination, namespace, secrets).certificate());
        }
        Optional<CertificateAuthority> authority = spec.flatMap(StoreAuthority::named);
        return authority.isEmpty() ? Optional.empty() : Optional.of(pem(authority.get()));
    }

    private static Optional<CertificateAuthority> named(EtcdBackupDestinationSpec spec) {
        return Optional.ofNullable(spec.s3())
                .map(S3Destination::certificateAuthority)
                .or(() -> Optional.ofNullable(spec.gcs()).map(GcsDestination::certificateAuthority));
    }

    private String pem(CertificateAuthority authority) throws ProblemException {
        if (authority.configMap() != null) {
            return secrets.configMap(namespace, authority.configMap().name())
                    .text(authority.configMap().key());
        }
        if (authority.secret() != null) {
            return new String(
                    secrets.secret(namespace, authority.secret().name())
                            .bytes(authority.secret().key()),
                    StandardCharsets.UTF_8);
        }
        return Optional.ofNullable(authority.pem()).orElse("");
    }
}
