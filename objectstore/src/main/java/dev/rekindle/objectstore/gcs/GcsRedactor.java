package dev.rekindle.objectstore.gcs;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reduces untrusted text to one short line and redacts tokens, signatures and session IDs. */
final class GcsRedactor {
    private static final int MAX_LENGTH = 300;
    private static final Pattern SECRET = Pattern.compile(
            "(?i)(bearer\\s+|(?:upload_id|signature|token|assertion|encryption-key|private_key)[\"']?\\s*[=:]\\s*[\"']?)[^\\s&\"',;]+");

    private GcsRedactor() {}

    static String text(@Nullable String text) {
        if (text == null) {
            return "";
        }
        String line = text.substring(0, Math.min(text.length(), MAX_LENGTH * 4))
                .replaceAll("[\\p{Cntrl}\\s]+", " ")
                .strip();
        String clean = SECRET.matcher(line).replaceAll("$1[redacted]");
        return clean.length() <= MAX_LENGTH ? clean : clean.substring(0, MAX_LENGTH) + "…";
    }
}
