package dev.rekindle.controller.restore.preflight;

import java.time.Instant;
import java.util.Optional;

/**
 * The credentials for the restored etcd, from the Secrets that a restore names. If both are given, etcd uses the
 * password.
 */
record GivenLogin(Optional<Password> password, Optional<Certificate> certificate) {

    /**
     * A user name and password. {@code toString} shows neither.
     *
     * @param place the Secret, such as {@code Secret/etcd-root}
     */
    record Password(String place, String user, String password) {
        @Override
        public String toString() {
            return "Password[" + place + "]";
        }
    }

    /** A client certificate. etcd uses its common name as the user name. */
    record Certificate(String place, String commonName, Instant notAfter) {}
}
