package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.common.text.UserInput;
import dev.rekindle.etcd.Login;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads an etcd password from a file or stdin, the environment, or a prompt, in that order. The password is never
 * printed.
 */
record PasswordSource(@Nullable String file, String user) {
    private static final String VARIABLE = "ETCDCTL_PASSWORD";

    private static final int MAX_BYTES = 4096;

    String require(Console console) throws Exception {
        return read(console)
                .orElseThrow(() -> ErrorReport.usage(
                                "no password for etcd user " + user + ", and no terminal for a prompt",
                                "pass --password-file, or set " + VARIABLE)
                        .asException());
    }

    /** Returns the password, or empty if none is set and there is no terminal. */
    Optional<String> read(Console console) throws Exception {
        if (file != null) {
            return Optional.of(fromFile(file, console));
        }
        // An env file may leave a trailing line ending.
        Optional<String> variable =
                Optional.ofNullable(console.environment().get(VARIABLE)).map(UserInput::withoutLineEnd);
        return variable.isPresent() ? variable : console.promptPassword("Password for etcd user " + user);
    }

    /** Returns a login that reads a regular file again each time, and has the first password if that fails. */
    Login login(String first) {
        if (file == null || Pipes.isStdin(file) || !Files.isRegularFile(Path.of(file))) {
            return new Login(user, first);
        }
        Path path = Path.of(file);
        return new Login(user, () -> {
            try (InputStream in = Files.newInputStream(path)) {
                return firstLine(in);
            } catch (IOException _) {
                return first;
            }
        });
    }

    private static String fromFile(String name, Console console) throws Exception {
        if (Pipes.isStdin(name)) {
            return firstLine(Pipes.stdin(console));
        }
        try (InputStream in = Files.newInputStream(Path.of(name))) {
            return firstLine(in);
        } catch (IOException e) {
            throw ErrorReports.ofFile(name, e).asException();
        }
    }

    private static String firstLine(InputStream in) throws IOException {
        return UserInput.decode(in.readNBytes(MAX_BYTES)).lines().findFirst().orElse("");
    }

    @Override
    public String toString() {
        return "Password[of " + user + "]";
    }
}
