package dev.rekindle.node.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.rekindle.etcd.TlsFiles;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Asks an API server whether it serves restored data. */
public final class ApiServerCheck implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final JsonMapper JSON = new JsonMapper();

    private final String url;
    private final HttpClient https;

    public ApiServerCheck(String url, TlsFiles tls) throws IOException {
        this.url = url;
        this.https = HttpClient.newBuilder()
                .sslContext(tls.context())
                .proxy(HttpClient.Builder.NO_PROXY)
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .build();
    }

    public void requireReady() throws IOException, InterruptedException {
        String _ = get("/readyz");
    }

    /** Requires it to be ready, and returns how many Secrets it has decrypted. An API server can be ready without its encryption key. */
    public int readSecrets() throws IOException, InterruptedException {
        requireReady();
        return JSON.readTree(get("/api/v1/secrets?limit=20")).path("items").size();
    }

    /** Lists objects by name, in order, with their resource versions. */
    public Map<String, String> versions(String list) throws IOException, InterruptedException {
        Map<String, String> versions = new TreeMap<>();
        JSON.readTree(get(list))
                .path("items")
                .forEach(item -> versions.put(
                        item.at("/metadata/name").asText(),
                        item.at("/metadata/resourceVersion").asText()));
        return versions;
    }

    /** Returns one whole object, if it exists. */
    public Optional<JsonNode> find(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = send(request(path));
        return response.statusCode() == 404 ? Optional.empty() : Optional.of(JSON.readTree(body(response, path)));
    }

    /** Applies a JSON merge patch. */
    public void patch(String path, JsonNode patch) throws IOException, InterruptedException {
        String _ = body(
                send(request(path)
                        .header("Content-Type", "application/merge-patch+json")
                        .method("PATCH", HttpRequest.BodyPublishers.ofString(patch.toString()))),
                path);
    }

    /** Deletes the objects of a list. */
    public void delete(String list) throws IOException, InterruptedException {
        String _ = body(send(request(list).DELETE()), list);
    }

    private String get(String path) throws IOException, InterruptedException {
        return body(
                send(request(path)
                        .header("Accept", "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1, */*")),
                path);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url + path)).timeout(TIMEOUT);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        try {
            return https.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (ConnectException e) {
            throw new IOException("nothing listens at " + url, e);
        }
    }

    private String body(HttpResponse<String> response, String path) throws IOException {
        if (response.statusCode() != 200) {
            throw new IOException(url + path + " answers " + response.statusCode() + " "
                    + response.body()
                            .lines()
                            .filter(line -> line.startsWith("[-]") || line.contains("\"Failure\""))
                            .collect(Collectors.joining(", ")));
        }
        return response.body();
    }

    @Override
    public void close() {
        https.shutdownNow();
    }
}
