package dev.rekindle.console.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Keeps sessions in memory. Credentials stay here; a browser gets only a random ID. Thread-safe. */
public final class Sessions {
    private static final int MAX_SESSIONS = 200;

    /** One user must not be able to push out all others. */
    private static final int MAX_SESSIONS_PER_USER = 10;

    private final SecureRandom random = new SecureRandom();
    private final SecretKeySpec key = new SecretKeySpec(randomBytes(), "HmacSHA256");
    private final Duration idleTimeout;

    /** Least recently used first. */
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    private Instant lastUse = Instant.now();

    private record Entry(Session session, Instant lastUse) {}

    public Sessions(Duration idleTimeout) {
        this.idleTimeout = idleTimeout;
    }

    /** Starts a session, and returns the ID for its cookie. */
    public String start(Identity identity) {
        String id = HexFormat.of().formatHex(randomBytes());
        add(id, new Session(identity, sign("cookie " + id), false, new ReadCache()));
        return id;
    }

    /** Returns the session of a token that a proxy sent, and starts one if necessary. */
    public Session ofProxyToken(String token, Supplier<Identity> signIn) {
        // No cookie can have this ID, because a cookie ends at a semicolon.
        String id = "proxy;" + sign("token " + token);
        return find(id, true).orElseGet(() -> {
            Identity identity = signIn.get();
            // A proxy renews the token at any time, and an open form must survive that.
            var session = new Session(identity, sign("user " + identity.name()), true, new ReadCache());
            add(id, session);
            return session;
        });
    }

    /** Returns a session that has not expired. Only {@code use} extends it, so an open page alone does not. */
    public synchronized Optional<Session> find(String id, boolean use) {
        Instant limit = Instant.now().minus(idleTimeout);
        entries.values().removeIf(entry -> entry.lastUse().isBefore(limit));
        Optional<Session> found = Optional.ofNullable(entries.get(id)).map(Entry::session);
        if (use) {
            found.ifPresent(session -> add(id, session));
        }
        return found;
    }

    public synchronized void end(Session session) {
        entries.values().removeIf(entry -> entry.session().equals(session));
    }

    /** Returns the time until no session has been used for the idle timeout. */
    public synchronized Duration timeUntilIdle() {
        return Duration.between(Instant.now(), lastUse.plus(idleTimeout));
    }

    private synchronized void add(String id, Session session) {
        lastUse = Instant.now();
        entries.remove(id);
        entries.put(id, new Entry(session, lastUse));
        String user = session.identity().name();
        List<String> own = entries.entrySet().stream()
                .filter(entry -> entry.getValue().session().identity().name().equals(user))
                .map(Map.Entry::getKey)
                .toList();
        if (own.size() > MAX_SESSIONS_PER_USER) {
            entries.remove(own.getFirst());
        } else if (entries.size() > MAX_SESSIONS) {
            entries.remove(entries.keySet().iterator().next());
        }
    }

    private byte[] randomBytes() {
        var bytes = new byte[32];
        random.nextBytes(bytes);
        return bytes;
    }

    private String sign(String text) {
        try {
            Mac mac = Mac.getInstance(key.getAlgorithm());
            mac.init(key);
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + key.getAlgorithm(), e);
        }
    }
}
