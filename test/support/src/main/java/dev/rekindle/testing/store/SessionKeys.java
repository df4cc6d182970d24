package dev.rekindle.testing.store;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Temporary credentials with their session token. */
public record SessionKeys(String accessKey, String secretKey, String token) {
    private static final Pattern ANSWER =
            Pattern.compile("<AccessKeyId>(.+)</AccessKeyId><SecretAccessKey>(.+)</SecretAccessKey>"
                    + "<SessionToken>(.+)</SessionToken>");

    /** Parses an {@code AssumeRole} response. */
    static SessionKeys parse(String answer) {
        MatchResult keys = ANSWER.matcher(answer).results().findFirst().orElseThrow();
        return new SessionKeys(keys.group(1), keys.group(2), keys.group(3));
    }

    @Override
    public String toString() {
        return "SessionKeys[" + accessKey + "]";
    }
}
