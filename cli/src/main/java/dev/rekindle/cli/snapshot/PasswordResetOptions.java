package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.materialize.PasswordReset;
import dev.rekindle.localize.request.MemberPlan;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.security.crypto.bcrypt.BCrypt;
import picocli.CommandLine.Option;

/** Options for resetting an etcd user's password during a restore. */
final class PasswordResetOptions {
    /** etcd rejects longer passwords, because bcrypt would ignore the rest. */
    private static final int MAX_BYTES = 72;

    /** bcrypt with the cost that etcd uses itself. */
    private static final String BCRYPT = "$2a$10$";

    private static final int SALT = 21;

    @Option(
            names = "--reset-password-of",
            paramLabel = "USER",
            description =
                    "Set a new password for this etcd user in the restored data, in case the old one is lost."
                            + " It is read from --password-file or ETCDCTL_PASSWORD, or prompted for. Use the same password for every member.")
    private @Nullable String user;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the new password from the first line of FILE; - means stdin.")
    private @Nullable String file;

    /** Returns these flags for another command, each after a space. */
    String asTyped() {
        return RestoreFlags.flag("--reset-password-of", user) + RestoreFlags.flag("--password-file", file);
    }

    /** Returns the requested reset, if any. May prompt for the password. */
    Optional<PasswordReset> reset(MemberPlan member, Console console) throws Exception {
        if (user == null) {
            if (file != null) {
                throw ErrorReport.usage("--password-file requires --reset-password-of", "specify the user")
                        .asException();
            }
            return Optional.empty();
        }
        String password = new PasswordSource(file, user).require(console);
        int length = password.getBytes(StandardCharsets.UTF_8).length;
        if (length == 0 || length > MAX_BYTES) {
            throw refused(user, length);
        }
        return Optional.of(new PasswordReset(user, BCrypt.hashpw(password, BCRYPT + salt(member, user))));
    }

    private static CommandFailedException refused(String user, int length) {
        return ErrorReport.usage(
                        "the new password of " + user + " has " + length + " bytes",
                        "etcd accepts 1 to " + MAX_BYTES + " bytes; choose another password")
                .asException();
    }

    /**
     * Derives the salt from the new cluster ID and the user, because members are restored separately and must get
     * identical data. Hex digits are valid in a bcrypt salt. Only two bits of its last character count, and a dot
     * encodes zero.
     */
    private static String salt(MemberPlan member, String user) throws UsageException, NoSuchAlgorithmException {
        long cluster = member.identify().id();
        byte[] digest = MessageDigest.getInstance("SHA-256")
                .digest((Long.toHexString(cluster) + " " + user).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(digest).substring(0, SALT) + ".";
    }
}
