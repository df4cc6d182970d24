package dev.rekindle.recovery.lookup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.common.text.UserInput;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.recovery.failure.CommandFailedException;
import dev.rekindle.recovery.failure.ErrorReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What a restore on an empty machine needs, as one JSON file that is kept outside the cluster. It is a secret.
 *
 * @param location the store URL of the backups, with its parameters
 * @param decryptKeys private keys of recipients
 * @param verifyKeys public keys of signers, in PEM
 */
public record RecoveryFile(String location, List<String> decryptKeys, List<String> verifyKeys) {
    private static final int FORMAT = 1;
    private static final int MAX_BYTES = 256 << 10;
    private static final JsonMapper JSON = new JsonMapper();

    public RecoveryFile {
        decryptKeys = List.copyOf(decryptKeys);
        verifyKeys = List.copyOf(verifyKeys);
    }

    /** Returns the command that restores with a file of this name. */
    public static String command(String fileName) {
        return "rekindle node restore --recovery-file " + ShellWord.quote(fileName) + " --latest";
    }

    /** Returns the content for a file of this name. */
    public String toText(String fileName) {
        ObjectNode json = JSON.createObjectNode()
                .put("format", FORMAT)
                .put(
                        "note",
                        "This file decrypts every backup, and so opens the cluster. Keep it secret and outside the cluster, with the store's credentials. Run the command as root on a control-plane node.")
                .put("command", command(fileName))
                .put("location", location);
        decryptKeys.forEach(json.putArray("decryptKeys")::add);
        verifyKeys.forEach(json.putArray("verifyKeys")::add);
        return json.toPrettyString() + "\n";
    }

    /** Reads the file. An error quotes none of it. */
    public static RecoveryFile read(Path file) throws IOException, CommandFailedException {
        JsonNode json;
        try (InputStream in = Files.newInputStream(file)) {
            json = JSON.readTree(UserInput.decode(in.readNBytes(MAX_BYTES)));
        } catch (JsonProcessingException _) {
            json = JSON.missingNode();
        }
        if (json.path("format").asInt() > FORMAT) {
            throw ErrorReport.usage(file + " is a recovery file of a later release", "use that release of rekindle")
                    .asException();
        }
        if (!StoreUrl.isStoreUrl(json.path("location").asText())
                || json.path("decryptKeys").isEmpty()
                || json.path("verifyKeys").isEmpty()) {
            throw ErrorReport.usage(
                            file + " is not a recovery file, or it is damaged",
                            "pass the file that rekindle key recovery wrote")
                    .asException();
        }
        return new RecoveryFile(
                json.path("location").asText(), texts(json.path("decryptKeys")), texts(json.path("verifyKeys")));
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    @Override
    public String toString() {
        return "RecoveryFile[" + decryptKeys.size() + " private keys]";
    }
}
