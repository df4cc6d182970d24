package dev.rekindle.controller.destination;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationSpec;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus.Finding;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus.Verdict;
import dev.rekindle.api.destination.GcsDestination;
import dev.rekindle.api.destination.InheritedBackups;
import dev.rekindle.api.destination.S3Destination;
import dev.rekindle.api.destination.S3Encryption;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.repository.manifest.Manifest;
import io.fabric8.kubernetes.api.model.Namespace;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Security warnings about a destination's settings: what others could read or plant. */
public record DestinationExposure(String name, EtcdBackupDestinationSpec spec) {
    static DestinationExposure of(EtcdBackupDestination destination) {
        return new DestinationExposure(destination.getMetadata().getName(), destination.getSpec());
    }

    /** Returns the warnings for the destination's status. */
    List<Finding> findings() {
        var findings = new ArrayList<Finding>();
        if (spec.encryption() == null) {
            findings.add(
                    new Finding(
                            "Encryption",
                            Verdict.WARNING,
                            "client-side encryption is off: anyone who can read these objects can read every key of each etcd; set encryption.recipients"));
        }
        if (spec.signing() == null || !Boolean.TRUE.equals(spec.signing().required())) {
            findings.add(
                    new Finding(
                            "Signatures",
                            Verdict.WARNING,
                            "discovery and latest.destination trust unsigned manifests: anyone who can write to the store decides what they restore; set signing.trustedKeys and signing.required"));
        }
        customerKeyWarning().ifPresent(warning -> findings.add(new Finding("CustomerKey", Verdict.WARNING, warning)));
        return findings;
    }

    /** Returns a warning if the store needs a customer key with each read, since tickets then contain it. */
    public Optional<String> customerKeyWarning() {
        return Optional.ofNullable(spec.s3())
                .map(S3Destination::encryption)
                .map(S3Encryption::customerKeySecret)
                .or(() -> Optional.ofNullable(spec.gcs()).map(GcsDestination::customerKeySecret))
                .map(
                        _ -> "the ticket of a restore holds the customer key of all objects in destination " + name
                                + ", and anyone who can read Secrets in the restore's namespace can read it; use encryption.recipients for a separate key per object");
    }

    /**
     * Returns a warning if the backup is older than its namespace, or throws if the destination rejects such backups.
     */
    public Optional<String> checkInheritance(Manifest manifest, Namespace namespace) throws ProblemException {
        Instant created = Instant.parse(namespace.getMetadata().getCreationTimestamp());
        if (!manifest.time().finished().isBefore(created)) {
            return Optional.empty();
        }
        String warning = "the backup is from an earlier namespace "
                + namespace.getMetadata().getName() + ", since this one was created at " + created;
        if (spec.inheritedBackups() == InheritedBackups.REFUSED) {
            throw new ProblemException(
                    Reason.DESTINATION_NOT_PERMITTED,
                    warning + "; if it is yours, ask for inheritedBackups: Allowed in destination " + name);
        }
        return Optional.of(warning);
    }
}
