package dev.rekindle.controller.node;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.mirror.Mirror;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One thread's access to the destination of a node's copies. */
final class CopyTarget implements AutoCloseable {
    private final String name;
    private final Destinations destinations;
    private @Nullable OpenDestination open;

    CopyTarget(String name, Destinations destinations) {
        this.name = name;
        this.destinations = destinations;
    }

    /** Opens the destination as it is now. While the API server is down, its last settings and credentials apply. */
    OpenDestination reopen() throws ProblemException {
        try {
            OpenDestination current = destinations.openForControlPlane(name);
            close();
            open = current;
            return current;
        } catch (ProblemException | KubernetesClientException e) {
            if (open != null
                    && (e instanceof KubernetesClientException || e.getCause() instanceof KubernetesClientException)) {
                return open;
            }
            close();
            throw e;
        }
    }

    /** Returns the mirror of a node's disk, if a restore would trust its signatures. */
    Mirror mirror(ObjectStore disk, OpenDestination destination, ObjectPrefix directory)
            throws IOException, ProblemException {
        ManifestSigner signer = destination.signer().orElseThrow();
        byte[] sample = new byte[1];
        if (!destination
                .verifier()
                .orElseThrow()
                .check(sample, Optional.of(signer.sign(sample).write()), name)
                .permits()) {
            throw new ProblemException(
                    Reason.SIGNATURE_INVALID,
                    "controlPlane.trustedKeys of destination " + name + " lacks the signing key " + signer.keyId()
                            + ", so no restore would take the copy; correct either");
        }
        return Mirror.ofNode(disk, new ChangeLog(destination.store(), directory), destination.encoding(), signer);
    }

    @Override
    public void close() {
        if (open != null) {
            open.close();
            open = null;
        }
    }
}
