package dev.rekindle.testing.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.testing.ServerHome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An API server's audit log. It records every service account request, without bodies, before the response. */
record AuditLog(Path policy, Path file) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Creates a policy that omits the requests of tests and of the server itself. */
    static AuditLog in(ServerHome home) {
        try {
            Path directory = home.directory().path();
            Path policy = Files.writeString(directory.resolve("audit-policy.yaml"), """
                    apiVersion: audit.k8s.io/v1
                    kind: Policy
                    omitStages: [RequestReceived]
                    rules:
                    - {level: Metadata, userGroups: ["system:serviceaccounts"]}
                    - {level: None}
                    """);
            return new AuditLog(policy, directory.resolve("audit.log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> flags() {
        return List.of("--audit-policy-file=" + policy, "--audit-log-path=" + file, "--audit-log-mode=blocking");
    }

    /** Returns the user's requests so far. */
    List<ApiCall> calls(String user) {
        if (!Files.exists(file)) { // no requests yet
            return List.of();
        }
        try {
            byte[] written = Files.readAllBytes(file);
            int whole = written.length;
            while (whole > 0 && written[whole - 1] != '\n') { // the server may be in the middle of a line
                whole--;
            }
            return new String(written, 0, whole, StandardCharsets.UTF_8)
                    .lines()
                    .map(AuditLog::event)
                    .filter(event -> event.at("/user/username").asText().equals(user))
                    .map(ApiCall::of)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode event(String line) {
        try {
            return JSON.readTree(line);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
