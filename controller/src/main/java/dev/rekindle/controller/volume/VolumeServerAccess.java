package dev.rekindle.controller.volume;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.status.ProblemException;
import java.net.URI;

/**
 * How to reach a volume server. {@code toString} omits the secret.
 *
 * @param certificate in PEM; the only one to trust
 * @param requestSecret in Base64; signs requests
 */
public record VolumeServerAccess(URI url, String certificate, String requestSecret) {

    /**
     * Reads the volume server's Secret.
     *
     * @param namespace the install namespace
     * @throws ProblemException {@code DestinationNotReady} if the Secret does not exist yet
     */
    public static VolumeServerAccess of(String destination, String namespace, Secrets secrets) throws ProblemException {
        try {
            VolumeServerSecret secret =
                    VolumeServerSecret.read(secrets.secret(namespace, VolumeServer.name(destination)));
            return new VolumeServerAccess(secret.url(), secret.certificate(), secret.requestSecret());
        } catch (ProblemException e) {
            if (e.reason() != Reason.SECRET_NOT_FOUND) {
                throw e;
            }
            throw new ProblemException(
                    Reason.DESTINATION_NOT_READY,
                    "the volume server has not started yet; run kubectl describe etcdbackupdestinations.rekindle.dev "
                            + destination + " for details",
                    e);
        }
    }

    @Override
    public String toString() {
        return "KeeperAccess[" + url + "]";
    }
}
