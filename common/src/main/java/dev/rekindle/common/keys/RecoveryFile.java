package dev.rekindle.common.keys;

import dev.rekindle.common.json.JsonArray;
import dev.rekindle.common.json.JsonException;
import dev.rekindle.common.json.JsonObject;
import dev.rekindle.common.json.JsonReader;
import dev.rekindle.common.json.JsonString;
import dev.rekindle.common.json.JsonWriter;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.common.text.UserInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a restore on an empty machine needs, as one JSON file that is kept outside the cluster. It is a secret.
 *
 * @param location the store URL of the backups, with its parameters
 * @param decryptKeys private keys of recipients
 * @param verifyKeys public keys of signers, in PEM
 * @param signKey the private half of the first of them. No restore needs it; the plugin recreates the nodes' Secret from it.
 */
public record RecoveryFile(
        String location, List<String> decryptKeys, List<String> verifyKeys, Optional<String> signKey) {
    private static final int FORMAT = 1;
    private static final int MAX_BYTES = 256 << 10;

    public RecoveryFile {
        decryptKeys = List.copyOf(decryptKeys);
        verifyKeys = List.copyOf(verifyKeys);
    }

    /** A file that this release cannot use. The message quotes none of it. */
    public static final class UnusableException extends Exception {
        private static final long serialVersionUID = 1;

        private final String next;

        private UnusableException(String message, String next) {
            super(message);
            this.next = next;
        }

        public String next() {
            return next;
        }
    }

    /** Returns the command that restores with a file of this name. */
    public static String command(String fileName) {
        return "rekindle node restore --recovery-file " + ShellWord.quote(fileName) + " --latest";
    }

    /** Returns the content for a file of this name. People read and edit it, so each field has a line. */
    public String toText(String fileName) {
        JsonObject.Builder json = JsonObject.builder()
                .put("format", FORMAT)
                .put(
                        "note",
                        "This file decrypts every backup, and so opens the cluster. With write access to the store it can also forge backups, because the signing key may be in this file or in a backup: if it leaks, replace the signing key too. Keep it secret and outside the cluster, with the store's credentials. Run the command as root on a control-plane node.")
                .put("command", command(fileName))
                .put("location", location)
                .put("decryptKeys", JsonArray.ofStrings(decryptKeys))
                .put("verifyKeys", JsonArray.ofStrings(verifyKeys));
        signKey.ifPresent(key -> json.put("signKey", key));
        return json.build().fields().entrySet().stream()
                .map(field -> "  \"" + field.getKey() + "\" : " + JsonWriter.write(field.getValue()))
                .collect(Collectors.joining(",\n", "{\n", "\n}\n"))
                .replaceAll("(?<!\\\\)\\\\u0026", "&");
    }

    public static RecoveryFile read(Path file) throws IOException, UnusableException {
        try (InputStream in = Files.newInputStream(file)) {
            if (JsonReader.read(UserInput.decode(in.readNBytes(MAX_BYTES))) instanceof JsonObject json) {
                if (json.get("format").isPresent() && json.integer("format") > FORMAT) {
                    throw new UnusableException(
                            file + " is a recovery file of a later release", "use that release of rekindle");
                }
                var read = new RecoveryFile(
                        json.text("location"),
                        texts(json, "decryptKeys"),
                        texts(json, "verifyKeys"),
                        json.get("signKey").isPresent() ? Optional.of(json.text("signKey")) : Optional.empty());
                if (read.location.matches("(?is)(s3|gs|file)://.*")
                        && !read.decryptKeys.isEmpty()
                        && !read.verifyKeys.isEmpty()) {
                    return read;
                }
            }
        } catch (JsonException _) {
            // Its message may quote a key.
        }
        throw new UnusableException(
                file + " is not a recovery file, or it is damaged",
                "pass the file that rekindle key recovery or the plugin wrote");
    }

    private static List<String> texts(JsonObject json, String field) {
        return json.fields().get(field) instanceof JsonArray array
                ? array.items().stream()
                        .map(item -> item instanceof JsonString text ? text.value() : "")
                        .toList()
                : List.of();
    }

    @Override
    public String toString() {
        return "RecoveryFile[" + decryptKeys.size() + " private keys]";
    }
}
