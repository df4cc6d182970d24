package dev.rekindle.controller.restore.state;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.controller.etcd.PodMemberResolver;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;

/** Connects to the etcd member in one specific pod. */
public interface MemberConnector {

    /** A request to a member. */
    @FunctionalInterface
    interface MemberCall<T> {
        /** Sends the request. */
        T call(EtcdConnection etcd) throws EtcdException;
    }

    /**
     * Sends a request to the member in a pod, then closes the connection.
     *
     * @throws EtcdException if the member is unreachable or returns an error
     * @throws ProblemException if the TLS files or credentials cannot be found
     */
    <T> T call(EtcdRestore restore, ObservedTarget target, Pod pod, MemberCall<T> request)
            throws EtcdException, ProblemException;

    /** Connects to members by pod IP, with the TLS files and credentials that the restore names or the pod uses. */
    public static final class PodIpConnector implements MemberConnector {
        private final PodMemberResolver members;
        private final Path work;

        /**
         * Creates a connector that keeps keys and certificates in the private directory {@code work} while they are in use.
         */
        public PodIpConnector(PodMemberResolver members, Path work) {
            this.members = members;
            this.work = work;
        }

        @Override
        public <T> T call(EtcdRestore restore, ObservedTarget target, Pod pod, MemberCall<T> request)
                throws EtcdException, ProblemException {
            RestoreTarget wanted = restore.getSpec().target();
            try (PrivateFiles files = PrivateFiles.createIn(work)) {
                PodMemberResolver.MemberAccess access =
                        members.resolve(pod, target.container(), wanted.tls(), wanted.auth(), files);
                try (EtcdConnection etcd = EtcdConnection.open(access.endpoint(), access.options())) {
                    return request.call(etcd);
                }
            }
        }
    }
}
