package dev.rekindle.controller.etcd;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.EtcdTls;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import org.jspecify.annotations.Nullable;

/** Names the field or Secret to fix when etcd rejects a source's login or certificates. */
public final class SourceProblems {
    private static final String AGAIN = ", and create another EtcdBackup";

    private SourceProblems() {}

    /** Translates an etcd error. */
    public static ProblemException of(BackupSource source, EtcdException failure) {
        ProblemException problem = Problems.of(failure, Reason.SOURCE_UNREACHABLE);
        return switch (problem.reason()) {
            case SOURCE_NOT_PERMITTED -> with(problem, login(source.auth()));
            case SOURCE_TLS_FAILED -> with(problem, certificates(source.tls()));
            default -> problem;
        };
    }

    private static ProblemException with(ProblemException problem, String remedy) {
        return new ProblemException(problem.reason(), problem.sentence() + "; " + remedy + AGAIN, problem);
    }

    private static String login(@Nullable EtcdAuth auth) {
        return auth == null
                ? "name a Secret with username and password in source.auth.secret"
                : "correct the login in Secret " + auth.secret().name();
    }

    private static String certificates(@Nullable EtcdTls tls) {
        return tls == null
                ? "name a Secret with ca.crt, tls.crt and tls.key in source.tls.secret"
                : "correct the certificates in Secret " + tls.secret().name();
    }
}
