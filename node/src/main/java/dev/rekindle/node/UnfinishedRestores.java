package dev.rekindle.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import dev.rekindle.node.controlplane.EncryptionConfig;
import dev.rekindle.snapshot.Row;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the EtcdRestores that a control plane's snapshot brings back. A kubelet can start their pods before the controller ends them. */
final class UnfinishedRestores {
    /** The prefix of the keys differs between distributions. */
    private static final Pattern KEY = Pattern.compile("^.*/rekindle\\.dev/etcdrestores/(?=[-a-z0-9]+/[-.a-z0-9]+$)");

    private static final int MAX_READ = 10_000;
    private static final int MAX_NAMED = 20;
    private static final JsonMapper JSON = new JsonMapper();

    private UnfinishedRestores() {}

    /** Returns the line for a plan, if there are any. */
    static Optional<String> warning(SnapshotFile file, EncryptionConfig encryption) throws IOException {
        List<String> names = new ArrayList<>();
        for (Row row : file.select(key -> KEY.matcher(text(key)).lookingAt(), MAX_READ)) {
            String name = KEY.matcher(text(row.keyBytes())).replaceFirst("");
            Optional<JsonNode> restore = encryption
                    .decrypt(row.keyBytes(), ByteString.copyFrom(file.value(row).asByteBuffer()))
                    .flatMap(UnfinishedRestores::parse);
            if (restore.isEmpty()) {
                names.add(name + " (not readable here)");
            } else if (!restore.get().at("/status/terminal").asBoolean()
                    && !restore.get().at("/spec/dryRun").asBoolean()) {
                names.add(name);
            }
        }
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "WARNING: the backup has unfinished EtcdRestores: "
                                + String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED)))
                                + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "")
                                + ". Their pods can still carry them out, even if they were cancelled since. Check the data of those etcds afterwards.");
    }

    private static Optional<JsonNode> parse(ByteString object) {
        try {
            return Optional.of(JSON.readTree(object.newInput()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static String text(byte[] key) {
        return new String(key, StandardCharsets.UTF_8);
    }
}
