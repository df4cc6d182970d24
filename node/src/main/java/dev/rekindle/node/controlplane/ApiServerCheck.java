package dev.rekindle.node.controlplane;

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

    /** Returns the names of all Nodes, and whether each is labelled as a control plane's. */
    public Map<String, Boolean> nodes() throws IOException, InterruptedException {
        Map<String, Boolean> nodes = new TreeMap<>();
        JSON.readTree(get("/api/v1/nodes"))
                .path("items")
                .forEach(node -> nodes.put(
                        node.at("/metadata/name").asText(),
                        node.at("/metadata/labels").has("node-role.kubernetes.io/control-plane")));
        return nodes;
    }

    private String get(String path) throws IOException, InterruptedException {
        HttpResponse<String> response;
        try {
            response = https.send(
                    HttpRequest.newBuilder(URI.create(url + path))
                            .header("Accept", "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1, */*")
                            .timeout(TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (ConnectException e) {
            throw new IOException("nothing listens at " + url, e);
        }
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
