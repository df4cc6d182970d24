package dev.rekindle.console.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.failure.PluginException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Turns the secret that a user presents into an identity. */
public sealed interface SignIn {

    /** Returns the identity, or throws a PluginException with the reason {@code Unauthorized}. */
    Identity verify(String secret);

    private static PluginException refused(String message, String next) {
        return new PluginException(ExitCode.ENVIRONMENT, "Unauthorized", message, next);
    }

    /** Admits the user who started the console, by a code that works once. */
    final class ByCode implements SignIn {
        /** Omits characters that look alike. 16 of these are 78 bits. */
        private static final String ALPHABET = "23456789ABCDEFGHJKMNPQRSTVWXYZ";

        private static final int LENGTH = 16;

        private final SecureRandom random = new SecureRandom();
        private final Identity identity;
        private final Consumer<String> terminal;
        private Optional<String> code = Optional.empty();
        private Runnable afterUse = () -> {};

        public ByCode(Identity identity, Consumer<String> terminal) {
            this.identity = identity;
            this.terminal = terminal;
        }

        /** Prints the unused code, or a new one. Anybody may ask for this, so it never invalidates a code. */
        public synchronized void printCode() {
            terminal.accept("One-time code: " + code.map(ByCode::grouped).orElseGet(() -> newCode(() -> {})));
        }

        private static String grouped(String code) {
            return code.replaceAll("(.{4})(?!$)", "$1-");
        }

        /** Returns a new code, and invalidates the previous one. */
        public synchronized String newCode(Runnable whenUsed) {
            String created = random.ints(LENGTH, 0, ALPHABET.length())
                    .mapToObj(index -> ALPHABET.substring(index, index + 1))
                    .collect(Collectors.joining());
            code = Optional.of(created);
            afterUse = whenUsed;
            return grouped(created);
        }

        @Override
        public synchronized Identity verify(String secret) {
            byte[] typed =
                    secret.toUpperCase(Locale.ROOT).replaceAll("[-\\s]", "").getBytes(UTF_8);
            if (code.filter(valid -> MessageDigest.isEqual(valid.getBytes(UTF_8), typed))
                    .isEmpty()) {
                throw refused(
                        "the code is wrong, or was already used", "have a code printed in the terminal, and type it");
            }
            code = Optional.empty();
            afterUse.run();
            return identity;
        }
    }

    /** Admits every user whose bearer token the API server accepts. */
    record ByToken(Cluster withoutLogin) implements SignIn {

        @Override
        public Identity verify(String secret) {
            // Terminals wrap long tokens. And an HTTP client quotes an invalid header in its error.
            String token = secret.replaceFirst("(?i)^Bearer\\s", "").replaceAll("\\s", "");
            if (!token.matches("[!-~]{1,16384}")) {
                throw refused("this is not a token", "paste the whole token");
            }
            try {
                return Identity.of(withoutLogin.withToken(token), Optional.empty());
            } catch (PluginException e) {
                throw e.reason().equals("Unauthorized")
                        ? refused("the API server rejects this token; it may have expired", "get a new token")
                        : e;
            }
        }
    }
}
