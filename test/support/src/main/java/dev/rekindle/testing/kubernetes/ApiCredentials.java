package dev.rekindle.testing.kubernetes;

import dev.rekindle.testing.TemporaryDirectory;
import dev.rekindle.testing.TestCa;
import dev.rekindle.testing.TestCa.PemPair;
import dev.rekindle.testing.TestCa.Subject;
import dev.rekindle.testing.TestCa.Validity;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A test cluster's CA and certificates, as PEM files that are deleted on close. */
final class ApiCredentials implements AutoCloseable {
    private final TemporaryDirectory directory = TemporaryDirectory.create("kubernetes-pki");
    private final TestCa issuer = TestCa.create("kubernetes-ca");
    private final Path authority = issuer.write(directory.path());
    private final PemPair server = issuer.issue(directory.path(), "kube-apiserver", Validity.now());
    private final PemPair serviceAccounts = issuer.issue(directory.path(), "service-accounts", Validity.now());
    private final AtomicInteger users = new AtomicInteger();

    /** Trusted by servers and clients. */
    Path authority() {
        return authority;
    }

    /** Returns the serving certificate, valid for loopback. */
    PemPair server() {
        return server;
    }

    /** Signs and verifies the tokens of service accounts. */
    PemPair serviceAccounts() {
        return serviceAccounts;
    }

    /** Issues a new certificate on every call. */
    ApiUser issue(String name, List<String> groups) {
        Path own = directory.directory("user-" + users.incrementAndGet());
        return new ApiUser(name, groups, issuer.issue(own, Subject.of(name).in(groups), Validity.now()));
    }

    @Override
    public void close() {
        directory.close();
    }
}
