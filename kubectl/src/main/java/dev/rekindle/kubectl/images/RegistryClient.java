package dev.rekindle.kubectl.images;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Pushes images by the OCI distribution protocol. It sends manifests byte for byte, so their digests stay the same. */
public final class RegistryClient implements AutoCloseable {
    private static final String MANIFEST_TYPE = "application/vnd.oci.image.manifest.v1+json";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final long MIN_BYTES_PER_SECOND = 50_000;

    private final RegistryAddress registry;
    private final URI base;
    private final RegistryTransport transport;
    private final RegistryAuthenticator authenticator;
    private final Map<String, String> authorizationByRepository = new HashMap<>();

    public RegistryClient(
            RegistryAddress registry, boolean plainHttp, Optional<Path> ca, Map<String, String> environment)
            throws ImageException {
        this.registry = registry;
        base = URI.create((plainHttp ? "http://" : "https://") + registry.host() + "/v2/");
        transport = new RegistryTransport(base, ca, environment);
        authenticator = new RegistryAuthenticator(registry, transport, environment);
    }

    /** Uploads what the registry lacks. Returns false if it already has the image under its tag. */
    public boolean push(LocalImage local) throws IOException, InterruptedException {
        ImageName image = local.name();
        if (has(image, image.tag())) {
            return false;
        }
        try (var archive = new OciArchive(local.archive())) {
            for (String blob : archive.blobsOf(image)) {
                pushBlob(image, archive, blob);
            }
            require(image, put(request(image, "manifests/" + image.tag()), archive, image.digest(), MANIFEST_TYPE));
        }
        if (!has(image, image.digest())) {
            throw new ImageException(
                    registry.host() + " does not serve " + image + " under its digest " + image.digest(),
                    "use a registry that stores OCI images unchanged");
        }
        return true;
    }

    private boolean has(ImageName image, String reference) throws IOException, InterruptedException {
        HttpResponse<String> response = send(
                image,
                request(image, "manifests/" + reference)
                        .header("Accept", MANIFEST_TYPE)
                        .HEAD());
        return exists(response)
                && response.headers()
                        .firstValue("Docker-Content-Digest")
                        .orElse(reference)
                        .equals(image.digest());
    }

    /** A registry may redirect to its storage for content that it has. */
    private static boolean exists(HttpResponse<String> response) {
        return Set.of(200, 302, 307).contains(response.statusCode());
    }

    private void pushBlob(ImageName image, OciArchive archive, String digest) throws IOException, InterruptedException {
        if (exists(send(image, request(image, "blobs/" + digest).HEAD()))) {
            return;
        }
        HttpResponse<String> started =
                require(image, request(image, "blobs/uploads/").POST(BodyPublishers.noBody()));
        URI upload = started.uri()
                .resolve(started.headers().firstValue("Location").orElseThrow(() -> rejected(image, started)));
        URI target = URI.create(
                upload + (upload.getRawQuery() == null ? "?" : "&") + "digest=" + URLEncoder.encode(digest, UTF_8));
        require(image, put(HttpRequest.newBuilder(target), archive, digest, "application/octet-stream"));
    }

    private static HttpRequest.Builder put(HttpRequest.Builder request, OciArchive archive, String digest, String type)
            throws IOException {
        long size = archive.size(digest);
        var content = BodyPublishers.ofInputStream(() -> {
            try {
                return archive.open(digest);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return request.header("Content-Type", type)
                .timeout(REQUEST_TIMEOUT.plusSeconds(size / MIN_BYTES_PER_SECOND))
                .PUT(BodyPublishers.fromPublisher(content, size));
    }

    private HttpRequest.Builder request(ImageName image, String path) {
        return HttpRequest.newBuilder(URI.create(base + registry.repository(image) + "/" + path))
                .timeout(REQUEST_TIMEOUT);
    }

    private HttpResponse<String> require(ImageName image, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        HttpResponse<String> response = send(image, request);
        return switch (response.statusCode()) {
            case 200, 201, 202, 204 -> response;
            case 401, 403 -> throw authenticator.denied(registry.repository(image));
            default -> throw rejected(image, response);
        };
    }

    /** Authenticates on demand, which also replaces an expired token. */
    private HttpResponse<String> send(ImageName image, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        if (!origin(request.build().uri()).equals(origin(base))) {
            // An upload URL on another host carries its own signature.
            return transport.send(request.build());
        }
        String repository = registry.repository(image);
        Optional.ofNullable(authorizationByRepository.get(repository))
                .ifPresent(known -> request.setHeader("Authorization", known));
        HttpResponse<String> response = transport.send(request.build());
        if (response.statusCode() != HttpURLConnection.HTTP_UNAUTHORIZED) {
            return response;
        }
        String authorization = authenticator.answer(
                response.headers().firstValue("WWW-Authenticate").orElse(""), repository);
        authorizationByRepository.put(repository, authorization);
        return transport.send(request.setHeader("Authorization", authorization).build());
    }

    private static String origin(URI uri) {
        int defaultPort = uri.getScheme().equals("https") ? 443 : 80;
        return uri.getHost() + ":" + (uri.getPort() < 0 ? defaultPort : uri.getPort());
    }

    private ImageException rejected(ImageName image, HttpResponse<String> response) {
        return new ImageException(
                "%s rejected %s with HTTP %s (%.200s)"
                        .formatted(
                                registry.host(),
                                image,
                                response.statusCode(),
                                response.body().strip().replaceAll("\\s+", " ")),
                "check --registry, and create the repository " + registry.repository(image)
                        + " if the registry requires that");
    }

    @Override
    public void close() {
        transport.close();
    }
}
