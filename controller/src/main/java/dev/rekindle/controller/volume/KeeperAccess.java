package dev.rekindle.controller.volume;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.status.ProblemException;
import java.net.URI;

/**
 * How the keeper of a destination is reached. Its text shows no secret.
 *
 * @param certificate in PEM, which alone is to be trusted
 * @param requestSecret in Base64, to sign requests with
 */
public record KeeperAccess(URI url, String certificate, String requestSecret) {

    /**
     * As the Secret of the keeper says.
     *
     * @param destination name of an EtcdBackupDestination that lies on a volume
     * @param namespace that Rekindle is installed in
     * @throws ProblemException {@code DestinationNotReady} before there is a keeper
     */
    public static KeeperAccess of(String destination, String namespace, Secrets secrets) throws ProblemException {
        try {
            KeeperSecret secret = KeeperSecret.read(secrets.secret(namespace, Keeper.name(destination)));
            return new KeeperAccess(secret.url(), secret.certificate(), secret.requestSecret());
        } catch (ProblemException e) {
            if (e.reason() != Reason.SECRET_NOT_FOUND) {
                throw e;
            }
            throw new ProblemException(
                    Reason.DESTINATION_NOT_READY,
                    "the pod that serves its volume has not been started yet; kubectl describe etcdbackupdestinations.rekindle.dev "
                            + destination + " tells why",
                    e);
        }
    }

    @Override
    public String toString() {
        return "KeeperAccess[" + url + "]";
    }
}
