package dev.rekindle.console.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;

/**
 * A signed-in browser.
 *
 * @param formToken must accompany each change, and appears only in this user's pages
 * @param proxied whether a proxy signed the user in, so that the console cannot sign them out
 */
public record Session(Identity identity, String formToken, boolean proxied, ReadCache cache) {

    public boolean hasFormToken(String candidate) {
        return MessageDigest.isEqual(formToken.getBytes(UTF_8), candidate.getBytes(UTF_8));
    }

    @Override
    public String toString() {
        return "session of " + identity.name();
    }
}
