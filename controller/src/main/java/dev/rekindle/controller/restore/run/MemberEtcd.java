package dev.rekindle.controller.restore.run;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.backup.etcd.EtcdConnection;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.controller.restore.target.TargetFacts;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;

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
}
