package dev.rekindle.controller.restore.run;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.backup.etcd.EtcdConnection;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.controller.etcd.PodMember;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.restore.target.TargetFacts;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;

/** Connects to the etcd member in one specific pod. */
public interface MemberEtcd {

    /** A request to a member. */
    @FunctionalInterface
    interface Question<T> {
        /** Sends the request. */
        T ask(EtcdConnection etcd) throws EtcdException;
    }

    /**
     * Sends a request to the member in a pod, then closes the connection.
     *
     * @throws EtcdException if the member is unreachable or returns an error
     * @throws ProblemException if the TLS files or credentials cannot be found
     */
    <T> T ask(EtcdRestore restore, TargetFacts target, Pod pod, Question<T> question)
            throws EtcdException, ProblemException;

    /** Connects to members by pod IP, with the TLS files and credentials that the restore names or the pod uses. */
    public static final class PodConnections implements MemberEtcd {
        private final PodMember members;
        private final Path work;

        /**
         * Creates a connector that keeps keys and certificates in the private directory {@code work} while they are in use.
         */
        public PodConnections(PodMember members, Path work) {
            this.members = members;
            this.work = work;
        }

        @Override
        public <T> T ask(EtcdRestore restore, TargetFacts target, Pod pod, Question<T> question)
                throws EtcdException, ProblemException {
            RestoreTarget wanted = restore.getSpec().target();
            try (PrivateFiles files = PrivateFiles.below(work)) {
                PodMember.Way way = members.to(pod, target.container(), wanted.tls(), wanted.auth(), files);
                try (EtcdConnection etcd = EtcdConnection.open(way.endpoint(), way.options())) {
                    return question.ask(etcd);
                }
            }
        }
    }
}
